package org.ftqueue.ordering.leader;

import org.ftqueue.api.Item;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.HeapBudget;

/**
 * Says how much heap items may take before they go to disk, and how that is divided.
 *
 * @param configuredBytes {@code raft.itemMemoryKibibytes}; 0 if a cluster without chunks is to stay so
 */
record ItemMemory(long configuredBytes, HeapBudget heap) {

    /** One round of spills moves at most so much, and the loads in flight bring half of it. */
    static final long ROUND_BYTES = 8 * DiskSpace.MEBIBYTE;

    private static final int CHUNKS_IN_MEMORY = 16;
    private static final long LEAST_LIMIT_BYTES = 4 * DiskSpace.MEBIBYTE;
    private static final int CHUNKS_AHEAD = 4;
    private static final int BYTES_OF_A_REFERENCE = 160;

    /** One search that holds fewer items back does not fill the heap. Many can. */
    private static final int LONG_SEARCH_ITEMS = 10_000;

    private static final int SHORT_SEARCH_ITEMS = 100;

    /** Returns whether items are moved at all. Once some are on disk, whatever is loaded must be able to go back. */
    boolean isUsed(Backlog.Memory memory) {
        return configuredBytes > 0 || memory.anyChunk();
    }

    private long mostBytes() {
        long ofHeap = heap.firstLimitBytes() * 3 / 8;
        return configuredBytes == 0 ? ofHeap : Math.min(configuredBytes, ofHeap);
    }

    /** Returns the limit now: it is lower while other parts of the state fill the heap. */
    long limitBytes(long heldBytes, long movableBytes) {
        long free = heap.firstLimitBytes() - (heldBytes - movableBytes);
        return Math.min(mostBytes(), Math.max(Math.min(LEAST_LIMIT_BYTES, heap.firstLimitBytes() / 8), free / 2));
    }

    /** Returns whether the parts of the state that cannot go to disk leave little of the heap. */
    boolean isShort(long unmovableBytes) {
        return unmovableBytes > heap.firstLimitBytes() * 3 / 4;
    }

    /** Returns whether these parts have taken a quarter of the reserve. */
    boolean isInReserve(long unmovableBytes) {
        return unmovableBytes > heap.firstLimitBytes() + heap.reserveBytes() / 4;
    }

    /** Returns the number of held-back items from which a search stops; {@link Long#MAX_VALUE} if none does. */
    long searchLimit(long unmovableBytes) {
        if (isInReserve(unmovableBytes)) {
            return SHORT_SEARCH_ITEMS;
        }
        return isShort(unmovableBytes) ? LONG_SEARCH_ITEMS : Long.MAX_VALUE;
    }

    /** Returns the length of a full chunk. */
    int chunkBytes() {
        return (int) Math.min(Item.MAX_BYTES, mostBytes() / CHUNKS_IN_MEMORY);
    }

    /** Returns how much is loaded ahead for each of so many queues that are being read. */
    long aheadBytes(long limitBytes, int queues) {
        return Math.min((long) CHUNKS_AHEAD * chunkBytes(), limitBytes / 4 / Math.max(1, queues));
    }

    /** Returns the number of references to chunks from which small chunks are merged. */
    long mostReferences() {
        return heap.firstLimitBytes() / 4 / BYTES_OF_A_REFERENCE;
    }
}
