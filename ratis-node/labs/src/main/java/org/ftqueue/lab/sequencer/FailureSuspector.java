package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Notices members that say nothing, though each says something at least five times a second. Time is passed in. Not
 * safe for use by two threads.
 */
final class FailureSuspector {
    /** A member that was not heard for so long is silent. */
    static final long SILENT_NANOS = 700_000_000L;

    /** A look that comes later than this found this process asleep, not the others. */
    private static final long LONGEST_BETWEEN_LOOKS_NANOS = 250_000_000L;

    private final int self;
    private long[] lastHeardNanos;
    private long[] quietSinceNanos;
    private boolean[] silent;
    private long lastLookNanos;

    /**
     * A member fell silent, or is heard again.
     *
     * @param quietNanos for how long nothing was heard
     */
    record Change(int member, boolean silent, long quietNanos) {
        void tell(GroupLog log, int turn) {
            if (silent) {
                log.silent(member, quietNanos, turn == member);
            } else {
                log.back(member, quietNanos);
            }
        }
    }

    /** A member that is silent. */
    record Quiet(int member, long quietNanos) {}

    FailureSuspector(int members, int self, long nowNanos) {
        this.self = self;
        this.lastHeardNanos = new long[members];
        this.quietSinceNanos = new long[members];
        this.silent = new boolean[members];
        this.lastLookNanos = nowNanos;
        Arrays.fill(lastHeardNanos, nowNanos);
    }

    /** So many members are to be watched from now on. */
    void watch(int members, long nowNanos) {
        int before = silent.length;
        if (members != before) {
            lastHeardNanos = Arrays.copyOf(lastHeardNanos, members);
            quietSinceNanos = Arrays.copyOf(quietSinceNanos, members);
            silent = Arrays.copyOf(silent, members);
            Arrays.fill(lastHeardNanos, Math.min(before, members), members, nowNanos);
        }
    }

    void heard(int member, long nowNanos) {
        if (member < lastHeardNanos.length) {
            lastHeardNanos[member] = nowNanos;
        }
    }

    /** What has changed since the last look. To be called after everything that arrived was told to {@link #heard}. */
    List<Change> look(long nowNanos) {
        long asleepNanos = nowNanos - lastLookNanos - LONGEST_BETWEEN_LOOKS_NANOS;
        lastLookNanos = nowNanos;
        List<Change> changes = new ArrayList<>(0);
        for (int member = 0; member < silent.length; member++) {
            if (member == self) {
                continue;
            }
            if (asleepNanos > 0 && !silent[member]) {
                lastHeardNanos[member] = Math.min(nowNanos, lastHeardNanos[member] + asleepNanos);
            }
            boolean nowSilent = nowNanos - lastHeardNanos[member] >= SILENT_NANOS;
            if (nowSilent && !silent[member]) {
                quietSinceNanos[member] = lastHeardNanos[member];
                changes.add(new Change(member, true, nowNanos - lastHeardNanos[member]));
            } else if (!nowSilent && silent[member]) {
                changes.add(new Change(member, false, lastHeardNanos[member] - quietSinceNanos[member]));
            }
            silent[member] = nowSilent;
        }
        return changes;
    }

    /** Those that are silent, by ascending id. */
    List<Quiet> silent(long nowNanos) {
        List<Quiet> quiet = new ArrayList<>(0);
        for (int member = 0; member < silent.length; member++) {
            if (silent[member]) {
                quiet.add(new Quiet(member, nowNanos - lastHeardNanos[member]));
            }
        }
        return quiet;
    }
}
