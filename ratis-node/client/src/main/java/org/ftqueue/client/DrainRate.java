package org.ftqueue.client;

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

    DrainRate(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** Notes an answer. Returns true if the commands that wait now need more than a whole timeout. */
    boolean answered(long nowNanos, int waiting) {
        if (waiting == 0) {
            periods = 0;
            answers = 0;
            return false;
        }
        if (answers > 0 && nowNanos - sinceNanos >= timeoutNanos / PERIODS_PER_TIMEOUT) {
            nanosPerAnswer[(int) (periods++ % PERIODS)] = (nowNanos - sinceNanos) / answers;
            answers = 0;
        }
        if (answers++ == 0) {
            sinceNanos = nowNanos;
        }
        boolean tooSlow = periods >= PERIODS;
        for (long nanos : nanosPerAnswer) {
            tooSlow &= nanos > timeoutNanos / waiting;
        }
        return tooSlow;
    }
}
