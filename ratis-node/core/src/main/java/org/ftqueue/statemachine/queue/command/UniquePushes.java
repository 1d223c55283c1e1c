package org.ftqueue.statemachine.queue.command;

import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.HeldKeys;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;

/** Merges a push into the item that holds its unique key. */
record UniquePushes(QueueTable queues, ItemStore store, RunningJobs running) {
    /**
     * Returns the item that stands for a push with these options, or null. One that has begun does so only for a push until done, and not
     * in the transaction that acknowledges it.
     */
    static @Nullable StoredItem holder(
            QueueTable queues, QueueView queue, PushOptions options, long stampNanos, RunningJobs running) {
        Label key = options.unique().orElse(null);
        if (key == null) {
            return null;
        }
        HeldKeys keys = queue.ledger().uniqueKeys();
        StoredItem begun = options.untilDone()
                ? willRun(queues, queue, keys.begun().numbers().get(key), stampNanos)
                : null;
        if (begun != null && !running.acknowledge(queue, begun)) {
            return begun;
        }
        StoredItem waiting = willRun(queues, queue, keys.waitingWith(key), stampNanos);
        return waiting == null || waiting.extras().failure() != null ? null : waiting;
    }

    /** Returns null for an item whose time to live is over, or that may have run before a restore. */
    private static @Nullable StoredItem willRun(
            QueueTable queues, QueueView queue, @Nullable Long number, long stampNanos) {
        if (number == null) {
            return null;
        }
        StoredItem item = queue.tracked().existing(number);
        boolean restored = queues.follows(LevelRule.RESTORE_FREES_UNIQUE_KEYS)
                && queue.idOf(item).era() != queues.idEra().tag();
        long nowNanos = queues.follows(LevelRule.OUTAGES_COUNT)
                ? queue.nowOfExpiry(item, stampNanos, queues.timeOfDay().nanos(), queues.elapsed())
                : stampNanos;
        return restored || item.expiresAtNanos() <= nowNanos ? null : item;
    }

    /** Returns null if the queue may have one more key. */
    static @Nullable Result limitRefusal(QueueView queue) {
        return queue.ledger().uniqueKeys().size() < QueueCommand.MAX_PUSH_KEYS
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
