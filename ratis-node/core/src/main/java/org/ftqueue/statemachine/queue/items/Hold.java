package org.ftqueue.statemachine.queue.items;

import java.util.Comparator;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;

/**
 * The place that a dead letter keeps in its group. The later items of the group wait behind it, as behind a delayed item.
 *
 * @param queueId     of the queue in which the item failed
 * @param place       the number that the item had there
 * @param deadQueueId of the queue in which it is a dead letter
 * @param sinceNanos  replicated time at which it became one
 */
public record Hold(int queueId, Label group, long place, ItemId id, int deadQueueId, long sinceNanos) {
    static final Comparator<Hold> BY_PLACE_IN_GROUP =
            Comparator.comparing(Hold::group).thenComparingLong(Hold::place);

    /** Returns a key that precedes all holds of a group. */
    static Hold before(Label group) {
        return new Hold(0, group, -1, new ItemId(1, 0, 0), 0, 0);
    }
}
