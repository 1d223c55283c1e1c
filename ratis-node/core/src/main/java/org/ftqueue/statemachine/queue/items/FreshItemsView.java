package org.ftqueue.statemachine.queue.items;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Iterator;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Read-only access to neighbouring fresh items in the heap: ready, never delivered, and without records of their own. */
public interface FreshItemsView {
    long size();

    /** Sum of the lengths of the items, with their attributes. */
    long bytes();

    /** Returns the bytes of heap that the extras of the items take. */
    long extrasBytes();

    long heldBytes();

    /** Number of the first item, if there is one. */
    long first();

    /** Returns the first item; its body is valid until the command ends. */
    StoredItem firstItem();

    /** Returns when the first item came. */
    PushTimes.Time firstTime();

    /** Returns the body of the first item without its attributes, and makes no record. */
    Body firstContent();

    /** Returns the group of the first item, or null. */
    @Nullable
    Label firstGroup();

    /** Since when the first item has been here; the largest number if there is none, or nobody knows. */
    long firstSinceNanos();

    /** Returns how many items in a row have the extras of the first; 0 if it has none. */
    long firstRunItems();

    /** Returns the items from this number on. Any thread may call it on a copy that is no longer changed. */
    Iterator<StoredItem> from(long number);

    /** Writes the bodies alone, also those of tombstones. */
    void writeBodiesTo(DataOutputStream out) throws IOException;

    /** Returns whether an item in the heap may have come from another queue. */
    boolean hasMoved();
}
