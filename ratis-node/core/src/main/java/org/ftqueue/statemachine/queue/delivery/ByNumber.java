package org.ftqueue.statemachine.queue.delivery;

import java.util.Iterator;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Wants;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * The order of a queue that is not fair. The next item has the lowest number of three: the first deliverable tracked item, the first
 * item of a group that begins on disk, and the head of the list of fresh items.
 */
enum ByNumber implements DeliveryOrder {
    ORDER;

    @Override
    public Next peek(QueueView queue) {
        if (isBehindHead(queue) || searchesOnDisk(queue)) {
            return ReadyItems.isStopped(queue) ? Next.SEARCH_STOPPED : Next.SEARCHING;
        } else if (!queue.groups().isEmpty()
                && queue.fresh().size() == 0
                && firstOutsideList(queue) == StoredItem.NO_NUMBER) {
            return Next.HELD_BACK;
        } else if (firstIsInHeap(queue)) {
            return Next.ITEM;
        }
        return isMissing(queue) ? Next.STALLED : Next.NEEDS_LOAD;
    }

    @Override
    public Next peekOldest(QueueView queue) {
        return peek(queue);
    }

    @Override
    public StoredItem oldest(QueueView queue) {
        return ReadyItems.first(queue);
    }

    @Override
    public boolean firstIsFresh(QueueView queue) {
        StoredItem tracked = queue.tracked().firstReady();
        return tracked == null || ReadyItems.listBeginsBelow(queue, tracked.number());
    }

    @Override
    public @Nullable Next obstacleOfGroups(QueueView queue) {
        return null;
    }

    @Override
    public long deliverable(QueueView queue, long stampNanos) {
        return queue.groups().isEmpty()
                ? queue.readyCount()
                : queue.tracked().count(Standing.DELIVERABLE)
                        + queue.groups().firstParts().size()
                        + Math.min(1, queue.fresh().size());
    }

    @Override
    public boolean isBehindHead(QueueView queue) {
        return searchIsAtList(queue)
                && queue.groups()
                        .holdBack(queue.fresh().firstGroup(), queue.fresh().first());
    }

    @Override
    public boolean searchesOnDisk(QueueView queue) {
        return queue.setAsideBytes() >= ReadyItems.LONG_SEARCH_BYTES
                && searchIsAtList(queue)
                && queue.fresh().coldHead() != null;
    }

    @Override
    public long firstOnDisk(QueueView queue) {
        ColdPart part = queue.fresh().firstCold();
        return Math.min(
                Math.min(
                        part == null ? StoredItem.NO_NUMBER : part.first(),
                        queue.groups().firstOnDisk()),
                queue.tracked().firstColdReadyNumber());
    }

    @Override
    public Iterator<StoredItem> nextIndexed(QueueView queue) {
        return queue.tracked().onDisk().from(Standing.DELIVERABLE, 0);
    }

    @Override
    public @Nullable ColdPart oldestPart(QueueView queue) {
        return queue.partAt(firstOnDisk(queue));
    }

    @Override
    public boolean isMissing(QueueView queue) {
        return queue.missingChunk() != null && queue.isMissing(firstOnDisk(queue));
    }

    @Override
    public boolean isStalled(QueueView queue) {
        return isMissing(queue) && !firstIsInHeap(queue);
    }

    @Override
    public boolean mustWait(QueueView queue, int count, Wants wants) {
        if (!queue.hasReadyOnDisk()) {
            if (queue.tracked().onDisk().size() > 0) {
                wants.noteFirst(queue, 0);
            }
            return false;
        }
        // Among groups, nobody can tell how far the disk must be read for a number of items.
        boolean lacks = queue.groups().isEmpty() ? ItemsAhead.lacking(queue, count) > 0 : !firstIsInHeap(queue);
        boolean waits = lacks && !isMissing(queue);
        wants.noteFirst(queue, waits ? count : 0);
        if (waits && (!queue.groups().isEmpty() || queue.missingChunk() != null)) {
            wants.notePlace(queue, firstOnDisk(queue));
        }
        return waits;
    }

    @Override
    public Next openOldest(QueueView queue, int count, Wants wants) {
        Next next = ReadyItems.peek(queue);
        return next.isKnown() && mustWait(queue, count, wants) ? Next.NEEDS_LOAD : next;
    }

    @Override
    public void close(QueueView queue, int count, Wants wants) {
        if (!queue.groups().isEmpty()
                && !firstIsFresh(queue)
                && !firstIsInHeap(queue)
                && ReadyItems.peek(queue).isKnown()) {
            mustWait(queue, count, wants);
        }
    }

    @Override
    public void closeOldest(QueueView queue, int count, Wants wants) {
        close(queue, count, wants);
    }

    private static long firstOutsideList(QueueView queue) {
        StoredItem tracked = queue.tracked().firstReady();
        return Math.min(
                tracked == null ? StoredItem.NO_NUMBER : tracked.number(),
                queue.groups().firstOnDisk());
    }

    private static boolean searchIsAtList(QueueView queue) {
        return !queue.groups().isEmpty() && ReadyItems.listBeginsBelow(queue, firstOutsideList(queue));
    }

    private boolean firstIsInHeap(QueueView queue) {
        if (!queue.hasReadyOnDisk()) {
            return true;
        }
        long onDisk = firstOnDisk(queue);
        return firstIsFresh(queue)
                ? ReadyItems.listBeginsBelow(queue, onDisk)
                : ReadyItems.firstTracked(queue).number() < onDisk;
    }
}
