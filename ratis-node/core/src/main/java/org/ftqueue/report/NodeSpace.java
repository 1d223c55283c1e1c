package org.ftqueue.report;

import java.util.List;

/** How near one node is to the limits of its heap and its disk. */
public record NodeSpace(Use heap, Use disk, LargestQueues largest) {
    /** Of a node whose space is not measured. */
    public static final NodeSpace NONE =
            new NodeSpace(new Use(0, 0, 0), new Use(0, 0, 0), new LargestQueues(List.of(), List.of()));

    /**
     * The use of the heap or of the disk.
     *
     * @param limitBytes   from so many used bytes on, large queues accept no pushes. That of a disk falls when other files grow
     * @param reserveBytes the space beyond the limit, for consumers and small queues
     */
    public record Use(long usedBytes, long limitBytes, long reserveBytes) {
        /** Returns whether the limit is reached. */
        public boolean isFull() {
            return reserveBytes > 0 && usedBytes >= limitBytes;
        }

        /** Returns whether at least 80 % of the limit is used. */
        public boolean isNearlyFull() {
            return reserveBytes > 0 && usedBytes >= limitBytes - limitBytes / 5;
        }
    }
}
