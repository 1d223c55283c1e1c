package org.ftqueue.ordering.leader;

import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.Pressure;

/**
 * Lets a leader have more entries in flight while large commands wait. Their time goes into copies and disk writes rather than into
 * the entry itself, and with few in flight the CPUs are idle whenever an fsync waits behind a chunk.
 */
final class BulkEntries {
    static final int MOST_IN_FLIGHT = 8;
    static final int LEAST_ENTRY_BYTES = 256 << 10;
    static final int LEAST_COMMAND_BYTES = 4 << 10;

    private static final long LEAST_HEAP_BYTES = 512 * DiskSpace.MEBIBYTE;
    private static final long LEAST_DISK_BYTES = 2048 * DiskSpace.MEBIBYTE;

    private BulkEntries() {}

    /** Returns whether so many waiting commands of this length are worth one more entry. */
    static boolean allowAnother(int inFlight, int waiting, long waitingBytes) {
        return inFlight < MOST_IN_FLIGHT
                && waitingBytes >= Math.max(LEAST_ENTRY_BYTES, (long) waiting * LEAST_COMMAND_BYTES);
    }

    /** Returns whether a node is so far from its limits that these entries cannot reach them. */
    static boolean fit(Pressure pressure) {
        return !pressure.isShort()
                && pressure.heap().maxHeapBytes() >= LEAST_HEAP_BYTES
                && pressure.pushableDiskBytes() >= LEAST_DISK_BYTES;
    }
}
