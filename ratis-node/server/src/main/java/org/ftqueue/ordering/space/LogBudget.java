package org.ftqueue.ordering.space;

/**
 * Derives the limits of the Raft log from the heap.
 *
 * <p>Ratis keeps an index record in the heap for each entry on disk, and caches whole segments as objects. Its own limits count bytes
 * of log, but a small entry takes six times its length. So the limits here are chosen for small entries: index and cache then take
 * about a fifth of the heap, and the entries of a follower that catches up take as much again at most.
 *
 * @param maxHeapBytes what the JVM makes of {@code -Xmx}
 */
public record LogBudget(long maxHeapBytes) {
    /** The heap that a received entry takes beside its bytes until it is applied: record, parsed form and transaction. */
    public static final int UNAPPLIED_ENTRY_BYTES = 768;

    /** Beyond this heap, larger segments and buffers gain nothing. */
    private static final long AMPLE_HEAP_BYTES = 1_024 * DiskSpace.MEBIBYTE;

    /** Returns the budget of this JVM. */
    public static LogBudget ofProcess() {
        return new LogBudget(HeapBudget.ofProcess().maxHeapBytes());
    }

    /** Returns the most entries between two snapshots. The log reaches back over two such intervals. */
    public int snapshotEntries() {
        return (int) Math.min(Integer.MAX_VALUE, maxHeapBytes / (8 << 10));
    }

    /** Returns the most entries that a leader keeps in addition for a follower that gets a snapshot. */
    public long pinnedEntries() {
        return 2L * snapshotEntries();
    }

    /** Returns the most entries in a log that follows these limits: two intervals, the pinned entries, and a partly needed segment. */
    public long logEntries() {
        return 3L * snapshotEntries() + pinnedEntries();
    }

    /** Returns the longest segment. It is rounded to whole MiB, since some collectors report a little less than {@code -Xmx}. */
    public long segmentBytes() {
        return Math.max(1, Math.round((double) share(128) / DiskSpace.MEBIBYTE)) * DiskSpace.MEBIBYTE;
    }

    /** Returns how many closed segments may be cached beside the open one. */
    public int cachedSegments() {
        return maxHeapBytes > AMPLE_HEAP_BYTES * 3 / 4 ? 2 : 1;
    }

    /** Returns the most bytes of log in the cache, the open segment included. */
    public long cacheBytes() {
        return (cachedSegments() + 1) * segmentBytes();
    }

    /** Returns the most entries in one request to a follower. */
    public int appendEntries() {
        return (int) share(64 << 10);
    }

    /** Returns the heap for entries that a follower has stored and not yet applied. */
    public long unappliedBytes() {
        return maxHeapBytes / 16;
    }

    private long share(int divisor) {
        return Math.min(maxHeapBytes, AMPLE_HEAP_BYTES) / divisor;
    }
}
