package org.ftqueue.statemachine.queue.delivery;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Conversion;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Wants;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** The order of a fair queue. The next item is the first of the group that {@link Turns} chooses. Moves go by number, and use no turn. */
enum ByTurns implements DeliveryOrder {
    ORDER;

    /** So many groups are asked how much they can deliver. Each further one counts with one item. */
    private static final int COUNTED_GROUPS = 8;

    @Override
    public Next peek(QueueView queue) {
        if (queue.isConverting() && turnsOf(queue).next() == null) {
            return atConversion(queue);
        }
        return allAreInHeap(queue) ? Next.ITEM : at(queue, queue.tracked().nextInTurn());
    }

    @Override
    public Next peekOldest(QueueView queue) {
        return (queue.isConverting() && FairSteps.isOverdue(queue))
                ? atConversion(queue)
                : at(queue, queue.tracked().lowestReadyNumber());
    }

    @Override
    public StoredItem oldest(QueueView queue) {
        return queue.tracked().existing(queue.tracked().lowestReadyNumber());
    }

    @Override
    public boolean firstIsFresh(QueueView queue) {
        return false;
    }

    @Override
    public @Nullable Next obstacleOfGroups(QueueView queue) {
        Turns turns = turnsOf(queue);
        if (turns.next() != null) {
            return null;
        } else if (turns.count(Turns.Line.MAX_LEASED) > 0) {
            return Next.GROUP_MAX_LEASED;
        } else if (turns.count(Turns.Line.RATE) > 0) {
            return Next.GROUP_RATE;
        } else if (turns.count(Turns.Line.EXPIRING) > 0) {
            return Next.EXPIRING;
        } else if (queue.isConverting()) {
            return atConversion(queue);
        }
        return turns.count(Turns.Line.STALLED) > 0 ? Next.STALLED : Next.GROUP_PAUSED;
    }

    @Override
    public long deliverable(QueueView queue, long stampNanos) {
        Turns turns = turnsOf(queue);
        long items = turns.count(Turns.Line.TURN);
        Iterator<FairGroup> groups = turns.in(Turns.Line.TURN);
        for (int counted = 0; counted < COUNTED_GROUPS && groups.hasNext(); counted++) {
            FairGroup group = groups.next();
            long allowed = Math.min(turns.freeLeases(group), group.pace().allowed(turns.rateOf(group), stampNanos));
            items += Math.max(1, Math.min(group.readyCount(), allowed)) - 1;
        }
        return items;
    }

    @Override
    public boolean isBehindHead(QueueView queue) {
        return false;
    }

    @Override
    public boolean searchesOnDisk(QueueView queue) {
        return false;
    }

    @Override
    public long firstOnDisk(QueueView queue) {
        long next = queue.tracked().nextInTurn();
        return queue.tracked().inHeap().get(next) == null ? next : StoredItem.NO_NUMBER;
    }

    @Override
    public Iterator<StoredItem> nextIndexed(QueueView queue) {
        return List.of(queue.tracked().existing(firstOnDisk(queue))).iterator();
    }

    @Override
    public @Nullable ColdPart oldestPart(QueueView queue) {
        return queue.partAt(queue.groups().firstOnDisk());
    }

    @Override
    public boolean isMissing(QueueView queue) {
        return TurnsAhead.missingNumber(queue) != StoredItem.NO_NUMBER;
    }

    @Override
    public boolean isStalled(QueueView queue) {
        if (queue.missingChunk() == null) {
            return false;
        }
        return (turnsOf(queue).next() == null && queue.follows(LevelRule.BLOCKED_GROUPS_PASSED))
                ? obstacleOfGroups(queue) == Next.STALLED
                : queue.isMissing(firstOnDisk(queue));
    }

    @Override
    public boolean mustWait(QueueView queue, int count, Wants wants) {
        return mustWaitFor(queue, queue.tracked().nextInTurn(), count, wants);
    }

    @Override
    public Next openOldest(QueueView queue, int count, Wants wants) {
        Next next = ReadyItems.peekOldest(queue);
        if (next == Next.NEEDS_LOAD) {
            mustWaitFor(queue, queue.tracked().lowestReadyNumber(), count, wants);
        }
        return next;
    }

    @Override
    public void close(QueueView queue, int count, Wants wants) {
        if (turnsOf(queue).next() != null) {
            mustWait(queue, count, wants);
        }
    }

    @Override
    public void closeOldest(QueueView queue, int count, Wants wants) {
        openOldest(queue, count, wants);
    }

    private static Turns turnsOf(QueueView queue) {
        return Objects.requireNonNull(queue.turns());
    }

    /** Returns what a request finds that needs the ready item with this number. */
    private static Next at(QueueView queue, long number) {
        if (queue.tracked().inHeap().get(number) != null) {
            return Next.ITEM;
        }
        return queue.isMissing(number) ? Next.STALLED : Next.NEEDS_LOAD;
    }

    private static Next atConversion(QueueView queue) {
        ColdPart part = Conversion.awaitedPart(queue.fresh(), queue.tracked().unconverted());
        return part != null && part.chunk().equals(queue.missingChunk()) ? Next.STALLED : Next.CONVERTING;
    }

    private static boolean allAreInHeap(QueueView queue) {
        return queue.tracked().onDisk().size() == 0 && queue.groups().isEmpty();
    }

    /** As {@link #mustWait}, for the operation that begins with the item of this number. */
    private static boolean mustWaitFor(QueueView queue, long number, int count, Wants wants) {
        if (allAreInHeap(queue)) {
            return false;
        }
        boolean waits = number != StoredItem.NO_NUMBER && at(queue, number) == Next.NEEDS_LOAD;
        wants.noteFirst(queue, waits ? count : 0);
        if (waits) {
            wants.notePlace(queue, number);
        }
        return waits;
    }
}
