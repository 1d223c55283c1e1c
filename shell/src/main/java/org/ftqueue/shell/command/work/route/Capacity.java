package org.ftqueue.shell.command.work.route;

import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * Finds how many requests the application can run at once. Further ones would wait in its socket, get a proxy's timeout, and then still run.
 *
 * <p>The worker begins with one slot. A probe that is answered beside n open requests proves n + 1. Each prompt outcome adds a slot too,
 * but a job in such a slot waits until fewer requests are open than were proven.
 * A probe that times out leaves half as many slots as there were open requests;
 * for a minute after that, only probes add slots. Thread-safe.
 */
final class Capacity {
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** An outcome is prompt if it takes at most so much longer than the fastest probe. */
    private static final long PROMPT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long CAUTION_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final long PAUSE_MILLIS = 1_000;

    /** A probe must not overtake the newest request on the way through a proxy. */
    private static final long HEAD_START_MILLIS = 20;

    private final int parallel;
    private final Consumer<String> remarks;
    private final LongSupplier nanos;

    /** When each open request was sent, by its number. */
    private final NavigableMap<Long, Long> open = new TreeMap<>();

    private IntConsumer listener = slots -> {};
    private final Places places = new Places();
    private int proven = 1;
    private int slots = 1;
    private OptionalLong fastestProbeNanos = OptionalLong.empty();
    private long newest;
    private long probedNanos;
    private long fullNanos;
    private long toldNanos;

    /** Has one permit for each proven request. */
    private static final class Places extends Semaphore {
        private static final long serialVersionUID = 1;

        Places() {
            super(1, true);
        }

        void add(int change) {
            release(Math.max(0, change));
            reducePermits(Math.max(0, -change));
        }
    }

    /** One request, for its handler's thread. */
    final class Request {
        private long number;

        void sent() {
            number = opened();
        }

        void ended(boolean withOutcome) {
            closed(number, withOutcome);
        }
    }

    Capacity(int parallel, Consumer<String> remarks, LongSupplier nanos) {
        this.parallel = parallel;
        this.remarks = remarks;
        this.nanos = nanos;
        probedNanos = nanos.getAsLong();
        fullNanos = probedNanos - CAUTION_NANOS;
        toldNanos = probedNanos - REMINDER_NANOS;
    }

    /** Gives the number of slots to this listener, now and at each change. It must not block. */
    synchronized void control(IntConsumer setSlots) {
        listener = setSlots;
        listener.accept(slots);
    }

    /** Takes a place for one request, if one is free and nobody waits for it. */
    boolean tryEnter() throws InterruptedException {
        return places.tryAcquire(0, TimeUnit.SECONDS);
    }

    /** Blocks until it has taken a place. */
    void enter() throws InterruptedException {
        places.acquire();
    }

    /** Returns the number of jobs that wait for a place. */
    int waiting() {
        return places.getQueueLength();
    }

    /** Frees a place. */
    void leave() {
        places.release();
    }

    Request newRequest() {
        return new Request();
    }

    private synchronized long opened() {
        open.put(++newest, nanos.getAsLong());
        if (lacksSlots()) {
            notifyAll();
        }
        return newest;
    }

    private synchronized void closed(long number, boolean withOutcome) {
        Long sent = open.remove(number);
        if (sent != null
                && withOutcome
                && since(sent) < PROMPT_NANOS + fastestProbeNanos.orElse(0)
                && since(fullNanos) >= CAUTION_NANOS) {
            setSlots(slots + 1);
        }
    }

    /** Sends probes until the thread is interrupted. */
    void watch(RouteClient client) {
        try {
            while (true) {
                awaitNeed();
                Thread.sleep(HEAD_START_MILLIS);
                long last = newest();
                if (openUpTo(last) > 0) {
                    long startNanos = nanos.getAsLong();
                    Exchange probe = client.probe(true);
                    probed(last, probe, since(startNanos));
                    Thread.sleep(probe.isDone() || probe.kind() == Exchange.Kind.TIMEOUT ? 0 : PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException closed) {
            // The worker has ended.
        }
    }

    private synchronized void awaitNeed() throws InterruptedException {
        while (!needsProbe()) {
            wait(PAUSE_MILLIS);
        }
    }

    private synchronized long newest() {
        return newest;
    }

    synchronized boolean needsProbe() {
        return lacksSlots()
                || (open.size() > 1
                        && since(probedNanos) >= CHECK_NANOS
                        && since(open.firstEntry().getValue()) >= CHECK_NANOS);
    }

    private boolean lacksSlots() {
        return proven < parallel && open.size() >= proven;
    }

    private synchronized int openUpTo(long last) {
        return open.headMap(last, true).size();
    }

    /** Notes the end of a probe that was sent after the request with this number. */
    synchronized void probed(long last, Exchange probe, long tookNanos) {
        int beside = openUpTo(last);
        probedNanos = nanos.getAsLong();
        if (probe.isDone()) {
            fastestProbeNanos = OptionalLong.of(Math.min(tookNanos, fastestProbeNanos.orElse(tookNanos)));
            // A slow probe may have waited for a request whose end is not noted yet.
            if (tookNanos < PROMPT_NANOS + fastestProbeNanos.orElse(0)) {
                setProven(Math.max(proven, beside + 1));
                setSlots(Math.max(slots, proven));
            }
        } else if (probe.kind() == Exchange.Kind.TIMEOUT && beside > 0) {
            fullNanos = probedNanos;
            setSlots(Math.max(1, Math.min(slots, beside) / 2));
            setProven(Math.min(proven, slots));
            if (since(toldNanos) >= REMINDER_NANOS) {
                toldNanos = probedNanos;
                remarks.accept(
                        "a probe has timed out beside " + beside + (beside == 1 ? " open request" : " open requests")
                                + ", so the application is full, and the worker sends fewer; keep --parallel, over all workers, below"
                                + " PHP-FPM's pm.max_children or puma's threads");
            }
        }
    }

    private void setProven(int requests) {
        places.add(requests - proven);
        proven = requests;
    }

    private void setSlots(int wanted) {
        if (Math.min(wanted, parallel) != slots) {
            slots = Math.min(wanted, parallel);
            listener.accept(slots);
        }
    }

    private long since(long earlier) {
        return nanos.getAsLong() - earlier;
    }
}
