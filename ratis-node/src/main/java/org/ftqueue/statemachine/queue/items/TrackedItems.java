package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The items of one queue that have a state of their own. Each change costs O(log n); a copy costs nothing.
 *
 * <p>Invariant: a ready item with a group is in {@link #ready} if it is the first of its {@link Group} and none of that is leased, and
 * otherwise in {@link #heldBack}.
 */
public final class TrackedItems implements TrackedItemsView {
    /** Beside its body and its extras: the record and its place by number. */
    private static final long BYTES_PER_ITEM = 64 + HeapSize.TREE_NODE + HeapSize.BOXED_LONG;

    private static final TreePSet<StoredItem> NONE_BY_TIME = TreePSet.empty(StoredItem.BY_TIME);
    private static final TreePSet<StoredItem> NONE_BY_EXPIRY = TreePSet.empty(StoredItem.BY_EXPIRY);

    private TreePMap<Long, StoredItem> ready = TreePMap.empty();
    private TreePMap<Long, StoredItem> heldBack = TreePMap.empty();
    private TreePMap<Long, StoredItem> unready = TreePMap.empty();

    /** Is copied before each change, so that a queue without groups has no object of its own. */
    private Groups groups = Groups.NONE;

    /** Those of {@link #unready} that wait for replicated time. */
    private TreePSet<StoredItem> schedule = NONE_BY_TIME;

    /** The others of {@link #unready}. */
    private TreePSet<StoredItem> byTimeOfDay = NONE_BY_TIME;

    /** Those of {@link #ready} and {@link #heldBack} that have a time to live. */
    private TreePSet<StoredItem> expiring = NONE_BY_EXPIRY;

    /** The numbers of those that came from elsewhere. */
    private TreePMap<ItemId, Long> moved = TreePMap.empty();

    /** The numbers of those of {@link #ready} whose bodies are on disk. */
    private TreePSet<Long> coldReady = TreePSet.empty();

    // Of all whose bodies are on disk.
    private int coldCount;
    private long coldBytes;

    /** Sum of the lengths of the bodies that could go to disk. */
    private long movableBytes;

    // Of the waiting items: those of heldBack that can go to disk with their records.
    private int waitingCount;
    private long waitingBytes;

    /** How many of {@link #unready} a worker has. */
    private int leased;

    /** How many have a time to live, ready or not. */
    private int withTtl;

    private long bytes;

    /** Of bodies, holders and extras. */
    private long heapBytes;

    public TrackedItems copy() {
        TrackedItems copy = new TrackedItems();
        copy.ready = ready;
        copy.heldBack = heldBack;
        copy.groups = groups;
        copy.waitingCount = waitingCount;
        copy.waitingBytes = waitingBytes;
        copy.unready = unready;
        copy.schedule = schedule;
        copy.byTimeOfDay = byTimeOfDay;
        copy.expiring = expiring;
        copy.moved = moved;
        copy.coldReady = coldReady;
        copy.coldCount = coldCount;
        copy.coldBytes = coldBytes;
        copy.movableBytes = movableBytes;
        copy.leased = leased;
        copy.withTtl = withTtl;
        copy.bytes = bytes;
        copy.heapBytes = heapBytes;
        return copy;
    }

    @Override
    public int readyCount() {
        return ready.size() + heldBack.size();
    }

    @Override
    public int deliverableCount() {
        return ready.size();
    }

    @Override
    public int readyCountBelow(long number) {
        return ready.headMap(number, false).size();
    }

    @Override
    public int leasedCount() {
        return leased;
    }

    @Override
    public int delayedCount() {
        return unready.size() - leased;
    }

    @Override
    public int withTtlCount() {
        return withTtl;
    }

    @Override
    public int size() {
        return readyCount() + unready.size();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    public long heldBytes() {
        return heapBytes
                + groups.heldBytes()
                + size() * BYTES_PER_ITEM
                + ((long) unready.size() + expiring.size()) * HeapSize.TREE_NODE
                + coldReady.size() * (HeapSize.TREE_NODE + HeapSize.BOXED_LONG)
                + moved.size() * (HeapSize.TREE_NODE + HeapSize.BOXED_LONG);
    }

    @Override
    public Stream<StoredItem> all() {
        return Stream.of(ready, heldBack, unready).flatMap(items -> items.values().stream());
    }

    @Override
    public Iterator<StoredItem> heldBackFrom(long number) {
        return heldBack.tailMap(number, true).values().iterator();
    }

    @Override
    public Iterator<StoredItem> readyFrom(long number) {
        return ready.tailMap(number, true).values().iterator();
    }

    @Override
    public Iterator<StoredItem> unreadyFrom(long number) {
        return unready.tailMap(number, true).values().iterator();
    }

    @Override
    public @Nullable StoredItem get(long number) {
        StoredItem item = unready.get(number);
        item = item == null ? ready.get(number) : item;
        return item == null ? heldBack.get(number) : item;
    }

    @Override
    public @Nullable StoredItem getMoved(ItemId id) {
        Long number = moved.get(id);
        return number == null ? null : get(number);
    }

    @Override
    public ItemState stateOf(StoredItem item) {
        if (!unready.containsKey(item.number())) {
            return ItemState.READY;
        }
        return item.leaseHolds() ? ItemState.LEASED : ItemState.DELAYED;
    }

    @Override
    public @Nullable StoredItem firstReady() {
        return ready.isEmpty() ? null : ready.firstEntry().getValue();
    }

    @Override
    public long lowestReadyNumber() {
        return Math.min(Math.min(lowest(ready), lowest(heldBack)), lowest(groups.parts()));
    }

    private static long lowest(NavigableMap<Long, ?> byNumber) {
        return byNumber.isEmpty() ? StoredItem.NO_NUMBER : byNumber.firstKey();
    }

    // ---- groups

    @Override
    public Groups groups() {
        return groups;
    }

    @Override
    public boolean isWaiting(StoredItem item) {
        return canWait(item) && heldBack.containsKey(item.number());
    }

    private static boolean canWait(StoredItem item) {
        return item.deliveries() == 0 && !item.extras().expires() && !(item.body() instanceof ColdBody);
    }

    @Override
    public int waitingCount() {
        return waitingCount;
    }

    @Override
    public long waitingBytes() {
        return waitingBytes;
    }

    @Override
    public long heldBackSinceNanos() {
        return Math.min(
                heldBack.isEmpty()
                        ? Long.MAX_VALUE
                        : heldBack.firstEntry().getValue().readyAtNanos(),
                groups.parts().isEmpty()
                        ? Long.MAX_VALUE
                        : groups.parts().firstEntry().getValue().sinceNanos());
    }

    /** Adds a part on disk whose items all have one group. */
    public void addPart(ColdPart part) {
        change(
                Objects.requireNonNull(part.groups().only()),
                group -> group.withParts(group.parts().plus(part.first())));
        groups.addPart(part);
    }

    /** Removes a part of {@link Groups#parts}. */
    public void removePart(ColdPart part) {
        change(
                Objects.requireNonNull(part.groups().only()),
                group -> group.withParts(group.parts().minus(part.first())));
        groups.removePart(part);
    }

    /** Changes a group in a new copy of {@link #groups}, and restores the invariant. */
    private void change(Label name, UnaryOperator<Group> change) {
        Group before = groups.get(name);
        Group after = change.apply(before);
        groups = groups.copy();
        groups.replace(before, after);
        StoredItem overtaken =
                before.first() == after.first() && after.leased() == 0 ? null : ready.get(before.first());
        if (overtaken != null) {
            removeReady(overtaken);
            putHeldBack(overtaken);
        }
        StoredItem first = after.leased() == 0 ? heldBack.get(after.first()) : null;
        if (first != null) {
            removeHeldBack(first);
            putReady(first);
        }
    }

    // ---- bodies on disk

    @Override
    public long movableBytes() {
        return movableBytes;
    }

    @Override
    public int coldCount() {
        return coldCount;
    }

    @Override
    public long coldBytes() {
        return coldBytes;
    }

    @Override
    public long firstColdReadyNumber() {
        return coldCount == 0 || coldReady.isEmpty() ? StoredItem.NO_NUMBER : coldReady.first();
    }

    @Override
    public Iterator<StoredItem> coldReadyFrom(long number) {
        Iterator<Long> numbers = coldReady.tailSet(number, true).iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return numbers.hasNext();
            }

            @Override
            public StoredItem next() {
                return existing(numbers.next());
            }
        };
    }

    @Override
    public void forEachCold(BiConsumer<Long, ColdBody> action) {
        if (coldCount > 0) {
            all().forEach(item -> {
                if (item.body() instanceof ColdBody cold) {
                    action.accept(item.number(), cold);
                }
            });
        }
    }

    /** Gives an item, as it is here, the same bytes in another place. */
    public void setBody(StoredItem item, Body body) {
        boolean wasUnready = unready.containsKey(item.number());
        remove(item);
        if (wasUnready) {
            addUnready(item.with(body));
        } else {
            addReady(item.with(body));
        }
    }

    // ---- what is due next; each item may be asked for only if its time is not Deadline.NEVER

    @Override
    public StoredItem nextReady() {
        return schedule.first();
    }

    @Override
    public long nextReadyNanos() {
        return schedule.isEmpty() ? Deadline.NEVER : schedule.first().readyAtNanos();
    }

    @Override
    public StoredItem nextByTimeOfDay() {
        return byTimeOfDay.first();
    }

    @Override
    public long nextTimeOfDayNanos() {
        return byTimeOfDay.isEmpty() ? Deadline.NEVER : byTimeOfDay.first().readyAtNanos();
    }

    @Override
    public StoredItem nextExpiring() {
        return expiring.first();
    }

    @Override
    public long nextExpiryNanos() {
        return expiring.isEmpty() ? Deadline.NEVER : expiring.first().expiresAtNanos();
    }

    // ---- changes

    public void addReady(StoredItem given) {
        StoredItem item = sharingGroup(given);
        if (item.extras().group() == null) {
            putReady(item);
        } else {
            putHeldBack(item);
        }
        if (item.extras().expires()) {
            expiring = expiring.plus(item);
        }
        added(item, 0);
    }

    private StoredItem sharingGroup(StoredItem item) {
        Label name = item.extras().group();
        return name == null
                ? item
                : item.with(item.extras().withGroup(groups.get(name).name()));
    }

    private void putReady(StoredItem item) {
        ready = ready.plus(item.number(), item);
        coldReady = item.body() instanceof ColdBody ? coldReady.plus(item.number()) : coldReady;
    }

    private void removeReady(StoredItem item) {
        ready = ready.minus(item.number());
        coldReady = item.body() instanceof ColdBody ? coldReady.minus(item.number()) : coldReady;
    }

    private void putHeldBack(StoredItem item) {
        heldBack = heldBack.plus(item.number(), item);
        countWaiting(item, 1);
    }

    private void removeHeldBack(StoredItem item) {
        heldBack = heldBack.minus(item.number());
        countWaiting(item, -1);
    }

    private void countWaiting(StoredItem item, int sign) {
        if (canWait(item)) {
            waitingCount += sign;
            waitingBytes += sign * waitingBytes(item);
            movableBytes -= item.hasMovableBody() ? (long) sign * item.body().length() : 0;
        }
    }

    /** Returns the bytes of heap that a waiting item takes. */
    public static long waitingBytes(StoredItem item) {
        return BYTES_PER_ITEM + HeapSize.TREE_NODE + HeapSize.BOXED_LONG + item.partsHeldBytes();
    }

    public void addUnready(StoredItem given) {
        StoredItem item = sharingGroup(given);
        unready = unready.plus(item.number(), item);
        if (item.byTimeOfDay()) {
            byTimeOfDay = byTimeOfDay.plus(item);
        } else {
            schedule = schedule.plus(item);
        }
        added(item, item.leaseHolds() ? 1 : 0);
    }

    private void added(StoredItem item, int leases) {
        leased += leases;
        if (item.extras().id() != null) {
            moved = moved.plus(item.extras().id(), item.number());
        }
        count(item, 1);
        Label name = item.extras().group();
        if (name != null) {
            change(name, group -> group.withTracked(group.tracked().plus(item.number()), leases));
        }
    }

    /** Removes an item, as it is here. */
    public void remove(StoredItem item) {
        int leasedBefore = leased;
        if (unready.containsKey(item.number())) {
            unready = unready.minus(item.number());
            if (item.byTimeOfDay()) {
                byTimeOfDay = byTimeOfDay.minus(item);
            } else {
                schedule = schedule.minus(item);
            }
            leased -= item.leaseHolds() ? 1 : 0;
        } else {
            if (heldBack.containsKey(item.number())) {
                removeHeldBack(item);
            } else {
                removeReady(item);
            }
            expiring = item.extras().expires() ? expiring.minus(item) : expiring;
        }
        if (item.extras().id() != null) {
            moved = moved.minus(item.extras().id());
        }
        count(item, -1);
        Label name = item.extras().group();
        if (name != null) {
            change(name, group -> group.withTracked(group.tracked().minus(item.number()), leased - leasedBefore));
        }
    }

    private void count(StoredItem item, int sign) {
        bytes += (long) sign * item.body().length();
        heapBytes += sign * item.partsHeldBytes();
        withTtl += item.extras().expires() ? sign : 0;
        if (item.body() instanceof ColdBody) {
            coldCount += sign;
            coldBytes += (long) sign * item.body().length();
        } else if (item.hasMovableBody()) {
            movableBytes += (long) sign * item.body().length();
        }
    }

    // ---- snapshots

    @Override
    public void writeTo(DataOutputStream out, RecordFormat format) throws IOException {
        write(
                out,
                format,
                heldBack.isEmpty() ? ready.values() : heldBack.plusAll(ready).values());
        write(out, format, unready.values());
    }

    private static void write(DataOutputStream out, RecordFormat format, Collection<StoredItem> items)
            throws IOException {
        out.writeInt(items.size());
        for (StoredItem item : items) {
            format.write(out, item);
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

    @Override
    public boolean hasMoved() {
        return !moved.isEmpty();
    }
}
