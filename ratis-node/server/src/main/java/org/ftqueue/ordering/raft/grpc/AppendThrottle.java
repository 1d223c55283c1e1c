package org.ftqueue.ordering.raft.grpc;

import java.util.concurrent.TimeUnit;

/**
 * Slows down the entries for a follower that acknowledges none. Ratis' gRPC appender sends them again after each timeout and each
 * heartbeat that overtakes them, as fast as the network allows. Only the appender's thread uses it.
 */
final class AppendThrottle {
    private static final long MAX_BYTES = 8 << 20;
    private static final int MAX_REQUESTS = 64;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private long acknowledged = Long.MIN_VALUE;

    /** Sent since the follower last acknowledged a new entry, as the next. */
    private long bytes;

    private long requests;
    private long lastSentNanos;

    /** Returns whether entries may be sent now to a follower that has acknowledged the log through {@code matchIndex}. */
    boolean allows(long matchIndex, long nowNanos) {
        if (matchIndex > acknowledged) {
            acknowledged = matchIndex;
            bytes = 0;
            requests = 0;
        }
        return (bytes < MAX_BYTES && requests < MAX_REQUESTS) || nowNanos - lastSentNanos >= PAUSE_NANOS;
    }

    /** Counts a request with entries. */
    void sent(int requestBytes, long nowNanos) {
        bytes += requestBytes;
        requests++;
        lastSentNanos = nowNanos;
    }
}
