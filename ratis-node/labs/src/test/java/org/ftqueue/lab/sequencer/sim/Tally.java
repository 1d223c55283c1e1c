package org.ftqueue.lab.sequencer.sim;

import java.util.TreeMap;
import org.ftqueue.lab.sequencer.SequencerCore;

/** What happened in one or many runs, so that nobody believes in a test in which nothing did. */
final class Tally {
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private long slowestRecoveryNanos;
    private long longestWaitNanos;

    void count(String what) {
        add(what, 1);
    }

    private void add(String what, long howOften) {
        counts.merge(what, howOften, Long::sum);
    }

    void add(SequencerCore.Figures figures) {
        add("nacks", figures.nacksSent());
        add("repairs", figures.repairsSent());
        add("probes", figures.probesSent());
        add("refused", figures.refused());
    }

    void ran(long numbers, long datagrams) {
        count("runs");
        add("numbers", numbers);
        add("datagrams", datagrams);
    }

    /** From the end of all faults until all was done. */
    void recoveredAfter(long nanos) {
        slowestRecoveryNanos = Math.max(slowestRecoveryNanos, nanos);
    }

    /** From when a member had a frame until it got its number, in a group that hardly anything disturbs. */
    void waited(long nanos) {
        longestWaitNanos = Math.max(longestWaitNanos, nanos);
    }

    void add(Tally other) {
        other.counts.forEach(this::add);
        recoveredAfter(other.slowestRecoveryNanos);
        waited(other.longestWaitNanos);
    }

    long of(String what) {
        return counts.getOrDefault(what, 0L);
    }

    @Override
    public String toString() {
        return counts + ", slowest recovery " + slowestRecoveryNanos / 1_000_000 + " ms, longest wait "
                + longestWaitNanos / 1_000_000 + " ms";
    }
}
