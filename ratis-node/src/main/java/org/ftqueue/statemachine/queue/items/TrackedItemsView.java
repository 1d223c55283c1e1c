package org.ftqueue.statemachine.queue.items;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Read-only access to the items of a queue that have records of their own. An item that is due next may be asked for only if its time
 * is not {@link Deadline#NEVER}.
 */
public interface TrackedItemsView {
    /** Returns how many are ready, also if their groups hold them back. */
    int readyCount();

    /** Returns how many are ready and not held back. */
    int deliverableCount();

    /** Returns how many deliverable items have a lower number. */
    int readyCountBelow(long number);

    int leasedCount();

    int delayedCount();

    int withTtlCount();

    int size();

    /** Sum of the lengths of the items. */
    long bytes();

    Stream<StoredItem> all();

    /** Returns the ready items that their groups hold back, from this number on. */
    Iterator<StoredItem> heldBackFrom(long number);

    /** Returns the other ready items from this number on. */
    Iterator<StoredItem> readyFrom(long number);

    /** Returns the leased and delayed items from this number on. */
    Iterator<StoredItem> unreadyFrom(long number);

    /** The item, or null. */
    @Nullable
    StoredItem get(long number);

    /** Returns an item that is known to be here. */
    default StoredItem existing(long number) {
        return Objects.requireNonNull(get(number));
    }

    /** The item that came from elsewhere with this id, or null. */
    @Nullable
    StoredItem getMoved(ItemId id);

    /** Returns the state of any item of the queue, tracked or not. */
    ItemState stateOf(StoredItem item);

    /** The deliverable one with the lowest number, or null. */
    @Nullable
    StoredItem firstReady();

    /** Returns the lowest number of a ready item here or in the parts of groups, held back or not; or {@link StoredItem#NO_NUMBER}. */
    long lowestReadyNumber();

    /** Returns the groups, to look at. */
    Groups groups();

    /** Returns whether an item, as it is here, is held back and can go to disk with its record. */
    boolean isWaiting(StoredItem item);

    int waitingCount();

    /** Returns the bytes of heap that the waiting items take. */
    long waitingBytes();

    /** Returns since when the first item that is held back has been ready; the largest number if there is none. */
    long heldBackSinceNanos();

    /** Returns the sum of the lengths of the bodies that could go to disk alone: not those of waiting items. */
    long movableBytes();

    int coldCount();

    long coldBytes();

    /** Returns the lowest number of a ready item whose body is on disk, or {@link StoredItem#NO_NUMBER}. */
    long firstColdReadyNumber();

    /** Returns those items in their order, from this number on. */
    Iterator<StoredItem> coldReadyFrom(long number);

    /** Passes the number and the body of each item whose body is on disk. */
    void forEachCold(BiConsumer<Long, ColdBody> action);

    /** The one that replicated time makes ready next. */
    StoredItem nextReady();

    long nextReadyNanos();

    /** The one that the time of day makes ready next. */
    StoredItem nextByTimeOfDay();

    long nextTimeOfDayNanos();

    StoredItem nextExpiring();

    long nextExpiryNanos();

    void writeTo(DataOutputStream out, RecordFormat format) throws IOException;

    /** Returns whether an item in the heap may have come from another queue. */
    boolean hasMoved();
}
