package org.ftqueue.internal.connection;

import java.util.concurrent.TimeUnit;

/**
 * How often one client may open a session. One with an unknown outcome stays open on the cluster, and so may one whose
 * opening got no answer; the cluster keeps each for a day and has room for 100,000. So there are {@link #AT_ONCE}, and
 * another one every {@link #EACH_NANOS}: not more than 3,000 a day (the generic cell rate algorithm of ITU-T I.371).
 */
final class SessionAllowance {
    static final int AT_ONCE = 100;
    static final long EACH_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Until then the allowance is used up; in the past if all of it is left. */
    private long usedUntilNanos;

    private boolean lastCounts;

    SessionAllowance(long nowNanos) {
        usedUntilNanos = nowNanos;
    }

    /**
     * Returns whether one may be opened; it counts from now on.
     *
     * @param led whether the node names a leader. If not, the opening counts only when it is {@link #answered}: the client leaves such
     *     nodes again and again without their refusal, and would have no session left when a leader is back
     */
    boolean take(long nowNanos, boolean led) {
        if (usedUntilNanos - nowNanos > (AT_ONCE - 1) * EACH_NANOS) {
            return false;
        }
        lastCounts = false;
        setLastCounts(nowNanos, led);
        return true;
    }

    /** The last opening was answered. If it was refused, there is certainly no session. */
    void answered(long nowNanos, boolean refused) {
        setLastCounts(nowNanos, !refused);
    }

    private void setLastCounts(long nowNanos, boolean counts) {
        if (counts != lastCounts) {
            lastCounts = counts;
            usedUntilNanos = nowNanos + Math.max(0, usedUntilNanos - nowNanos) + (counts ? EACH_NANOS : -EACH_NANOS);
        }
    }
}
