package org.ftqueue.internal.env;

/**
 * The budget for the bytes that pass through a node: each buffer that fills under load has a share of the heap. State and log have their
 * own shares, in {@code HeapBudget} and {@code LogBudget}.
 */
public enum BufferLimit {
    /** Messages of which only a part has arrived. The longest message between nodes must fit. */
    PARTIAL_MESSAGES(16, 16, Integer.MAX_VALUE),

    /** Large answers that are being sent. */
    ANSWERS(8, 16, Integer.MAX_VALUE),

    /**
     * Requests that wait in one of three places: for a leader, for the answer to their forwarding, or for their log entry. Clients send a
     * refused request again with all its bytes, so this limit is at its most as soon as that fits beside state and log.
     */
    WAITING_REQUESTS(16, 0, 64) {
        @Override
        long bytesIn(long heapBytes) {
            return super.bytesIn(heapBytes >= 384L << 20 ? Long.MAX_VALUE : heapBytes);
        }
    },

    /** The bodies of SQS and JSON requests. The longest must fit. */
    HTTP_REQUESTS(8, 9, Integer.MAX_VALUE),

    /** Entries that wait for a follower's disk. At least twice what a leader has in flight to a follower that answers. */
    UNWRITTEN_ENTRIES(8, 16, 32),

    /** Chunks that wait for the disk. */
    UNWRITTEN_CHUNKS(16, 0, 16);

    private final int heapDivisor;
    private final long leastBytes;
    private final long mostBytes;

    BufferLimit(int heapDivisor, int leastMebibytes, int mostMebibytes) {
        this.heapDivisor = heapDivisor;
        this.leastBytes = (long) leastMebibytes << 20;
        this.mostBytes = (long) mostMebibytes << 20;
    }

    /** Returns the limit in this JVM. */
    public long bytes() {
        return bytesIn(Runtime.getRuntime().maxMemory());
    }

    /** Returns the limit in a heap of this size. */
    long bytesIn(long heapBytes) {
        return Math.max(leastBytes, Math.min(mostBytes, heapBytes / heapDivisor));
    }
}
