package org.ftqueue.statemachine.queue.items;

import java.util.List;
import java.util.function.LongUnaryOperator;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the groups of {@link TrackedItems} in step with the items, for one {@link QueueKind}. It belongs to the items that its methods
 * get, and changes them with {@code put} and {@code drop}. Each item is passed as it is there. Each change costs O(log n).
 */
sealed interface Grouping permits OrderedGrouping, FairGrouping {

    QueueKind kind();

    /** Returns null unless the queue is fair. */
    @Nullable
    Turns turns();

    /** Returns the grouping for a copy of the items. */
    Grouping copy();

    /** Returns the grouping for no items, with the same limits. */
    Grouping cleared();

    /** Adds an item. If it is ready, its group decides whether it is held back. */
    void add(TrackedItems items, StoredItem item, Standing standing);

    void remove(TrackedItems items, StoredItem item);

    /** Gives an item another record and standing. Its group keeps its turn. */
    void replace(TrackedItems items, StoredItem item, StoredItem after, Standing standing);

    /** Delivers a ready item, which ends the turn of its group. With a null {@code leased}, the item is removed. */
    void deliver(TrackedItems items, StoredItem item, @Nullable StoredItem leased, long stampNanos);

    /** Gives an item another body, in the heap or on disk. It keeps its standing. */
    void relocate(TrackedItems items, StoredItem item, StoredItem same);

    /** Counts a part that was just added to {@link Groups#parts}, for the sign 1, or removed, for -1. */
    void countPart(TrackedItems items, ColdPart part, int sign);

    /** Replaces one of {@link Groups#parts} by the same items in other forms. Its group keeps its turn. */
    void replacePart(TrackedItems items, ColdPart part, List<StoredItem> loaded, List<ColdPart> rest);

    /** Follows a change of {@link TrackedItems#orderedLeases}. */
    void orderedLeasesChanged(TrackedItems items, @Nullable Label name);

    /** See {@link TrackedItems#numbersOf}. */
    LongUnaryOperator numbersOf(TrackedItems items, Label group);

    /** Returns whether its items count towards the limit of searches while they are held back. */
    boolean limitsSearches();

    /** See {@link TrackedItemsView#firstReady}. */
    @Nullable
    StoredItem firstReady(TrackedItems items);

    /** See {@link TrackedItemsView#firstColdReadyNumber}. */
    long firstColdReadyNumber(TrackedItems items);

    /** See {@link TrackedItemsView#groupDueNanos}. */
    long dueNanos();

    /** Returns the bytes of heap that it takes beside the {@link Groups}. */
    long heldBytes();

    /** Returns the bytes of heap that time alone can add to groups, if so many items become dead letters, and so many of them are on disk. */
    long reservedBytes(TrackedItems items, long deadLetters, int onDisk);
}
