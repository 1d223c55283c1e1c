package org.ftqueue.ordering.raft.guard;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;

/**
 * Makes Ratis keep the limit of its log cache. Each thread that reads through the log has its own instance.
 *
 * <p>Ratis signals a thread whenever a segment enters the cache. While a follower is behind or down, that thread evicts at most one
 * segment for each signal, and it misses the signals that come while it runs. Each missed signal would leave a segment in the heap
 * until the log is purged. No setting changes that, so this class calls Ratis' private check several times for each segment read.
 */
public final class CacheEviction {
    private static final int CHECKS_PER_SEGMENT = 4;

    private final RaftServer.Division division;
    private final long stepBytes;
    private long readBytes;

    /** Creates the eviction for one reader of this division's log. */
    public CacheEviction(RaftServer.Division division) {
        long segmentBytes = RaftServerConfigKeys.Log.segmentSizeMax(
                        division.getRaftServer().getProperties())
                .getSize();
        this.division = division;
        this.stepBytes = segmentBytes / CHECKS_PER_SEGMENT;
    }

    /** Counts bytes that were read from the log. */
    public void read(long bytes) {
        readBytes += bytes;
    }

    /** Evicts for the bytes counted so far, if the cache is above its limit. The caller must not hold the log's read lock. */
    public void evict() {
        for (; readBytes >= stepBytes; readBytes -= stepBytes) {
            RatisInternals.evictFromCache(division.getRaftLog());
        }
    }
}
