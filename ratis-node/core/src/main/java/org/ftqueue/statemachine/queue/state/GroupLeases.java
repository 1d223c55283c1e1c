package org.ftqueue.statemachine.queue.state;

import org.ftqueue.api.Label;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * Keeps a group in order when a batch of it has expired. An SQS receive can lease several items of one group. If the first is delivered
 * again, the others must follow it, so the late worker may no longer settle them.
 */
final class GroupLeases {
    private GroupLeases() {}

    /** Ends the expired leases that follow an item in its group, from level 4 on; {@code item} is as it was before its delivery. */
    static void endAfter(Queue queue, StoredItem item, Level level) {
        Label group = item.extras().group();
        if (group == null
                || item.deliveries() == 0
                || !queue.ordersGroups()
                || !LevelRule.REDELIVERY_ENDS_LATER_LEASES.appliesAt(level)) {
            return;
        }
        Group members = queue.groups().get(group);
        for (long number = members.trackedAfter(item.number());
                number != StoredItem.NO_NUMBER;
                number = members.trackedAfter(number)) {
            StoredItem later = queue.tracked().existing(number);
            if (later.deliveries() == 0) {
                return;
            } else if (later.leaseHolds()) {
                queue.makeReady(later, later.releasedUntil(later.readyAtNanos()));
            }
        }
    }
}
