package org.ftqueue.ordering.leader.turns;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.api.SessionId;
import org.ftqueue.ordering.Recipient;
import org.jspecify.annotations.Nullable;

/**
 * The requests of clients that wait for an entry. They leave in the order of their arrival while one entry takes them all. Otherwise
 * sessions take {@link Turns} by bytes, and each keeps its own order. A read has no session. No later command of its connection passes
 * it, and it stays behind the earlier ones unless callers share the connection.
 *
 * <p>Confined to the thread that fills entries, unless a method says otherwise.
 */
public final class WaitingRequests {
    /** The requests that one call of {@link #sort} has taken from the arrivals. */
    private static final class Wave {
        final long sinceNanos;
        int left;

        Wave(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    private record Sorted(Waiting request, Object key, Object client, Wave wave, long serial) {}

    /** All of them came after those in {@link #turns}. */
    private final ConcurrentLinkedQueue<Waiting> arrivals = new ConcurrentLinkedQueue<>();

    private final Turns<Sorted> turns = new Turns<>(sorted -> sorted.request().costBytes());
    private final Map<Object, Sorted> lastOfClient = new HashMap<>();
    private final ArrayDeque<Wave> waves = new ArrayDeque<>();
    private volatile @Nullable Wave oldest;
    private long serials;

    private final AtomicInteger heavyCount = new AtomicInteger();
    private final AtomicLong heavyBytes = new AtomicLong();

    /** Adds a request. Any thread. */
    public void add(Waiting request) {
        countIfHeavy(request, 1);
        arrivals.add(request);
    }

    private void countIfHeavy(Waiting request, int sign) {
        if (!request.isLight()) {
            heavyCount.addAndGet(sign);
            heavyBytes.addAndGet(sign * request.costBytes());
        }
    }

    /** Returns how many requests are not {@linkplain Waiting#isLight light}. Any thread. */
    public int heavyCount() {
        return heavyCount.get();
    }

    /** Returns the cost of these requests. Any thread. */
    public long heavyBytes() {
        return heavyBytes.get();
    }

    /** Returns about how long the oldest request has waited; 0 if there is none. Any thread. */
    public long waitedNanos(long nowNanos) {
        Wave wave = oldest;
        Waiting first = arrivals.peek();
        return wave != null ? nowNanos - wave.sinceNanos : first != null ? nowNanos - first.sinceNanos() : 0;
    }

    public boolean isEmpty() {
        return turns.size() == 0 && arrivals.isEmpty();
    }

    /** Returns the requests in the order of their arrival, as a view; none while sessions take turns. */
    public Iterable<Waiting> inArrivalOrder() {
        return turns.size() == 0 ? arrivals : List.of();
    }

    /**
     * Lets the new arrivals take turns, if others do so already or if {@code crowded}. Call it before each entry.
     *
     * @param most how many requests wait, so that steady arrivals do not keep it going
     */
    public void sort(boolean crowded, int most) {
        Waiting first = crowded || turns.size() > 0 ? arrivals.peek() : null;
        if (first == null) {
            return;
        }
        Wave wave = new Wave(first.sinceNanos());
        waves.add(wave);
        oldest = waves.peek();
        for (Waiting next; wave.left <= most && (next = arrivals.poll()) != null; wave.left++) {
            Object client = Recipient.clientOf(next.answer());
            Object key = next.envelope().session();
            if (key.equals(SessionId.NONE)) {
                Sorted before = lastOfClient.get(client);
                key = before == null ? client : before.key();
            }
            Sorted sorted = new Sorted(next, key, client, wave, serials++);
            if (Recipient.isPipelined(next.answer())) {
                lastOfClient.put(client, sorted);
            }
            turns.add(key, sorted);
        }
    }

    /** Returns the next request; null if there is none. */
    public @Nullable Waiting peek() {
        Sorted read = readBeforeTurn();
        Sorted next = read == null ? turns.peek() : read;
        return next == null ? arrivals.peek() : next.request();
    }

    /** Removes and returns the next request; null if there is none. */
    public @Nullable Waiting poll() {
        Sorted sorted = readBeforeTurn();
        if (sorted == null) {
            sorted = turns.poll();
        } else {
            turns.removeFirstOf(sorted.key());
        }
        Waiting next = sorted == null ? arrivals.poll() : forget(sorted);
        if (next != null) {
            countIfHeavy(next, -1);
        }
        return next;
    }

    /** Returns a request without a session that its connection sent before the one whose turn it is; null if there is none. */
    private @Nullable Sorted readBeforeTurn() {
        Sorted next = turns.peek();
        if (next == null) {
            return null;
        }
        Sorted read = turns.firstOf(next.client());
        return read != null && read.serial() < next.serial() ? read : null;
    }

    @SuppressWarnings("ReferenceEquality") // Equal requests are different ones here.
    private Waiting forget(Sorted sorted) {
        if (lastOfClient.get(sorted.client()) == sorted) {
            lastOfClient.remove(sorted.client());
        }
        if (--sorted.wave().left == 0) {
            while (!waves.isEmpty() && waves.element().left == 0) {
                waves.remove();
            }
            oldest = waves.peek();
        }
        return sorted.request();
    }
}
