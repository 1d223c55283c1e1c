package org.ftqueue.statemachine.queue.command;

import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.QueueFull;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/** Checks the limits on the items and bytes of one queue. */
final class Capacity {
    /** A size up to which a queue accepts more, also if its limits are lower. */
    record Floor(long items, long bytes) {
        static final Floor NONE = new Floor(0, 0);
        static final Floor UNLIMITED = new Floor(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private Capacity() {}

    static boolean isExceeded(QueueTable queues, QueueView queue) {
        return queue.itemCount() > maxItems(queues.limits(), queue) || queue.bytes() > maxBytes(queues.limits(), queue);
    }

    /** Returns null if so much more fits the queue. */
    static @Nullable Result refusal(QueueTable queues, QueueView queue, int added, long bytes) {
        return refusal(queues, queue, added, bytes, Floor.NONE);
    }

    static @Nullable Result refusal(QueueTable queues, QueueView queue, int added, long bytes, Floor floor) {
        long maxItems = maxItems(queues.limits(), queue);
        if (queue.itemCount() + added > Math.max(maxItems, floor.items())) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    RejectionHints.of(
                            new QueueFull(queue.label().toString(), false, queue.itemCount(), maxItems, added)));
        }
        return bytesRefusal(queues, queue, bytes, floor);
    }

    /** Returns null if so many more bytes fit the queue. */
    static @Nullable Result bytesRefusal(QueueTable queues, QueueView queue, long bytes, Floor floor) {
        long maxBytes = maxBytes(queues.limits(), queue);
        if (queue.bytes() + bytes > Math.max(maxBytes, floor.bytes())) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    RejectionHints.of(new QueueFull(queue.label().toString(), true, queue.bytes(), maxBytes, bytes)));
        }
        return null;
    }

    static long maxItems(QueueLimits limits, QueueView queue) {
        return lower(limits.maxItemsPerQueue(), queue.settings().maxItems());
    }

    static long maxBytes(QueueLimits limits, QueueView queue) {
        return lower(limits.maxBytesPerQueue(), queue.settings().maxBytes());
    }

    private static long lower(long ofCluster, long ofQueue) {
        return ofQueue == 0 ? ofCluster : Math.min(ofCluster, ofQueue);
    }

    static String items(long count) {
        return count + (count == 1 ? " item" : " items");
    }
}
