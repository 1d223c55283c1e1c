package org.ftqueue.ordering.leader.turns;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.ReplicatedStateMachine;

/**
 * Keeps listings and searches of items from slowing other clients. While the node has other requests, each is followed by a rest in
 * proportion to the time that it took. All other reads, such as those by id, have a {@link ReadLane} without rests. Thread-safe.
 */
public final class ScanPacer implements Executor {
    /** Each waiting scan keeps an old state in the heap. */
    static final int MAX_WAITING = 32;

    /** The other reads of one entry share one state. */
    static final int MAX_OTHERS_WAITING = 16_384;

    /** Scans get a twentieth of one core. */
    static final int REST_FACTOR = 19;

    /** A page's own request, its reply and the client's work cost about this much beside the scan. */
    static final long OVERHEAD_NANOS = TimeUnit.MICROSECONDS.toNanos(2_000);

    /** A pause of the process is no reason to rest for long. */
    private static final long LONGEST_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** With fewer other requests in a second, the node has CPU time to spare. */
    private static final long BUSY_PER_SECOND = 100;

    /** A read that takes a while, and who waits for it. */
    public record Task(Supplier<Outcome> evaluation, Consumer<Outcome> answer) implements Runnable {
        @Override
        public void run() {
            answer.accept(evaluation.get());
        }
    }

    private final Clock clock;
    private final ReadLane scans;
    private final ReadLane others;

    /** Requests that were applied since the last scan ended, without scans. */
    private final AtomicLong otherRequests = new AtomicLong();

    private volatile long lastEndNanos;

    /**
     * Creates a pacer.
     *
     * @param background runs all tasks
     * @param afterNanos runs a task that does not block after so many nanoseconds
     */
    public ScanPacer(Executor background, ObjLongConsumer<Runnable> afterNanos, Clock clock) {
        this.clock = clock;
        this.scans = new ReadLane(new ReadLane.Limits(MAX_WAITING, 0), background, afterNanos, clock, this::restAfter);
        this.others = new ReadLane(
                new ReadLane.Limits(MAX_OTHERS_WAITING, MAX_WAITING), background, afterNanos, clock, startNanos -> 0);
        this.lastEndNanos = clock.monotonicNanos();
    }

    /** Must be told the number of requests in each applied entry. */
    public void applied(int requests) {
        otherRequests.addAndGet(requests);
    }

    /** Takes a {@link Task}. */
    @Override
    public void execute(Runnable runnable) {
        Task task = (Task) runnable;
        if (task.evaluation() instanceof ReplicatedStateMachine.Scan) {
            otherRequests.decrementAndGet();
            scans.add(task);
        } else {
            others.add(task);
        }
    }

    private long restAfter(long startNanos) {
        long endNanos = clock.monotonicNanos();
        long millis = TimeUnit.NANOSECONDS.toMillis(endNanos - lastEndNanos);
        lastEndNanos = endNanos;
        long requests = otherRequests.getAndSet(0);
        boolean busy = requests > 1 && requests * 1_000 >= BUSY_PER_SECOND * millis;
        return busy ? Math.min(REST_FACTOR * (endNanos - startNanos + OVERHEAD_NANOS), LONGEST_REST_NANOS) : 0;
    }
}
