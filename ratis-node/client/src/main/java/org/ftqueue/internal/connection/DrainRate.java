package org.ftqueue.internal.connection;

/**
 * Measures how fast commands are answered while others wait to be sent. The best of the last three periods counts, so that an election
 * or a pause is not taken for an overload. Confined to the client's thread.
 */
final class DrainRate {
    private static final int PERIODS = 3;
    private static final int PERIODS_PER_TIMEOUT = 10;

    private final long timeoutNanos;
    private final long[] nanosPerAnswer = new long[PERIODS];
    private long periods;
    private long sinceNanos;
    private long answers;
    private long backlogSinceNanos;
    private long submittedNanos;

    DrainRate(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** Notes a new command. */
    void submitted(long deadlineNanos) {
        submittedNanos = deadlineNanos - timeoutNanos;
    }

    /**
     * Notes an answer. Returns true if commands kept coming, and those that wait now need more than a whole timeout. A single burst
     * keeps all its time: the cluster may get faster, and no later command would gain from its end.
     */
    boolean answered(long nowNanos, int waiting) {
        if (waiting == 0) {
            periods = 0;
            answers = 0;
            return false;
        }
        if (answers == 0) {
            backlogSinceNanos = nowNanos;
        } else if (nowNanos - sinceNanos >= timeoutNanos / PERIODS_PER_TIMEOUT) {
            nanosPerAnswer[(int) (periods++ % PERIODS)] = (nowNanos - sinceNanos) / answers;
            answers = 0;
        }
        if (answers++ == 0) {
            sinceNanos = nowNanos;
        }
        boolean tooSlow = periods >= PERIODS
                && submittedNanos - backlogSinceNanos >= timeoutNanos / PERIODS_PER_TIMEOUT * PERIODS;
        for (long nanos : nanosPerAnswer) {
            tooSlow &= nanos > timeoutNanos / waiting;
        }
        return tooSlow;
    }
}
