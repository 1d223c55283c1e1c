package org.ftqueue.statemachine.queue.sqs;

import java.util.Iterator;
import org.ftqueue.statemachine.queue.delivery.DeliveryCursor;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Lookahead;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.Retention;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * One entry's work of deleting the items of a queue that were first ready a retention period ago. No item has that time in its record
 * once it was delivered, and a part on disk does not tell it. These wait for {@link Retention#readyBelow}, so they can be late, but
 * never early.
 */
final class RetentionSweep {
    private final DeliveryCursor cursor;
    private final Queue queue;
    private int stepsLeft;

    /** @param steps how many items or parts it may look at */
    RetentionSweep(DeliveryCursor cursor, Queue queue, int steps) {
        this.cursor = cursor;
        this.queue = queue;
        this.stepsLeft = steps;
    }

    /**
     * Deletes expired items, and returns the retention with the place at which the next entry goes on.
     *
     * @param periodAgoNanos the replicated time one period ago
     */
    Retention run(Retention retention, long periodAgoNanos) {
        stepsLeft = cursor.expireReadyBelow(queue, retention.readyBelow(), stepsLeft);
        expireFresh(retention.expiredBelow());
        return retention.sweptTo(expireTracked(retention, periodAgoNanos));
    }

    int stepsLeft() {
        return stepsLeft;
    }

    /** Returns whether work is left after {@link #run}, which has returned this retention. */
    boolean isUnfinished(Retention retention) {
        return stepsLeft == 0 || ReadyItems.anyBelow(queue, retention.readyBelow());
    }

    /** Fresh items have been ready since they arrived. It leaves a part with later items, and the list of a queue that becomes fair. */
    private void expireFresh(long below) {
        for (; stepsLeft > 0 && freshBeginBelow(below); stepsLeft--) {
            ColdPart part = queue.fresh().coldHead();
            if (part == null) {
                queue.remove(queue.fresh().firstInHeap().firstItem(), Departure.EXPIRED);
            } else if (part.last() < below) {
                queue.remove(part, Departure.EXPIRED);
            } else {
                return;
            }
        }
    }

    private boolean freshBeginBelow(long number) {
        return queue.kind().usesList()
                && queue.fresh().size() > 0
                && queue.fresh().first() < number;
    }

    /** Returns the number at which the steps ran out; 0 if it has looked at all items that arrived a period ago. */
    private long expireTracked(Retention retention, long periodAgoNanos) {
        TrackedItemsView tracked = queue.tracked();
        long from = retention.sweptBelow();
        Iterator<StoredItem> items = Lookahead.merge(
                StoredItem.BY_NUMBER,
                tracked.from(Standing.UNREADY, from),
                Lookahead.merge(
                        StoredItem.BY_NUMBER,
                        tracked.from(Standing.DELIVERABLE, from),
                        tracked.from(Standing.HELD_BACK, from)));
        for (; items.hasNext(); stepsLeft--) {
            StoredItem item = items.next();
            if (item.number() >= retention.expiredBelow()) {
                break;
            } else if (stepsLeft == 0) {
                return item.number();
            }
            boolean neverReady = item.awaitsDelayOfPush() && tracked.standingOf(item.number()) == Standing.UNREADY;
            if (!neverReady && (item.number() < retention.readyBelow() || item.readyAtNanos() <= periodAgoNanos)) {
                queue.remove(item, Departure.EXPIRED);
            }
        }
        return 0;
    }
}
