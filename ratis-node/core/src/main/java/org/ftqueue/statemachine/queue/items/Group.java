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
 * @param hold    its first place that a dead letter keeps; null if there is none
 */
public record Group(
        Label name,
        PackedRows tracked,
        TreePSet<Long> parts,
        int leased,
        @Nullable Hold hold) {
    private static final TreePSet<Long> NO_NUMBERS = TreePSet.empty();

    /** Returns a group without items. */
    static Group named(Label name) {
        return new Group(name, PackedRows.empty(), NO_NUMBERS, 0, null);
    }

    /** Returns the bytes of heap that the name of a group takes; 0 for null. */
    public static long heldBytes(@Nullable Label name) {
        return name == null ? 0 : HeapSize.WRAPPER + HeapSize.bytes(name.utf8().length);
    }

    /** Returns the lowest number of an item or a hold; {@link StoredItem#NO_NUMBER} if it has neither. */
    long first() {
        return Math.min(Math.min(tracked.first, firstOnDisk()), firstHeld());
    }

    /** Returns the lowest number that a dead letter keeps, or {@link StoredItem#NO_NUMBER}. */
    public long firstHeld() {
        return hold == null ? StoredItem.NO_NUMBER : hold.place();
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
        return new Group(name, tracked.plus(Row.of(number)), parts, leased + leases, hold);
    }

    Group minus(long number, int leases) {
        return new Group(name, tracked.minus(number), parts, leased - leases, hold);
    }

    Group withParts(TreePSet<Long> firstNumbers) {
        return new Group(name, tracked, firstNumbers.isEmpty() ? NO_NUMBERS : firstNumbers, leased, hold);
    }

    Group withHold(@Nullable Hold first) {
        return new Group(name, tracked, parts, leased, first);
    }
}
