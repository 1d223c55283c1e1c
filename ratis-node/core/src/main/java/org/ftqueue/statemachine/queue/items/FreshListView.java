package org.ftqueue.statemachine.queue.items;

import java.io.DataOutputStream;
import java.io.IOException;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** Read-only access to all fresh items of a queue: parts on disk, loaded parts, and the tail, to which pushes add. */
public interface FreshListView {
    FreshItemsView tail();

    /** Returns the parts on disk. */
    TreePMap<Long, ColdPart> cold();

    /** Returns the parts in the heap, without the tail. */
    TreePMap<Long, ? extends FreshItemsView> loaded();

    long size();

    /** Returns the sum of the lengths of the items. */
    long bytes();

    /** Returns how many items are on disk. Passes over the loaded parts. */
    long coldItems();

    /** Returns the sum of their lengths. */
    long coldBytes();

    /** Returns the bytes that its items take in chunks, with their records. */
    long packedBytes();

    /** Returns the bytes of heap that the items take which are not on disk. */
    long movableBytes();

    /** Returns the first part on disk, or null. */
    @Nullable
    ColdPart firstCold();

    /** Returns the first items that are in the heap; there may be parts on disk before them. */
    FreshItemsView firstInHeap();

    /** Returns the first part if it is on disk, otherwise null. */
    @Nullable
    ColdPart coldHead();

    /** Returns the number of the first item, if there is one. */
    long first();

    /** Returns the group of the first item, which must exist; null if it has none, or is on disk among items of other groups. */
    @Nullable
    Label firstGroup();

    /** Returns since when the first item has been here; the largest number if there is none, or nobody knows. */
    long firstSinceNanos();

    /** Returns the key of the first loaded part that ends at or after this number; that of the tail if there is none. */
    long keyFrom(long number);

    /** Returns the loaded part or the tail by its key. */
    FreshItemsView at(long key);

    /** Returns the item with this number if it is in the heap, or null. */
    @Nullable
    StoredItem get(long number);

    /** Returns the item that came from elsewhere with this id if it is in the heap, or null. */
    @Nullable
    StoredItem getMoved(ItemId id);

    /** Writes the tail, and from level 3 on the parts. */
    void writeTo(DataOutputStream out, RecordFormat format) throws IOException;

    /** Returns whether an item in the heap may have come from another queue. */
    boolean hasMoved();
}
