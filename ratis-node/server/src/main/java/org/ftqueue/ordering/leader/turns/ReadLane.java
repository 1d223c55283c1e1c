package org.ftqueue.ordering.leader.turns;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.function.ObjLongConsumer;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.Recipient;
import org.jspecify.annotations.Nullable;

/** Evaluates reads one at a time, and their clients in turn. Each read that waits keeps an old state in the heap. Thread-safe. */
final class ReadLane {
    /** Well before a client takes the node for silent. */
    static final long LONGEST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    private static final Outcome TOO_MANY =
            Outcome.rejected(Reason.BUSY, "too many reads wait on this node; send this request again");

    private record Queued(ScanPacer.Task task, Object client, long sinceNanos) {}

    /**
     * The limits of a lane.
     *
     * @param mostWaiting beyond so many, only a client without a waiting read gets in, up to twice as many
     * @param mostLate    so many may wait for longer than {@link #LONGEST_WAIT_NANOS}
     */
    record Limits(int mostWaiting, int mostLate) {}

    private final Limits limits;
    private final Executor background;
    private final ObjLongConsumer<Runnable> afterNanos;
    private final Clock clock;
    private final LongUnaryOperator restNanos;

    /** Guarded by this, as the next. */
    private final Turns<Queued> waiting = new Turns<>(read -> Turns.BURST_COST);

    /** Whether a read runs, or the rest after one. */
    private boolean occupied;

    /** The client of the last read, if that took so long that a few like it would make all others late. */
    private volatile @Nullable Object slowClient;

    /** {@code restNanos} returns the pause after a read that began at the given time, and has just ended. */
    ReadLane(
            Limits limits,
            Executor background,
            ObjLongConsumer<Runnable> afterNanos,
            Clock clock,
            LongUnaryOperator restNanos) {
        this.limits = limits;
        this.background = background;
        this.afterNanos = afterNanos;
        this.clock = clock;
        this.restNanos = restNanos;
    }

    void add(ScanPacer.Task task) {
        Object client = Recipient.clientOf(task.answer());
        boolean accepted;
        boolean starts;
        synchronized (this) {
            accepted = waiting.size() < (waiting.has(client) ? 1 : 2) * limits.mostWaiting();
            if (accepted) {
                waiting.add(client, new Queued(task, client, clock.monotonicNanos()));
            }
            starts = !occupied;
            occupied = true;
        }
        if (!accepted) {
            task.answer().accept(TOO_MANY);
        }
        if (starts) {
            goOnAfter(0);
        }
    }

    private void runNext() {
        Queued next;
        boolean crowded;
        synchronized (this) {
            crowded = slowClient != null || waiting.size() > limits.mostLate();
            next = waiting.poll();
            if (next == null) {
                occupied = false;
                return;
            }
        }
        long startNanos = clock.monotonicNanos();
        long pauseNanos = 0;
        // One slow read of another client is no reason to refuse, or each retry could meet the next one.
        int waits = slowClient == null || next.client().equals(slowClient) ? 1 : 2;
        try {
            if (crowded && startNanos - next.sinceNanos() > waits * LONGEST_WAIT_NANOS) {
                next.task().answer().accept(TOO_MANY);
            } else if (!Recipient.waits(next.task().answer())) {
                next.task().answer().accept(Recipient.DROPPED);
            } else {
                next.task().run();
                slowClient = clock.monotonicNanos() - startNanos > LONGEST_WAIT_NANOS ? next.client() : null;
                pauseNanos = restNanos.applyAsLong(startNanos);
            }
        } finally {
            goOnAfter(pauseNanos);
        }
    }

    private void goOnAfter(long pauseNanos) {
        try {
            if (pauseNanos == 0) {
                background.execute(this::runNext);
            } else {
                afterNanos.accept(() -> goOnAfter(0), pauseNanos);
            }
        } catch (RejectedExecutionException stopping) {
            // The node closes its connections, so nobody waits for the answers.
        }
    }
}
