package org.ftqueue.ordering.leader;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.env.Clock;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.ordering.ReplicatedStateMachine;

/**
 * Keeps listings and searches of items from slowing other clients. They run one at a time; while the node has other requests, each is
 * followed by a rest in proportion to the time that it took. Other tasks pass unchanged. Thread-safe.
 */
final class ScanPacer implements Executor {
    /** Each waiting scan keeps an old state in the heap. */
    static final int MAX_WAITING = 32;

    /** Scans get a twentieth of one core. */
    static final int REST_FACTOR = 19;

    /** A page's own request, its reply and the client's work cost about this much beside the scan. */
    static final long OVERHEAD_NANOS = TimeUnit.MICROSECONDS.toNanos(2_000);

    /** A pause of the process is no reason to rest for long. */
    private static final long LONGEST_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Well before a client takes the node for silent. */
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    /** With fewer other requests in a second, the node has CPU time to spare. */
    private static final long BUSY_PER_SECOND = 100;

    private static final Outcome TOO_MANY =
            Outcome.rejected(Reason.BUSY, "many clients list items at once; send this request again");

    /** A scan and who waits for it. */
    record Task(ReplicatedStateMachine.Scan scan, Consumer<Outcome> answer) implements Runnable {
        @Override
        public void run() {
            answer.accept(scan.get());
        }
    }

    private record Waiting(Task task, long sinceNanos) {}

    private final Executor background;
    private final ObjLongConsumer<Runnable> afterNanos;
    private final Clock clock;

    /** Requests that were applied since the last scan ended, without scans. */
    private final AtomicLong otherRequests = new AtomicLong();

    /** Guarded by this, as the next. */
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /** Whether a scan runs, or the rest after one. */
    private boolean occupied;

    private volatile long lastEndNanos;

    /**
     * @param background runs all tasks
     * @param afterNanos runs a task that does not block after so many nanoseconds
     */
    ScanPacer(Executor background, ObjLongConsumer<Runnable> afterNanos, Clock clock) {
        this.background = background;
        this.afterNanos = afterNanos;
        this.clock = clock;
        this.lastEndNanos = clock.monotonicNanos();
    }

    /** Must be told the number of requests in each applied entry. */
    void applied(int requests) {
        otherRequests.addAndGet(requests);
    }

    @Override
    public void execute(Runnable runnable) {
        if (!(runnable instanceof Task task)) {
            background.execute(runnable);
            return;
        }
        otherRequests.decrementAndGet();
        boolean accepted;
        boolean starts;
        synchronized (this) {
            accepted = waiting.size() < MAX_WAITING && waiting.add(new Waiting(task, clock.monotonicNanos()));
            starts = !occupied;
            occupied = true;
        }
        if (!accepted) {
            task.answer().accept(TOO_MANY);
        }
        if (starts) {
            startNext();
        }
    }

    private void startNext() {
        try {
            background.execute(this::runNext);
        } catch (RejectedExecutionException stopping) {
            // The node closes its connections, so nobody waits for the answers.
        }
    }

    private void runNext() {
        Waiting next;
        synchronized (this) {
            next = waiting.poll();
            if (next == null) {
                occupied = false;
                return;
            }
        }
        long startNanos = clock.monotonicNanos();
        long restNanos = 0;
        try {
            if (startNanos - next.sinceNanos() > LONGEST_WAIT_NANOS) {
                next.task().answer().accept(TOO_MANY);
            } else if (!Recipient.waits(next.task().answer())) {
                next.task().answer().accept(Recipient.DROPPED);
            } else {
                next.task().run();
                restNanos = restAfter(startNanos);
            }
        } finally {
            goOnAfter(restNanos);
        }
    }

    private long restAfter(long startNanos) {
        long endNanos = clock.monotonicNanos();
        long millis = TimeUnit.NANOSECONDS.toMillis(endNanos - lastEndNanos);
        lastEndNanos = endNanos;
        long others = otherRequests.getAndSet(0);
        boolean busy = others > 1 && others * 1_000 >= BUSY_PER_SECOND * millis;
        return busy ? Math.min(REST_FACTOR * (endNanos - startNanos + OVERHEAD_NANOS), LONGEST_REST_NANOS) : 0;
    }

    private void goOnAfter(long restNanos) {
        if (restNanos == 0) {
            startNext();
            return;
        }
        try {
            afterNanos.accept(this::startNext, restNanos);
        } catch (RejectedExecutionException stopping) {
            // As in startNext.
        }
    }
}
