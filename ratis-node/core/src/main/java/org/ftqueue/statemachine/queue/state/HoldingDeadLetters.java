package org.ftqueue.statemachine.queue.state;

import java.util.Collection;
import java.util.List;
import org.ftqueue.api.ItemId;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Hold;
import org.pcollections.ConsPStack;
import org.pcollections.TreePMap;

/**
 * Finds the {@link Hold}s of all queues from the side of their dead letters, so that each {@link Departure} frees its groups without
 * reading a chunk. It follows from the queues, and no snapshot stores it. Immutable.
 *
 * @param byQueue the holds by the id of their dead-letter queue, and then by the id of their item
 * @param left    the holds whose dead letters have left in the running operation. {@link Bookkeeping} ends them after it, so that an item
 *                which the same operation returns to its queue still finds its place
 */
record HoldingDeadLetters(TreePMap<Integer, TreePMap<ItemId, Hold>> byQueue, ConsPStack<Collection<Hold>> left) {
    static final HoldingDeadLetters NONE = new HoldingDeadLetters(TreePMap.empty(), ConsPStack.empty());

    private TreePMap<ItemId, Hold> in(int deadQueueId) {
        TreePMap<ItemId, Hold> holds = byQueue.get(deadQueueId);
        return holds == null ? TreePMap.empty() : holds;
    }

    boolean has(int deadQueueId, ItemId id) {
        return in(deadQueueId).containsKey(id);
    }

    HoldingDeadLetters plus(Hold hold) {
        return with(hold.deadQueueId(), in(hold.deadQueueId()).plus(hold.id(), hold));
    }

    HoldingDeadLetters minus(Hold hold) {
        return with(hold.deadQueueId(), in(hold.deadQueueId()).minus(hold.id()));
    }

    private HoldingDeadLetters with(int deadQueueId, TreePMap<ItemId, Hold> holds) {
        return new HoldingDeadLetters(
                holds.isEmpty() ? byQueue.minus(deadQueueId) : byQueue.plus(deadQueueId, holds), left);
    }

    /** Notes that one dead letter has left a queue. */
    HoldingDeadLetters departed(int queueId, ItemId id) {
        Hold hold = in(queueId).get(id);
        return hold == null ? this : leaving(List.of(hold));
    }

    /** Notes that the items of a part have left a queue. */
    HoldingDeadLetters departed(int queueId, ColdPart part) {
        TreePMap<ItemId, Hold> holds = in(queueId);
        return holds.isEmpty()
                ? this
                : leaving(part.moved().among(holds.navigableKeySet()).stream()
                        .map(holds::get)
                        .toList());
    }

    /** Notes that all items have left a queue. */
    HoldingDeadLetters departedAll(int queueId) {
        return leaving(in(queueId).values());
    }

    private HoldingDeadLetters leaving(Collection<Hold> holds) {
        return holds.isEmpty() ? this : new HoldingDeadLetters(byQueue, left.plus(holds));
    }

    HoldingDeadLetters withoutLeft() {
        return new HoldingDeadLetters(byQueue, ConsPStack.empty());
    }
}
