package org.ftqueue.statemachine.queue.delivery;

import java.util.Iterator;
import java.util.List;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.NextItemSearch;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Wants;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Moves through the ready items of a queue for one operation, and asks the leader for those that are on disk. An operation calls
 * {@link #open} before it changes anything, {@link #advance} after each item that it removes or leases, and {@link #close} at its end.
 * The position is in the queue, so one object serves all operations without an allocation. For the thread that applies entries.
 */
public final class DeliveryCursor {
    private final Wants wants;
    private final GroupSearch search;

    public DeliveryCursor(QueueTable queues) {
        this.wants = queues.wants();
        this.search = new GroupSearch(queues, queue -> mustWait(queue, 1));
    }

    /** Returns the part that {@code Bookkeeping} runs after each change. */
    public NextItemSearch search() {
        return search;
    }

    /** Returns {@link Next#ITEM} if an operation on up to so many items can begin. Ignores a pause and the limits on the pace. */
    public Next open(QueueView queue, int count) {
        Next next = ReadyItems.peek(queue);
        return next.isKnown() && mustWait(queue, count) ? Next.NEEDS_LOAD : next;
    }

    /** Returns whether an operation on so many items must wait for a load, and asks for it. */
    boolean mustWait(QueueView queue, int count) {
        return DeliveryOrder.of(queue).mustWait(queue, count, wants);
    }

    /** Finds the item after one that was removed or leased. */
    public void advance(Queue queue) {
        search.advance(queue);
    }

    /**
     * Ends an operation that has asked for {@code count} items. Among groups it ends at the first one on disk, and does not wait. A whole
     * batch is loaded then, or a consumer that asks for more than is loaded ahead would get only that each time. The list is left
     * out: it is loaded by chunks, and all its items may be held back.
     */
    public void close(QueueView queue, int count, int got) {
        if (got < count) {
            DeliveryOrder.of(queue).close(queue, count, wants);
        }
    }

    // ---- takes

    /** Returns the next item of a take that has {@code got} of its {@code count} items; null if the take ends here, which closes it. */
    public @Nullable StoredItem nextToLease(QueueView queue, long stampNanos, int count, int got) {
        Next next = ReadyItems.next(queue, stampNanos);
        if (next == Next.NEEDS_LOAD) {
            close(queue, count, got);
        }
        return next == Next.ITEM ? ReadyItems.first(queue) : null;
    }

    /** Must be called for each item that stays leased, so that the next one of its group is loaded meanwhile. */
    public void leased(QueueView queue, StoredItem item) {
        Label group = item.extras().group();
        if (group != null
                && queue.groups().groupsWithParts() > 0
                && queue.groups().get(group).continuesOnDisk()) {
            wants.noteFirst(queue, 0);
        }
    }

    /** Returns the item of a lease that has not expired, to send it again; null if there is none, or its chunk is missing. */
    public @Nullable StoredItem stillLeased(QueueView queue, Lease lease) {
        StoredItem item = queue.itemOf(lease);
        return item == null
                        || item.deliveries() != lease.delivery()
                        || queue.tracked().stateOf(item) != ItemState.LEASED
                        || (item.body() instanceof ColdBody cold && cold.chunk().equals(queue.missingChunk()))
                ? null
                : item;
    }

    /** As {@link #open}, for items of {@link #stillLeased}. */
    public Next reopen(QueueView queue, List<StoredItem> items) {
        return wants.needBodies(queue, items) ? Next.NEEDS_LOAD : Next.ITEM;
    }

    // ---- pops

    /** Delivers the next item without a lease, after {@link Next#ITEM}, and returns its body. */
    public Body pop(Queue queue, long stampNanos) {
        return ReadyItems.firstIsFresh(queue)
                ? queue.popFresh(stampNanos)
                : queue.pop(ReadyItems.first(queue), stampNanos);
    }

    /** Returns whether so many pops in a row would get only ints, as far as the heap and the search of one command can tell. */
    public boolean nextAreInts(Queue queue, long count, long stampNanos) {
        if (count == 1) {
            return ReadyItems.firstContent(queue).isInt();
        }
        Queue copy = queue.scratchCopy();
        copy.endSearch();
        int steps = 0;
        for (long i = 0; i < count && ReadyItems.peek(copy) == Next.ITEM && !ReadyItems.groupsAreAtLimits(copy); i++) {
            if (!pop(copy, stampNanos).isInt()) {
                return false;
            }
            while (steps++ < GroupSearch.MOST_STEPS && ReadyItems.isBehindHead(copy)) {
                copy.setHeadAside();
            }
        }
        return true;
    }

    // ---- moves

    /** As {@link #open}, in the order of {@link ReadyItems#peekOldest}. */
    public Next openOldest(QueueView queue, int count) {
        return DeliveryOrder.of(queue).openOldest(queue, count, wants);
    }

    /** As {@link #close}, after {@link #openOldest}. */
    public void closeOldest(QueueView queue, int count, int got) {
        if (got < count) {
            DeliveryOrder.of(queue).closeOldest(queue, count, wants);
        }
    }

    // ---- tasks, which go on in later entries

    /** Returns the next item if its number is lower and it is in the heap; otherwise null. Asks for it if it is on disk. */
    public @Nullable StoredItem nextBelow(QueueView queue, long number) {
        Next next = ReadyItems.anyBelow(queue, number) ? ReadyItems.peekOldest(queue) : Next.EMPTY;
        if (next == Next.NEEDS_LOAD) {
            wants.noteFirst(queue, Backlog.Want.OF_TASK);
        }
        StoredItem item = next == Next.ITEM ? ReadyItems.oldest(queue) : null;
        return item != null && item.number() < number ? item : null;
    }

    /** Removes items with a lower number as expired, ready or not, in at most so many steps. Returns the steps that are left. */
    public int expireBelow(Queue queue, long number, int steps) {
        return expireReadyBelow(queue, number, expireTracked(queue, Standing.UNREADY, number, steps));
    }

    /** As {@link #expireBelow}, for the ready items. */
    public int expireReadyBelow(Queue queue, long number, int steps) {
        int left = steps;
        if (queue.follows(LevelRule.SQS_RETENTION_WITHOUT_LOADS)) {
            // A full heap or disk may allow no load.
            left = expireTracked(queue, Standing.HELD_BACK, number, left);
            left = expireTracked(queue, Standing.DELIVERABLE, number, left);
        }
        for (; left > 0; left--) {
            // Whole parts on disk are deleted unread.
            ColdPart part = DeliveryOrder.of(queue).oldestPart(queue);
            if (part == null || part.last() >= number) {
                break;
            }
            queue.remove(part, Departure.EXPIRED);
        }
        for (; left > 0; left--) {
            StoredItem item = nextBelow(queue, number);
            if (item == null) {
                break;
            }
            queue.remove(item, Departure.EXPIRED);
            advance(queue);
        }
        return left;
    }

    private static int expireTracked(Queue queue, Standing standing, long below, int steps) {
        int left = steps;
        for (Iterator<StoredItem> items = queue.tracked().from(standing, 0); items.hasNext() && left > 0; left--) {
            StoredItem item = items.next();
            if (item.number() >= below) {
                break;
            }
            queue.remove(item, Departure.EXPIRED);
        }
        return left;
    }
}
