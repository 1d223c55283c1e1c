package org.ftqueue.statemachine.queue.command;

import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.QueueFull;
import org.ftqueue.api.RejectionHints;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/** Checks the limits on the items and bytes of one queue. */
final class Capacity {
    private Capacity() {}

    /** Returns null if so much more fits the queue. */
    static @Nullable Result refusal(QueueTable queues, QueueView queue, int added, long bytes) {
        long maxItems =
                lower(queues.limits().maxItemsPerQueue(), queue.settings().maxItems());
        if (queue.itemCount() + added > maxItems) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    RejectionHints.of(
                            new QueueFull(queue.label().toString(), false, queue.itemCount(), maxItems, added)));
        }
        return bytesRefusal(queues, queue, bytes);
    }

    /** Returns null if so many more bytes fit the queue. */
    static @Nullable Result bytesRefusal(QueueTable queues, QueueView queue, long bytes) {
        long maxBytes =
                lower(queues.limits().maxBytesPerQueue(), queue.settings().maxBytes());
        if (queue.bytes() + bytes > maxBytes) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    RejectionHints.of(new QueueFull(queue.label().toString(), true, queue.bytes(), maxBytes, bytes)));
        }
        return null;
    }

    private static long lower(long ofCluster, long ofQueue) {
        return ofQueue == 0 ? ofCluster : Math.min(ofCluster, ofQueue);
    }

    static String items(long count) {
        return count + (count == 1 ? " item" : " items");
    }
}
