package org.ftqueue.lab.sequencer;

import java.util.Arrays;

/** When something was last sent again, to each member. */
final class RepairTimes {
    private final long spacingNanos;
    private final long neverNanos;

    /** By member, as far as one was sent to. */
    private long[] lastNanos = {};

    RepairTimes(long spacingNanos, long nowNanos) {
        this.spacingNanos = spacingNanos;
        this.neverNanos = nowNanos - spacingNanos;
    }

    /** Whether it may be sent to this member now; if so, it counts as sent. */
    boolean take(int member, long nowNanos) {
        if (member >= lastNanos.length) {
            int known = lastNanos.length;
            lastNanos = Arrays.copyOf(lastNanos, member + 1);
            Arrays.fill(lastNanos, known, lastNanos.length, neverNanos);
        }
        boolean due = nowNanos - lastNanos[member] >= spacingNanos;
        if (due) {
            lastNanos[member] = nowNanos;
        }
        return due;
    }
}
