package org.ftqueue.statemachine.queue.command;

import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;

/** Merges a push into the item that waits with its unique key. */
record UniquePushes(QueueTable queues, ItemStore store, RunningJobs running) {
    /** Returns the item that waits with the key of these options, or null. One whose time to live is over will never be delivered. */
    static @Nullable StoredItem waiting(QueueTable queues, QueueView queue, PushOptions options, long stampNanos) {
        Long number = options.unique().isEmpty()
                ? null
                : queue.ledger().uniqueKeys().numbers().get(options.unique().get());
        if (number == null) {
            return null;
        }
        StoredItem item = queue.tracked().existing(number);
        boolean restored = queues.follows(LevelRule.RESTORE_FREES_UNIQUE_KEYS)
                && queue.idOf(item).era() != queues.idEra().tag();
        long nowNanos = queues.follows(LevelRule.OUTAGES_COUNT)
                ? queue.nowOfExpiry(item, stampNanos, queues.timeOfDay().nanos(), queues.elapsed())
                : stampNanos;
        return restored || item.extras().failure() != null || item.expiresAtNanos() <= nowNanos ? null : item;
    }

    /** Returns null if the queue may have one more key. */
    static @Nullable Result limitRefusal(QueueView queue) {
        return queue.ledger().uniqueKeys().keys().size() < QueueCommand.MAX_PUSH_KEYS
                ? null
                : new Result.Rejected(
                        Reason.LIMIT_EXCEEDED,
                        QueueCommand.MAX_PUSH_KEYS + " items with unique keys wait in queue '" + queue.label()
                                + "', which is the limit; push again when workers have taken some");
    }

    /**
     * Lets the waiting item stand for a push: it joins the push's batch, and may get its body. Returns null unless it changed nothing
     * and rejects the push.
     *
     * @param stored  attributes and body of the push
     * @param batchId 0 if the push has no batch
     */
    @Nullable
    Result merge(Queue queue, StoredItem item, PushOptions options, byte[] stored, long batchId) {
        ItemExtras extras = item.extras();
        if (batchId != 0 && extras.batchId() != batchId && queues.batches().running(extras.batchId()) != null) {
            return new Result.Rejected(
                    Reason.BATCH_CONFLICT,
                    "item " + queue.idOf(item)
                            + " waits with this unique key, and is a member of another batch; put the name of the batch into the key");
        }
        long ties =
                batchId == 0 ? extras.ties() : Ties.toBatch(batchId) | Ties.UNIQUE | (extras.ties() & Ties.SCHEDULED);
        if (options.replace()) {
            int moreBytes = stored.length - item.body().length();
            Result refusal = moreBytes > 0 ? growthRefusal(queue, moreBytes) : null;
            if (refusal != null) {
                return refusal;
            }
            ItemExtras others =
                    ItemExtras.of(null, options.attributes().storedBytes(), extras.ttlNanos(), null, extras.group());
            queue.replace(item, item.with(store.add(stored)).with(others.withTies(ties)));
        } else if (ties != extras.ties()) {
            queue.replace(item, item.with(extras.withTies(ties)));
        }
        return null;
    }

    private @Nullable Result growthRefusal(QueueView queue, int moreBytes) {
        return queues.follows(LevelRule.REPLACE_IGNORES_ITEM_LIMIT)
                ? Capacity.bytesRefusal(queues, queue, moreBytes, running.floorOf(queue))
                : Capacity.refusal(queues, queue, 0, moreBytes);
    }
}
