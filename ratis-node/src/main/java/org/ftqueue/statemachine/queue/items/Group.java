package org.ftqueue.statemachine.queue.items;

import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/**
 * Those items of one group that are not in the queue's {@link FreshList}. A delivery begins with the first item of a group, and only
 * while none is leased. Immutable.
 *
 * @param tracked the numbers of those that are {@link TrackedItems}
 * @param parts   the first numbers of its parts on disk
 * @param leased  how many are leased; more than one only after an SQS receive
 */
public record Group(Label name, PackedRows tracked, TreePSet<Long> parts, int leased) {
    private static final TreePSet<Long> NO_NUMBERS = TreePSet.empty();

    /** Returns a group without items. */
    static Group named(Label name) {
        return new Group(name, PackedRows.empty(), NO_NUMBERS, 0);
    }

    /** Returns the bytes of heap that the name of a group takes; 0 for null. */
    public static long heldBytes(@Nullable Label name) {
        return name == null ? 0 : HeapSize.WRAPPER + HeapSize.bytes(name.utf8().length);
    }

    /** Returns the lowest number; {@link StoredItem#NO_NUMBER} if it has no item. */
    long first() {
        return Math.min(tracked.first, firstOnDisk());
    }

    /** Returns the lowest number of a tracked item above this one, or {@link StoredItem#NO_NUMBER}. */
    public long trackedAfter(long number) {
        return tracked.ceiling(number + 1);
    }

    /** Returns the lowest number in a part on disk, or {@link StoredItem#NO_NUMBER}. */
    public long firstOnDisk() {
        return parts.isEmpty() ? StoredItem.NO_NUMBER : parts.first();
    }

    /** Returns whether its first item is in a part on disk. */
    public boolean beginsOnDisk() {
        return !parts.isEmpty() && parts.first() == first();
    }

    /** Returns whether its first item is tracked, and the next one is in a part on disk. */
    public boolean continuesOnDisk() {
        return !parts.isEmpty() && !beginsOnDisk() && trackedAfter(first()) > parts.first();
    }

    Group plus(long number, int leases) {
        return new Group(name, tracked.plus(Row.of(number)), parts, leased + leases);
    }

    Group minus(long number, int leases) {
        return new Group(name, tracked.minus(number), parts, leased - leases);
    }

    Group withParts(TreePSet<Long> firstNumbers) {
        return new Group(name, tracked, firstNumbers.isEmpty() ? NO_NUMBERS : firstNumbers, leased);
    }
}
