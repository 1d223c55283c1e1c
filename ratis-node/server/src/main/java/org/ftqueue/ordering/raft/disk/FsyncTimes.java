package org.ftqueue.ordering.raft.disk;

/** Estimates how long an fsync takes: the median of the last three, so that a single hang does not count. One thread adds; any reads. */
public final class FsyncTimes {
    private long newestNanos;
    private long previousNanos;
    private volatile long typicalNanos;

    /** Adds the duration of a finished fsync. */
    public void add(long nanos) {
        long shorter = Math.min(newestNanos, previousNanos);
        long longer = Math.max(newestNanos, previousNanos);
        typicalNanos = Math.max(shorter, Math.min(longer, nanos));
        previousNanos = newestNanos;
        newestNanos = nanos;
    }

    /** Returns the estimate; 0 before the second fsync. */
    public long typicalNanos() {
        return typicalNanos;
    }
}
