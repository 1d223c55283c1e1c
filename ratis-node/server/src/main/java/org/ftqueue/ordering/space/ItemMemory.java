package org.ftqueue.ordering.space;

import org.ftqueue.api.Item;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.StateMemory;

/**
 * Says how much heap items may take before they go to disk, and how that is divided.
 *
 * @param configuredBytes {@code raft.itemMemoryKibibytes}; 0 if a cluster without chunks is to stay so
 */
public record ItemMemory(long configuredBytes, HeapBudget heap) {

    /** One round of spills moves at most so much, and the loads in flight bring half of it. */
    public static final long ROUND_BYTES = 8 * DiskSpace.MEBIBYTE;

    private static final int CHUNKS_IN_MEMORY = 16;
    private static final long LEAST_LIMIT_BYTES = 4 * DiskSpace.MEBIBYTE;
    private static final int CHUNKS_AHEAD = 4;
    private static final int BYTES_OF_A_REFERENCE = 160;

    /** Returns whether items are moved at all. Once some are on disk, whatever is loaded must be able to go back. */
    public boolean isUsed(Backlog.Memory memory) {
        return configuredBytes > 0 || memory.anyChunk();
    }

    private long mostBytes() {
        long ofHeap = Threshold.ITEMS_IN_HEAP.of(heap.firstLimitBytes());
        return configuredBytes == 0 ? ofHeap : Math.min(configuredBytes, ofHeap);
    }

    /** Returns the limit now: it is lower while other parts of the state fill the heap. */
    long limitBytes(StateMemory.Usage usage) {
        long free =
                heap.firstLimitBytes() - (usage.heldBytes() - usage.backlog().movableBytes());
        return Math.min(mostBytes(), Math.max(Math.min(LEAST_LIMIT_BYTES, heap.firstLimitBytes() / 8), free / 2));
    }

    /** Returns the length of a full chunk. */
    public int chunkBytes() {
        return (int) Math.min(Item.MAX_BYTES, mostBytes() / CHUNKS_IN_MEMORY);
    }

    /** Returns how much is loaded ahead for each of so many queues that are being read. */
    public long aheadBytes(long limitBytes, int queues) {
        return Math.min((long) CHUNKS_AHEAD * chunkBytes(), limitBytes / 4 / Math.max(1, queues));
    }

    /** Returns the number of references to chunks from which small chunks are merged. */
    public long mostReferences() {
        return heap.firstLimitBytes() / 4 / BYTES_OF_A_REFERENCE;
    }
}
