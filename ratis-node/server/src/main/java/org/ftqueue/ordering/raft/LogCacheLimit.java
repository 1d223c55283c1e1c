package org.ftqueue.ordering.raft;

import java.io.IOException;
import org.apache.ratis.server.raftlog.RaftLog;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.guard.RatisInternals;

/**
 * Lets Ratis evict the segments that a restarted node has replayed.
 *
 * <p>Ratis evicts a segment from its cache only up to an index that it raises whenever it closes a segment. At a start it sets
 * that index to the snapshot, though all closed segments are on disk. A follower that returns in the same term closes no
 * segment, so it would keep the whole log after its snapshot in the heap. Ratis 3.3.0 has neither a setting nor a method for
 * the index; this class raises it by reflection, and goes when Ratis starts with the right value.
 */
final class LogCacheLimit {
    private final long lastClosedIndex;
    private boolean raised;

    /** Notes the closed segments, before Ratis opens the log. */
    LogCacheLimit(RaftDirectory directory) throws IOException {
        this.lastClosedIndex = directory.segments().stream()
                .flatMapToLong(segment -> segment.last().stream())
                .max()
                .orElse(RaftLog.INVALID_LOG_INDEX);
    }

    /**
     * Raises the index to the last closed segment; later calls do nothing. The first call must come after Ratis has opened the
     * log and before it appends or truncates. Any thread.
     */
    synchronized void raise(RaftLog log) {
        if (raised) {
            return;
        }
        raised = true;
        RatisInternals.allowEviction(log, lastClosedIndex);
    }
}
