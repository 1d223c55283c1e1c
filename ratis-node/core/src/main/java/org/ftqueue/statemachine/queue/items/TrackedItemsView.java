package org.ftqueue.statemachine.queue.items;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.Objects;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Read-only access to the items of a queue that have a state of their own, wherever they are. */
public interface TrackedItemsView {
    ItemSet inHeap();

    ItemIndex onDisk();

    /** Returns the groups, to look at. */
    Groups groups();

    HeldGroups heldGroups();

    /** Returns the bytes of heap that the holds would take, if all leased and retried items of an ordered queue became dead letters. */
    long bytesOfFurtherHolds();

    QueueKind kind();

    Unconverted unconverted();

    /** Returns null unless the queue is fair. All its converted items are tracked or in {@link Groups#parts} then. */
    @Nullable
    Turns turns();

    /**
     * Returns the number of the next item of a fair queue: the first of the group whose turn it is, or the oldest ready one while limits
     * hold all groups. {@link StoredItem#NO_NUMBER} if none is ready.
     */
    default long nextInTurn() {
        FairGroup group = Objects.requireNonNull(turns()).next();
        return group == null ? lowestReadyNumber() : group.first();
    }

    // ---- how many

    default int size() {
        return inHeap().size() + onDisk().size();
    }

    default int count(Standing standing) {
        return inHeap().count(standing) + onDisk().count(standing);
    }

    /** Returns how many are ready, also if their groups hold them back. */
    default int readyCount() {
        return count(Standing.DELIVERABLE) + count(Standing.HELD_BACK);
    }

    int leasedCount();

    default int delayedCount() {
        return count(Standing.UNREADY) - leasedCount();
    }

    int withTtlCount();

    /** Returns whether an item, as it is here, is held back in the heap and could go into a part of its group. */
    boolean isWaiting(StoredItem item);

    int waitingCount();

    /** Sum of the lengths of the items. */
    long bytes();

    /**
     * Returns the bytes of heap that could go to disk.
     *
     * @param indexes whether the level is 4 or more; below it, only long bodies and waiting items can go
     */
    long movableBytes(boolean indexes);

    /**
     * Returns the bytes of heap that time alone can add to the items.
     *
     * @param indexes whether the level is 4 or more. Below it, an item on disk counts with a whole record, which it has in snapshots
     *                and on nodes of FTQueue 0.3.0
     */
    long reservedBytes(boolean indexes);

    // ---- single items

    /** The item, or null. */
    default @Nullable StoredItem get(long number) {
        StoredItem item = inHeap().get(number);
        return item == null ? onDisk().get(number) : item;
    }

    /** Returns an item that is known to be here. */
    default StoredItem existing(long number) {
        return Objects.requireNonNull(get(number));
    }

    /** The item that came from elsewhere with this id, or null. */
    default @Nullable StoredItem getMoved(ItemId id) {
        StoredItem item = inHeap().getMoved(id);
        return item == null ? onDisk().getMoved(id) : item;
    }

    /** Returns whether any item came from another queue. */
    default boolean hasMoved() {
        return inHeap().hasMoved() || onDisk().hasMoved();
    }

    /** Returns null if no tracked item has this number. */
    default @Nullable Standing standingOf(long number) {
        Standing standing = inHeap().standingOf(number);
        return standing == null ? onDisk().standingOf(number) : standing;
    }

    /** Returns the state of any item of the queue, tracked or not. */
    default ItemState stateOf(StoredItem item) {
        if (standingOf(item.number()) != Standing.UNREADY) {
            return ItemState.READY;
        }
        return item.leaseHolds() ? ItemState.LEASED : ItemState.DELAYED;
    }

    // ---- by number

    /** Returns the items from this number on. Later changes do not show. */
    default Iterator<StoredItem> from(Standing standing, long number) {
        Iterator<StoredItem> items = inHeap().from(standing, number);
        return onDisk().count(standing) == 0
                ? items
                : Lookahead.merge(StoredItem.BY_NUMBER, items, onDisk().from(standing, number));
    }

    /** Returns the item with the lowest number, or null. */
    default @Nullable StoredItem first(Standing standing) {
        StoredItem one = inHeap().first(standing);
        StoredItem other = onDisk().first(standing);
        return numberOf(other) < numberOf(one) ? other : one;
    }

    private static long numberOf(@Nullable StoredItem item) {
        return item == null ? StoredItem.NO_NUMBER : item.number();
    }

    /** The deliverable one with the lowest number, or null. In a fair queue, {@link #nextInTurn} if that is tracked. */
    @Nullable
    StoredItem firstReady();

    /** Returns the lowest number of a deliverable item on disk, or {@link StoredItem#NO_NUMBER}. */
    long firstColdReadyNumber();

    /** Returns whether so many deliverable items have a lower number. */
    default boolean hasDeliverableBelow(long number, int count) {
        Iterator<StoredItem> items = from(Standing.DELIVERABLE, 0);
        int found = 0;
        while (found < count && items.hasNext() && items.next().number() < number) {
            found++;
        }
        return found == count;
    }

    /** Returns the lowest number of a ready item here or in the parts of groups, held back or not; or {@link StoredItem#NO_NUMBER}. */
    default long lowestReadyNumber() {
        return Math.min(
                Math.min(numberOf(first(Standing.DELIVERABLE)), numberOf(first(Standing.HELD_BACK))),
                groups().parts().isEmpty()
                        ? StoredItem.NO_NUMBER
                        : groups().parts().firstKey());
    }

    /** Returns since when the oldest ready item has been ready, here or at the head of the parts of groups; or {@link Deadline#NEVER}. */
    default long readySinceNanos() {
        return Math.min(
                Math.min(inHeap().readySinceNanos(), onDisk().readySinceNanos()),
                groups().parts().isEmpty()
                        ? Long.MAX_VALUE
                        : groups().parts().firstEntry().getValue().sinceNanos());
    }

    // ---- by time

    /** Returns the replicated time at which the pace of a group changes next, or {@link Deadline#NEVER}. */
    long groupDueNanos();

    /** Returns when the next item is due, or {@link Deadline#NEVER}. */
    default long nextNanos(Due due) {
        return Math.min(inHeap().nextNanos(due), onDisk().nextNanos(due));
    }

    /** Returns the item that is due next, which must exist; of several, that with the lowest number. */
    default StoredItem next(Due due) {
        int order = Long.compare(inHeap().nextNanos(due), onDisk().nextNanos(due));
        if (order != 0) {
            return order < 0 ? inHeap().next(due) : onDisk().next(due);
        }
        StoredItem one = inHeap().next(due);
        StoredItem other = onDisk().next(due);
        return one.number() < other.number() ? one : other;
    }

    /** Writes the records. From level 4 on, those of the items on disk are left to {@link IndexFormat}. */
    void writeTo(DataOutputStream out, RecordFormat format) throws IOException;
}
