package org.ftqueue.statemachine.queue.items;

import java.util.Iterator;
import org.ftqueue.api.ItemId;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Read-only access to the tracked items of a queue that are in one place: in the heap, or on disk. */
public interface ItemSet {
    int size();

    int count(Standing standing);

    @Nullable
    StoredItem get(long number);

    /** Returns the item that came from elsewhere with this id, or null. */
    @Nullable
    StoredItem getMoved(ItemId id);

    /** Returns whether any item came from elsewhere. */
    boolean hasMoved();

    /** Returns null if no item has this number. */
    @Nullable
    Standing standingOf(long number);

    /** Returns the item with the lowest number, or null. */
    @Nullable
    StoredItem first(Standing standing);

    /** Returns the items from this number on, in their order. Later changes do not show. */
    Iterator<StoredItem> from(Standing standing, long number);

    /** Returns since when the oldest ready item has been ready, held back or not; or {@link Deadline#NEVER}. */
    long readySinceNanos();

    /** Returns when the next item is due, or {@link Deadline#NEVER}. */
    long nextNanos(Due due);

    /** Returns the item that is due next, which must exist; of several, that with the lowest number. */
    StoredItem next(Due due);

    /** Returns the items below a number that are due until a time, the earliest first. */
    Iterator<StoredItem> until(Due due, long nanos, long below);

    /** Returns the bytes of heap that they take. */
    long heldBytes();
}
