package org.ftqueue.statemachine.queue.paging;

import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.delivery.TurnsAhead;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Conversion;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.items.Unconverted;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Reads a fair queue ahead, in the predicted order of its turns. */
final class TurnLoads implements ReadAhead {
    /** The oldest items that one load brings for an SQS task. */
    private static final int ITEMS_OF_TASK = 1_024;

    /** A group whose jobs are the fastest gets several turns in a row, which the walk over all groups does not predict. */
    private static final int ITEMS_OF_AWAITED_GROUP = 16;

    private final QueueView queue;
    private final Turns turns;
    private final Loads loads;
    private final GroupLoads ofGroups;
    private final long aheadBytes;

    TurnLoads(QueueView queue, Loads loads, long aheadBytes) {
        this.queue = queue;
        this.turns = Objects.requireNonNull(queue.turns());
        this.loads = loads;
        this.aheadBytes = aheadBytes;
        this.ofGroups = new GroupLoads(queue, loads, aheadBytes);
    }

    @Override
    public void add(Backlog.Want want, Moment now) {
        long oldest = queue.tracked().lowestReadyNumber();
        if (want.count() == Backlog.Want.OF_TASK) {
            addAwaited(oldest, ITEMS_OF_TASK);
            addOldest(oldest, ITEMS_OF_TASK);
            return;
        } else if (!want.isUrgent() && !queue.follows(LevelRule.BLOCKED_GROUPS_PASSED) && ReadyItems.isMissing(queue)) {
            addMissing();
            return;
        } else if (want.isUrgent()) {
            int ofEach = 1 + want.count() / Math.max(1, turns.count(Turns.Line.TURN));
            addAwaited(want.place(), want.place() == oldest ? want.count() : ofEach);
            if (!queue.isMissing(queue.tracked().nextInTurn())) {
                addAwaited(queue.tracked().nextInTurn(), ofEach);
            }
            addWalk(TurnsAhead.ofFirstPriority(turns), want.count(), ofEach);
            if (want.place() == oldest) {
                // The request may be a move.
                addOldest(oldest, want.count());
            }
            StoredItem awaited = queue.tracked().get(want.place());
            if (awaited != null) {
                addWalk(TurnsAhead.of(turns.get(awaited.extras().group())), ITEMS_OF_AWAITED_GROUP, 1);
            }
        }
        Upcoming near = Upcoming.withParts(queue, now, aheadBytes, Upcoming.Reach.NEAR);
        if (want.isUrgent() || near.items().stream().anyMatch(StoredItem::isOnDisk)) {
            Upcoming.of(queue, now, aheadBytes, Upcoming.Reach.LOADED).forEach(loads::addAhead);
        }
        // A load that fails delays the next one, so only a request tries the missing chunk again.
        ofGroups.addAhead(
                near.parts().stream().filter(first -> !queue.isMissing(first)).iterator());
        ColdPart unconverted = FairSteps.awaitedPart(queue);
        // Nothing is read ahead while space is short.
        if (unconverted != null && (aheadBytes > 0 || FairSteps.isOverdue(queue))) {
            loads.addToIndex(queue, unconverted);
        } else if (FairSteps.awaitsBody(queue) && (aheadBytes > 0 || want.isUrgent() || FairSteps.isOverdue(queue))) {
            addUnconvertedBodies();
        }
    }

    /** Adds the bodies that the next step of a conversion reads; one at least. */
    private void addUnconvertedBodies() {
        Unconverted rest = queue.tracked().unconverted();
        Iterator<StoredItem> items = Conversion.trackedFrom(queue.tracked(), rest.first());
        loads.addBody(items.next());
        for (int step = 1; step < FairSteps.MOST_STEPS && hasSpace() && items.hasNext(); step++) {
            StoredItem item = items.next();
            if (rest.has(item.number()) && FairSteps.needsBody(queue, item)) {
                loads.addBody(item);
            }
        }
    }

    @Override
    public void addMissing() {
        long number = TurnsAhead.missingNumber(queue);
        ColdPart head = queue.fresh().coldHead();
        if (head != null && head.first() == number) {
            loads.addToIndex(queue, head);
        } else {
            addAwaited(
                    number == StoredItem.NO_NUMBER
                            ? turns.in(Turns.Line.STALLED).next().first()
                            : number,
                    1);
        }
    }

    /** Adds the item with this number if it is on disk; of a part, so many items. */
    private void addAwaited(long number, int ofPart) {
        StoredItem item = queue.tracked().get(number);
        if (item != null) {
            loads.addBody(item);
        } else {
            ofGroups.addNeeded(number, ofPart);
        }
    }

    private void addWalk(Iterator<Long> numbers, int count, int ofPart) {
        for (int left = count; left > 0 && hasSpace() && numbers.hasNext(); left--) {
            long number = numbers.next();
            StoredItem item = queue.tracked().get(number);
            if (item != null) {
                loads.addAhead(item);
            } else if (!queue.isMissing(number)) {
                ofGroups.addNeeded(number, ofPart);
            }
        }
    }

    /** Adds the indexed ones among so many items from this number on, up to the next part. */
    private void addOldest(long number, int count) {
        Map.Entry<Long, ColdPart> part = queue.groups().parts().ceilingEntry(number);
        long end = part == null ? StoredItem.NO_NUMBER : part.getKey();
        Iterator<StoredItem> items = queue.tracked().from(Standing.HELD_BACK, number);
        for (int left = count; left > 0 && hasSpace() && items.hasNext(); left--) {
            StoredItem item = items.next();
            if (item.number() > end) {
                return;
            }
            loads.addAhead(item);
        }
    }

    /** A reply carries no more. */
    private boolean hasSpace() {
        return loads.bytes() < QueueCommand.MAX_BATCH_BYTES;
    }
}
