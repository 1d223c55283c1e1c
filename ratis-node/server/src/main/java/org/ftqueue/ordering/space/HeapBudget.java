package org.ftqueue.ordering.space;

import org.ftqueue.ordering.StateMemory;

/**
 * How much of its heap a node gives to the state. A node whose heap is full ends, and with it every other one, since
 * all have the same state. What the state holds is counted and compared with a share of the heap: the collector knows what is
 * really in use only after a full collection, and that stops a node for longer than an election takes.
 *
 * @param maxHeapBytes what the JVM makes of {@code -Xmx}
 */
public record HeapBudget(long maxHeapBytes) {
    /** The serial collector keeps two thirds for what lives long; there the newest part of the log lies, too. */
    private static final double LARGEST_SHARE = 0.45;

    /** In a small heap the newest part of the log, and entries on their way to other nodes, take more than the rest. */
    private static final long LEAST_BESIDE_BYTES = 192 * DiskSpace.MEBIBYTE;

    private static final double SMALLEST_SHARE = 0.125;

    public static HeapBudget ofProcess() {
        return new HeapBudget(Runtime.getRuntime().maxMemory());
    }

    /** Returns the size of the state from which large queues accept no pushes. */
    public long firstLimitBytes() {
        double most = Math.min(LARGEST_SHARE * maxHeapBytes, maxHeapBytes - LEAST_BESIDE_BYTES);
        return (long) Math.max(SMALLEST_SHARE * maxHeapBytes, most);
    }

    /** Returns the size of the state from which no further item is leased, and sessions have limits. */
    public long secondLimitBytes() {
        return firstLimitBytes() + reserveBytes();
    }

    /** Returns the size of the {@link Reserve}, which lies between the two limits. */
    public long reserveBytes() {
        return part(Threshold.HEAP_RESERVE);
    }

    /** Returns how much of the reserve is used. Sessions and tokens count only beyond their own allowance, {@link Threshold#SMALL_ANSWERS}. */
    public long usedReserveBytes(StateMemory.Usage usage) {
        return Math.max(
                0,
                usage.heldBytes()
                        - Math.min(usage.sessionBytes() + usage.tokenBytes(), part(Threshold.SMALL_ANSWERS))
                        - firstLimitBytes());
    }

    /** Returns this part of the whole heap. */
    public long part(Threshold part) {
        return part.of(maxHeapBytes);
    }

    /** Returns the number of sessions that may be open however large the state is: one for each 64 KiB of heap. */
    public long leastSessions() {
        return maxHeapBytes >> 16;
    }

    /** One line that says how little there is. */
    public String describe(long heldBytes) {
        return heldBytes / DiskSpace.MEBIBYTE + " MiB of items, messages and answers in a heap of "
                + maxHeapBytes / DiskSpace.MEBIBYTE;
    }
}
