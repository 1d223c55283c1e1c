package org.ftqueue.statemachine.queue.command;

import java.nio.charset.StandardCharsets;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Records why attempts failed, from level 3 on. */
public record Failures(QueueTable queues) {

    /** Returns the failure of an item whose last attempt was below level 3. */
    static StoredFailure unknown(QueueView queue) {
        return new StoredFailure(
                utf8(QueuedItem.Failure.RELEASED), TimeOfDay.UNKNOWN, StoredItem.NOBODY, queue.label(), 0, false);
    }

    /**
     * Returns the item with a failure that happens now. A dead letter keeps the queue that it came from, so that a retry finds it; it
     * also keeps its failure unless a reason is given, since whoever looks at it with a take and a release has not tried it.
     *
     * @param reason    of the worker; may be empty
     * @param otherwise stands in for an empty reason
     */
    StoredItem failed(QueueView queue, StoredItem item, String reason, String otherwise) {
        StoredFailure before = item.extras().failure();
        boolean dead = before != null && before.dead();
        if (!queues.follows(LevelRule.ITEM_RECORDS) || (dead && reason.isEmpty())) {
            return item;
        }
        StoredFailure failure = new StoredFailure(
                utf8(reason.isEmpty() ? otherwise : reason),
                queues.timeOfDay().millis(),
                item.holder(),
                before != null && dead ? before.queue() : queue.label(),
                before != null && dead ? before.deliveries() : item.counted(),
                dead);
        return item.with(item.extras().withFailure(failure));
    }

    /**
     * Returns an item whose lease now ends without its worker, with that lease counted. Until then the worker could still have extended or
     * settled it. SQS releases a message by letting its lease expire, which does not count.
     */
    StoredItem withoutWorker(StoredItem item) {
        StoredFailure last = item.extras().failure();
        return item.leaseHolds()
                        && queues.follows(LevelRule.EXPIRED_LEASES_COUNTED)
                        && (last == null || !last.isPlainRelease())
                ? item.afterExpiredLease()
                : item;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
