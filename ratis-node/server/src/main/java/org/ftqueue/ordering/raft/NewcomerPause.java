package org.ftqueue.ordering.raft;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.env.Clock;

/**
 * Lets a new node reach the commit index under load. Ratis adds it only then, and a distant node would always be some entries behind.
 * If it has stored the commit index of a moment ago, new entries wait briefly (Ongaro's dissertation, 4.2.1). A node that is
 * too slow for that stays outside, and Ratis never gives up on it, so the log says what to do. Timer thread.
 */
final class NewcomerPause {
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Pauses take at most this share of the time, as its inverse. */
    private static final int SHARE = 5;

    private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A look so long after the last one belongs to another addition. */
    private static final long BREAK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Supplier<StoredIndices> indices;
    private final Executor submitter;
    private final Clock clock;
    private final long pauseNanos;
    private final Consumer<String> warn;

    /** The commit index at the beginning of this round; -1 before the first. */
    private long goal = -1;

    private long roundBeganNanos;
    private long nextPauseNanos;
    private long lookedNanos;
    private long nextWarningNanos;

    /** Creates it for pauses of at most {@code pauseMillis}. {@code submitter} is the only thread that submits entries. */
    NewcomerPause(
            Supplier<StoredIndices> indices, Executor submitter, Clock clock, long pauseMillis, Consumer<String> warn) {
        this.indices = indices;
        this.submitter = submitter;
        this.clock = clock;
        this.pauseNanos = TimeUnit.MILLISECONDS.toNanos(pauseMillis);
        this.warn = warn;
        this.nextPauseNanos = clock.monotonicNanos();
        this.lookedNanos = nextPauseNanos - BREAK_NANOS;
    }

    /**
     * Call it several times a second while the node catches up.
     *
     * @param catchesUp returns whether it still does; called on the submitter
     */
    void look(Member newcomer, BooleanSupplier catchesUp) {
        StoredIndices stored = indices.get();
        long now = clock.monotonicNanos();
        warnIfLate(newcomer, now);
        boolean inTime = goal >= 0 && now - roundBeganNanos <= pauseNanos;
        if (inTime && !stored.has(newcomer, goal)) {
            return;
        }
        if (inTime && now - nextPauseNanos >= 0) {
            nextPauseNanos = now + SHARE * pauseNanos;
            submitter.execute(() -> pause(catchesUp));
        }
        goal = stored.committed();
        roundBeganNanos = now;
    }

    private void warnIfLate(Member newcomer, long now) {
        if (now - lookedNanos >= BREAK_NANOS) {
            nextWarningNanos = now + WARNING_NANOS;
        } else if (now - nextWarningNanos >= 0) {
            nextWarningNanos = now + WARNING_NANOS;
            warn.accept("node " + newcomer.id() + " is not added yet, since it does not store new entries within "
                    + TimeUnit.NANOSECONDS.toMillis(pauseNanos)
                    + " ms, and other changes of members are refused meanwhile;"
                    + " if this repeats, check its disk and link, or stop it to cancel the addition");
        }
        lookedNanos = now;
    }

    private void pause(BooleanSupplier catchesUp) {
        for (long waited = 0; waited < pauseNanos && catchesUp.getAsBoolean(); waited += LOOK_NANOS) {
            LockSupport.parkNanos(this, LOOK_NANOS);
        }
    }
}
