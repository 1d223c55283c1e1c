package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;

/**
 * The items of one queue that have a state of their own. One with a {@link ColdBody} is in the {@link ItemIndex}, and any other is in
 * the heap. Each change costs O(log n); a copy costs nothing.
 *
 * <p>Its {@link Grouping} decides what a change means for the group of the item.
 */
public final class TrackedItems implements TrackedItemsView {
    // What the end of a lease or of a time to live adds to an item: a failure, and as a dead letter an id.
    private static final int GROWTH_OF_RECORD = 168;
    private static final int GROWTH_OF_INDEX_ENTRY = 16;

    /** What an index entry can grow by when its time becomes one of another kind, far from those of its neighbours. */
    private static final int GROWTH_OF_TIME = 9;

    private final HeapItems inHeap;
    private ItemIndex onDisk = ItemIndex.NONE;

    /** Is copied before each change, so that a queue without groups has no object of its own. */
    private Groups groups = Groups.NONE;

    private HeldGroups heldGroups = HeldGroups.NONE;
    private Grouping grouping = OrderedGrouping.INSTANCE;
    private Unconverted unconverted = Unconverted.NONE;

    /** Sum of the lengths of the bodies that could go to disk alone at level 3. */
    private long movableBodyBytes;

    private int waitingCount;
    private long waitingBytes;
    private int leased;
    /** The {@link #orderedLeases} of the items without a group. */
    private int ungroupedLeases;

    /** How many have a group, and are leased or delayed after a delivery. Time alone can make each a dead letter. */
    private int groupedAttempts;

    /** How many have a time to live, ready or not. */
    private int withTtl;

    /** How many of {@link #leased} and {@link #withTtl} are on disk. */
    private int growingOnDisk;

    /** How many on disk get a time of another kind when their delay ends. */
    private int changingTime;

    private long bytes;

    public TrackedItems() {
        this(new HeapItems());
    }

    private TrackedItems(HeapItems inHeap) {
        this.inHeap = inHeap;
    }

    public TrackedItems copy() {
        TrackedItems copy = new TrackedItems(inHeap.copy());
        copy.onDisk = onDisk;
        copy.groups = groups;
        copy.heldGroups = heldGroups;
        copy.unconverted = unconverted;
        copy.grouping = grouping.copy();
        copy.movableBodyBytes = movableBodyBytes;
        copy.waitingCount = waitingCount;
        copy.waitingBytes = waitingBytes;
        copy.leased = leased;
        copy.ungroupedLeases = ungroupedLeases;
        copy.groupedAttempts = groupedAttempts;
        copy.withTtl = withTtl;
        copy.growingOnDisk = growingOnDisk;
        copy.changingTime = changingTime;
        copy.bytes = bytes;
        return copy;
    }

    @Override
    public ItemSet inHeap() {
        return inHeap;
    }

    @Override
    public ItemIndex onDisk() {
        return onDisk;
    }

    @Override
    public Groups groups() {
        return groups;
    }

    @Override
    public HeldGroups heldGroups() {
        return heldGroups;
    }

    @Override
    public @Nullable Turns turns() {
        return grouping.turns();
    }

    @Override
    public QueueKind kind() {
        return grouping.kind();
    }

    @Override
    public @Nullable StoredItem firstReady() {
        return grouping.firstReady(this);
    }

    @Override
    public long firstColdReadyNumber() {
        return grouping.firstColdReadyNumber(this);
    }

    @Override
    public long groupDueNanos() {
        return grouping.dueNanos();
    }

    /** Returns a function from a number to the next higher one that a part of this group could take, or {@link StoredItem#NO_NUMBER}. */
    public LongUnaryOperator numbersOf(Label group) {
        return grouping.numbersOf(this, group);
    }

    @Override
    public int leasedCount() {
        return leased;
    }

    @Override
    public int withTtlCount() {
        return withTtl;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public boolean isWaiting(StoredItem item) {
        return canWait(item)
                && !unconverted.has(item.number())
                && inHeap.standingOf(item.number()) == Standing.HELD_BACK;
    }

    private static boolean canWait(StoredItem item) {
        return item.deliveries() == 0
                && item.extras().group() != null
                && !item.extras().expires()
                && !item.isOnDisk()
                && !item.extras().has(Ties.UNIQUE);
    }

    @Override
    public int waitingCount() {
        return waitingCount;
    }

    // ---- heap

    /** Returns the bytes of heap that they take now. */
    public long heldBytes() {
        return inHeap.heldBytes()
                + onDisk.heldBytes()
                + groups.heldBytes()
                + heldGroups.heldBytes()
                + grouping.heldBytes();
    }

    @Override
    public long bytesOfFurtherHolds() {
        return heldGroups.bytesOfFurther(groupedAttempts);
    }

    @Override
    public long reservedBytes(boolean indexes) {
        long growing = (long) leased + withTtl;
        long ofItems = indexes
                ? (growing - growingOnDisk) * GROWTH_OF_RECORD
                        + (long) growingOnDisk * GROWTH_OF_INDEX_ENTRY
                        + (long) changingTime * GROWTH_OF_TIME
                : growing * GROWTH_OF_RECORD + Math.max(0, onDisk.recordBytes() - onDisk.heldBytes());
        // A dead letter on disk makes its chunk and its group known in its new queue too.
        return ofItems
                + onDisk.bytesOfSharedChunks(growingOnDisk)
                + grouping.reservedBytes(this, growing, growingOnDisk)
                + (unconverted.isEmpty() ? 0 : OrderedGrouping.INSTANCE.reservedBytes(this, growing, growingOnDisk));
    }

    @Override
    public long movableBytes(boolean indexes) {
        return indexes
                ? inHeap.heldBytes() + ((long) leased + withTtl - growingOnDisk) * GROWTH_OF_RECORD
                : movableBodyBytes + waitingBytes;
    }

    /** Returns the bytes of heap that an item takes with a record of its own, about. */
    public static long recordBytes(StoredItem item) {
        return HeapItems.BYTES_PER_ITEM + HeapSize.TREE_NODE + HeapSize.BOXED_LONG + item.partsHeldBytes();
    }

    // ---- changes

    public void addReady(StoredItem item) {
        add(item, Standing.DELIVERABLE);
    }

    public void addUnready(StoredItem item) {
        add(item, Standing.UNREADY);
    }

    /** Adds an item. If it is ready, its group decides whether it is held back. */
    public void add(StoredItem item, Standing standing) {
        groupingOf(item.number()).add(this, item, standing);
    }

    /** Removes an item, as it is here. */
    public void remove(StoredItem item) {
        groupingOf(item.number()).remove(this, item);
    }

    /** Gives an item another record and standing in one step, so that its group keeps its turn. */
    public void replace(StoredItem item, StoredItem after, Standing standing) {
        groupingOf(item.number()).replace(this, item, after, standing);
    }

    /** Delivers a ready item, which ends the turn of its group. With a null {@code leased}, the item is removed. */
    public void deliver(StoredItem item, @Nullable StoredItem leased, long stampNanos) {
        groupingOf(item.number()).deliver(this, item, leased, stampNanos);
    }

    /** Replaces an item, as it is here, by the same one in the heap or on disk. */
    public void relocate(StoredItem item, StoredItem same) {
        groupingOf(item.number()).relocate(this, item, same);
    }

    /** Returns the item with this object for the name of its group. */
    static StoredItem sharing(StoredItem item, @Nullable Label name) {
        return name == null ? item : item.with(item.extras().withGroup(name));
    }

    /** Adds a part on disk whose items all have one group. */
    public void addPart(ColdPart part) {
        link(part);
        groupingOf(part.first()).countPart(this, part, 1);
    }

    void link(ColdPart part) {
        change(
                Objects.requireNonNull(part.groups().only()),
                group -> group.withParts(group.parts().plus(part.first())));
        groups.addPart(part);
    }

    /** Removes a part of {@link Groups#parts}. */
    public void removePart(ColdPart part) {
        unlink(part);
        groupingOf(part.first()).countPart(this, part, -1);
    }

    /** Replaces one of {@link Groups#parts} by the same items in other forms. A group of a fair queue keeps its turn. */
    public void replacePart(ColdPart part, List<StoredItem> items, List<ColdPart> rest) {
        groupingOf(part.first()).replacePart(this, part, items, rest);
    }

    void unlink(ColdPart part) {
        change(
                Objects.requireNonNull(part.groups().only()),
                group -> group.withParts(group.parts().minus(part.first())));
        groups.removePart(part);
    }

    /** Keeps a place in an ordered group for an item that has left. */
    public void addHold(Hold hold) {
        setHolds(heldGroups.plus(hold), hold.group());
    }

    /** Removes one of the {@link #heldGroups}' holds. */
    public void removeHold(Hold hold) {
        setHolds(heldGroups.minus(hold), hold.group());
    }

    private void setHolds(HeldGroups after, Label changed) {
        heldGroups = after;
        change(changed, group -> group.withHold(after.of(changed)));
    }

    /** Changes a group in a new copy of {@link #groups}, and the standings of its first items. */
    void change(Label name, UnaryOperator<Group> change) {
        Group before = groups.get(name);
        Group after = change.apply(before);
        groups = groups.copy();
        groups.replace(before, after);
        if (before.first() != after.first() || after.leased() > 0) {
            shift(before.first(), Standing.DELIVERABLE, Standing.HELD_BACK);
        }
        if (after.leased() == 0) {
            shift(after.first(), Standing.HELD_BACK, Standing.DELIVERABLE);
        }
    }

    private void shift(long number, Standing from, Standing to) {
        if (count(from) > 0 && standingOf(number) == from) {
            StoredItem item = existing(number);
            drop(item, from);
            put(item, to);
        }
    }

    void put(StoredItem item, Standing standing) {
        if (item.isOnDisk()) {
            onDisk = onDisk.plus(item, standing);
        } else {
            inHeap.add(item, standing);
        }
        tally(item, standing, 1);
    }

    /** Removes an item without a change of its group, and returns the standing that it had. */
    Standing drop(StoredItem item) {
        Standing standing = Objects.requireNonNull(standingOf(item.number()));
        drop(item, standing);
        return standing;
    }

    private void drop(StoredItem item, Standing standing) {
        if (item.isOnDisk()) {
            onDisk = onDisk.minus(item, standing);
        } else {
            inHeap.remove(item, standing);
        }
        tally(item, standing, -1);
    }

    static int leasesOf(StoredItem item, Standing standing) {
        return standing == Standing.UNREADY && item.leaseHolds() ? 1 : 0;
    }

    private void tally(StoredItem item, Standing standing, int sign) {
        int leases = sign * leasesOf(item, standing);
        int expiring = item.extras().expires() ? sign : 0;
        bytes += (long) sign * item.body().length();
        leased += leases;
        groupedAttempts += standing == Standing.UNREADY
                        && item.deliveries() > 0
                        && item.extras().group() != null
                ? sign
                : 0;
        withTtl += expiring;
        if (item.isOnDisk()) {
            growingOnDisk += leases + expiring;
            changingTime += standing == Standing.UNREADY
                            && (item.clock() != StoredItem.REPLICATED
                                    || item.extras().expires())
                    ? sign
                    : 0;
        } else if (standing == Standing.HELD_BACK && groupingOf(item.number()).limitsSearches() && canWait(item)) {
            waitingCount += sign;
            waitingBytes += sign * recordBytes(item);
        } else if (item.hasMovableBody()) {
            movableBodyBytes += (long) sign * item.body().length();
        }
    }

    // ---- fair queues

    @Override
    public Unconverted unconverted() {
        return unconverted;
    }

    /** Returns the leases of a group that {@link OrderedGrouping} holds; for null, of the items without a group. */
    int orderedLeases(@Nullable Label name) {
        return name == null ? ungroupedLeases : groups.get(name).leased();
    }

    /** Must follow each change of {@link #orderedLeases}, after that of the {@link Group}. */
    void countOrderedLeases(@Nullable Label name, int added) {
        if (added != 0) {
            ungroupedLeases += name == null ? added : 0;
            grouping.orderedLeasesChanged(this, name);
        }
    }

    private Grouping groupingOf(long number) {
        return unconverted.has(number) ? OrderedGrouping.INSTANCE : grouping;
    }

    /** Makes an ordered queue fair in constant time. All its items, whose numbers are below {@code end}, are left to a {@link Conversion}. */
    public void beginConversion(Turns empty, long end) {
        grouping = new FairGrouping(empty);
        unconverted = new Unconverted(0, end).from(0);
    }

    /** No unconverted item may have a lower number. */
    void convertedBelow(long number) {
        unconverted = unconverted.from(number);
    }

    /** Returns these items, all of which must be in the heap, as those of a fair queue with these turns; for null, of any other. */
    public TrackedItems under(@Nullable Turns empty, Unconverted rest) {
        TrackedItems items = new TrackedItems();
        items.unconverted = rest;
        items.grouping = empty == null ? OrderedGrouping.INSTANCE : new FairGrouping(empty);
        for (Standing standing : Standing.values()) {
            inHeap.from(standing, 0).forEachRemaining(item -> items.add(item, standing));
        }
        return items;
    }

    /** Returns no items, with the limits and overrides of these. */
    public TrackedItems cleared() {
        TrackedItems none = new TrackedItems();
        none.grouping = grouping.cleared();
        return none;
    }

    /** Sets turns that count the same items as the present ones. */
    public void setTurns(Turns same) {
        grouping = new FairGrouping(same);
    }

    // ---- snapshots

    @Override
    public void writeTo(DataOutputStream out, RecordFormat format) throws IOException {
        ItemIndex others = format.hasIndex() ? ItemIndex.NONE : onDisk;
        int unready = inHeap.count(Standing.UNREADY) + others.count(Standing.UNREADY);
        out.writeInt(inHeap.size() + others.size() - unready);
        write(
                out,
                format,
                Lookahead.merge(
                        StoredItem.BY_NUMBER, with(others, Standing.DELIVERABLE), with(others, Standing.HELD_BACK)));
        out.writeInt(unready);
        write(out, format, with(others, Standing.UNREADY));
    }

    private Iterator<StoredItem> with(ItemIndex others, Standing standing) {
        return Lookahead.merge(StoredItem.BY_NUMBER, inHeap.from(standing, 0), others.from(standing, 0));
    }

    private static void write(DataOutputStream out, RecordFormat format, Iterator<StoredItem> items)
            throws IOException {
        while (items.hasNext()) {
            format.write(out, items.next());
        }
    }

    public static TrackedItems read(DataInputStream in, RecordFormat format) throws IOException {
        TrackedItems items = new TrackedItems();
        for (int left = SnapshotFormat.readCount(in, "ready items", Integer.MAX_VALUE); left > 0; left--) {
            items.addReady(format.readItem(in));
        }
        for (int left = SnapshotFormat.readCount(in, "unready items", Integer.MAX_VALUE); left > 0; left--) {
            items.addUnready(format.readItem(in));
        }
        return items;
    }
}
