package org.ftqueue.statemachine.queue.items;

import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * One group of a fair queue. All but its ticket, its pace and its blockage follows from its items. Immutable.
 *
 * @param name      null for the items without a group
 * @param ready     the numbers of its ready {@link TrackedItems}
 * @param firstPart the lowest number in its {@linkplain Groups#parts parts on disk}, or {@link StoredItem#NO_NUMBER}
 * @param unreadyNumbers those of its leased and delayed items
 * @param unconvertedLeases the leases on its {@link Unconverted} items, which no other component counts; 0 while it has no other item
 * @param bytes     sum of the lengths of its items
 * @param ticket    orders the beginnings of the waits of all groups. A wait begins with a delivery, or with the first ready item
 */
public record FairGroup(
        @Nullable Label name,
        PackedRows ready,
        long firstPart,
        long partItems,
        PackedRows unreadyNumbers,
        int leased,
        int unconvertedLeases,
        long bytes,
        long ticket,
        Pace pace,
        Blockage blockage) {
    /** Why the first ready item cannot be delivered. It ends with any change of that item. */
    public enum Blockage {
        NONE,
        /** It has expired, and waits to be removed. */
        EXPIRED,
        /** It is in a chunk of which the leader has found no good copy. */
        MISSING
    }

    /** The record and its place by name. */
    private static final long OBJECT_BYTES = 72 + HeapSize.TREE_NODE;

    private static final long PACE_BYTES = 32;

    /** What {@link #ready} takes with its first number. */
    private static final long FIRST_NUMBER_BYTES = 104;

    /** About what it takes for each further number, with its share of the nodes. */
    private static final long NUMBER_BYTES = 8;

    /** Returns a group without items. */
    static FairGroup named(@Nullable Label name) {
        return new FairGroup(
                name,
                PackedRows.empty(),
                StoredItem.NO_NUMBER,
                0,
                PackedRows.empty(),
                0,
                0,
                0,
                0,
                Pace.FREE,
                Blockage.NONE);
    }

    public long readyCount() {
        return ready.size + partItems;
    }

    /** Returns how many items are leased or delayed. */
    public int unready() {
        return unreadyNumbers.size;
    }

    /** Returns the leases that count for its limit and its turn. */
    int allLeases() {
        return leased + unconvertedLeases;
    }

    public long itemCount() {
        return readyCount() + unready();
    }

    /** Returns the lowest number of a ready item, or {@link StoredItem#NO_NUMBER}. */
    public long first() {
        return Math.min(ready.first, firstPart);
    }

    /** Returns the lowest number of a ready tracked item above this one, or {@link StoredItem#NO_NUMBER}. */
    public long trackedAfter(long number) {
        return ready.ceiling(number + 1);
    }

    /** Returns whether it has used up its rate, and waits for its timer. */
    public boolean isPaced() {
        return pace.wakeAtNanos() != Deadline.NEVER;
    }

    /** Returns whether nothing would be lost if it were forgotten. */
    boolean isBlank() {
        return itemCount() == 0 && pace.equals(Pace.FREE);
    }

    /** Returns it with one more item for the sign 1, and without that item for -1. */
    FairGroup with(StoredItem item, Standing standing, int sign) {
        long sum = bytes + (long) sign * item.body().length();
        if (standing == Standing.UNREADY) {
            int leases = item.leaseHolds() ? sign : 0;
            return new FairGroup(
                    name,
                    ready,
                    firstPart,
                    partItems,
                    changed(unreadyNumbers, item, sign),
                    leased + leases,
                    unconvertedLeases,
                    sum,
                    ticket,
                    pace,
                    blockage);
        }
        PackedRows numbers = changed(ready, item, sign);
        Blockage after = blockageAfter(item.number());
        return new FairGroup(
                name,
                numbers,
                firstPart,
                partItems,
                unreadyNumbers,
                leased,
                unconvertedLeases,
                sum,
                ticket,
                pace,
                after);
    }

    /** The same for a part on disk; {@code first} is the new {@link #firstPart}. */
    FairGroup with(ColdPart part, long first, int sign) {
        long items = partItems + (long) sign * part.size();
        long sum = bytes + (long) sign * part.bytes();
        return new FairGroup(
                name,
                ready,
                first,
                items,
                unreadyNumbers,
                leased,
                unconvertedLeases,
                sum,
                ticket,
                pace,
                blockageAfter(part.first()));
    }

    FairGroup with(Blockage next) {
        return new FairGroup(
                name,
                ready,
                firstPart,
                partItems,
                unreadyNumbers,
                leased,
                unconvertedLeases,
                bytes,
                ticket,
                pace,
                next);
    }

    FairGroup withUnconvertedLeases(int count) {
        return count == unconvertedLeases
                ? this
                : new FairGroup(
                        name,
                        ready,
                        firstPart,
                        partItems,
                        unreadyNumbers,
                        leased,
                        count,
                        bytes,
                        ticket,
                        pace,
                        blockage);
    }

    private Blockage blockageAfter(long changedNumber) {
        return changedNumber > first() ? blockage : Blockage.NONE;
    }

    private static PackedRows changed(PackedRows numbers, StoredItem item, int sign) {
        return sign > 0 ? numbers.plus(Row.of(item.number())) : numbers.minus(item.number());
    }

    FairGroup withTurn(long nextTicket, Pace nextPace) {
        return new FairGroup(
                name,
                ready,
                firstPart,
                partItems,
                unreadyNumbers,
                leased,
                unconvertedLeases,
                bytes,
                nextTicket,
                nextPace,
                blockage);
    }

    /** Returns the bytes of heap that it takes, without its place in a line of {@link Turns}. */
    long heldBytes() {
        return OBJECT_BYTES
                + Group.heldBytes(name)
                + ready.heldBytes()
                + unreadyNumbers.heldBytes()
                + (pace.equals(Pace.FREE) ? 0 : PACE_BYTES);
    }

    /** Returns whether it can still be here when one of its items has left. */
    boolean outlastsAnItem() {
        return itemCount() > 1 || (itemCount() == 1 && !pace.equals(Pace.FREE));
    }

    /** Returns the bytes of heap that a group of this name takes with one item in any queue, without a place in a line. */
    long leastBytes() {
        return OBJECT_BYTES + Group.heldBytes(name) + FIRST_NUMBER_BYTES;
    }

    /** Returns the bytes of heap that it gains when all its items have become ready. */
    long reservedBytes() {
        return unready() * NUMBER_BYTES + (unready() > 0 && ready.size == 0 ? FIRST_NUMBER_BYTES : 0);
    }
}
