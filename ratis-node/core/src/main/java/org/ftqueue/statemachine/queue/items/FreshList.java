package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * All items of a queue that are ready and were never delivered: parts that are on disk, parts that were loaded from there, and the tail,
 * to which pushes add. A queue that has never spilled is only its tail. A copy costs nothing.
 *
 * <p>Invariant: no part is empty, and the ranges of numbers of parts and tail do not overlap. A part's key is the end of its range.
 */
public final class FreshList implements FreshListView {

    /** The key of the tail, after those of all parts. */
    public static final long TAIL_KEY = Long.MAX_VALUE;

    /** The objects of a loaded part without items, and its place in the map. */
    private static final long LOADED_PART_BYTES = 280 + HeapSize.TREE_NODE + HeapSize.BOXED_LONG;

    private final FreshItems tail;
    private TreePMap<Long, ColdPart> cold = TreePMap.empty();
    private TreePMap<Long, FreshItems> loaded = TreePMap.empty();

    /** The first of {@link #cold}, which each delivery asks for several times. */
    private @Nullable ColdPart firstCold;

    /** The one loaded part that no copy shares, so that it may be changed in place. */
    private @Nullable FreshItems owned;

    // Of all parts together.
    private long partItems;
    private long partBytes;

    private long loadedHeapBytes;
    private long coldHeapBytes;
    private long packedBytes;

    public FreshList(FreshItems tail) {
        this.tail = tail;
    }

    /** As {@link FreshItems#copy}. This list must not be changed while the copy is in use. */
    public FreshList copy() {
        FreshList copy = new FreshList(tail.copy());
        copy.cold = cold;
        copy.firstCold = firstCold;
        copy.loaded = loaded;
        copy.partItems = partItems;
        copy.partBytes = partBytes;
        copy.loadedHeapBytes = loadedHeapBytes;
        copy.coldHeapBytes = coldHeapBytes;
        copy.packedBytes = packedBytes;
        return copy;
    }

    @Override
    public FreshItems tail() {
        return tail;
    }

    @Override
    public TreePMap<Long, ColdPart> cold() {
        return cold;
    }

    @Override
    public TreePMap<Long, ? extends FreshItemsView> loaded() {
        return loaded;
    }

    @Override
    public long size() {
        return partItems + tail.size();
    }

    @Override
    public long bytes() {
        return partBytes + tail.bytes();
    }

    @Override
    public long coldItems() {
        return partItems - loaded.values().stream().mapToLong(FreshItems::size).sum();
    }

    @Override
    public long coldBytes() {
        return partBytes - loaded.values().stream().mapToLong(FreshItems::bytes).sum();
    }

    @Override
    public long packedBytes() {
        return packedBytes;
    }

    public long heldBytes() {
        return coldHeapBytes + loadedHeapBytes + tail.heldBytes();
    }

    @Override
    public long movableBytes() {
        return loadedHeapBytes + (tail.size() == 0 ? 0 : tail.heldBytes());
    }

    /** Returns the bytes of heap that a loaded part takes. */
    public static long heapBytesOf(FreshItemsView part) {
        return LOADED_PART_BYTES + part.heldBytes();
    }

    /** Tells lengths of which the largest is that of the longest item, or more. */
    public void forEachLength(IntConsumer lengths) {
        cold.values().forEach(part -> lengths.accept(part.longestBytes()));
        loaded.values().forEach(part -> part.bodies().forEachLength(lengths));
        tail.bodies().forEachLength(lengths);
    }

    // ---- the head

    @Override
    public @Nullable ColdPart firstCold() {
        return firstCold;
    }

    @Override
    public FreshItemsView firstInHeap() {
        return loaded.isEmpty() ? tail : loaded.firstEntry().getValue();
    }

    @Override
    public @Nullable ColdPart coldHead() {
        return firstCold != null && (loaded.isEmpty() || firstCold.last() < loaded.firstKey()) ? firstCold : null;
    }

    @Override
    public long first() {
        ColdPart head = coldHead();
        return head == null ? firstInHeap().first() : head.first();
    }

    @Override
    public @Nullable Label firstGroup() {
        ColdPart head = coldHead();
        return head == null ? firstInHeap().firstGroup() : head.groups().only();
    }

    @Override
    public long firstSinceNanos() {
        ColdPart head = coldHead();
        if (head != null) {
            return head.sinceNanos();
        }
        return size() == 0 ? Long.MAX_VALUE : firstInHeap().firstSinceNanos();
    }

    /** Removes the first item, which must be in the heap, and returns its body without the attributes. */
    public Body removeFirst() {
        return removeFirstOf(loaded.isEmpty() ? TAIL_KEY : loaded.firstKey());
    }

    /** Removes the first item, which must be in the heap, and returns it with a record of its own. */
    public StoredItem removeFirstToTrack() {
        FreshItemsView head = firstInHeap();
        StoredItem item = new ItemPack.Entry(head.firstItem(), head.firstTime(), 0).tracked();
        removeFirst();
        return item;
    }

    // ---- any item in the heap

    @Override
    public long keyFrom(long number) {
        Long key = loaded.ceilingKey(number);
        return key == null ? TAIL_KEY : key;
    }

    @Override
    public FreshItemsView at(long key) {
        return part(key);
    }

    private FreshItems part(long key) {
        return key == TAIL_KEY ? tail : Objects.requireNonNull(loaded.get(key));
    }

    @Override
    public @Nullable StoredItem get(long number) {
        return part(keyFrom(number)).get(number);
    }

    @Override
    public @Nullable StoredItem getMoved(ItemId id) {
        for (FreshItems part : loaded.values()) {
            StoredItem item = part.getMoved(id);
            if (item != null) {
                return item;
            }
        }
        return tail.getMoved(id);
    }

    /** Removes an item that {@link #get} returned. */
    public void remove(StoredItem item) {
        long key = keyFrom(item.number());
        FreshItems part = beginChange(key);
        part.remove(item);
        endChange(key, part);
    }

    /** Removes the first item of the loaded part or the tail with this key, and returns its body without the attributes. */
    public Body removeFirstOf(long key) {
        FreshItems part = beginChange(key);
        Body body = part.removeFirst();
        endChange(key, part);
        return body;
    }

    private FreshItems beginChange(long key) {
        if (key == TAIL_KEY) {
            return tail;
        }
        FreshItems part = part(key);
        count(part, -1);
        if (part != owned) {
            part = part.copy();
            owned = part;
            loaded = loaded.plus(key, part);
        }
        return part;
    }

    private void endChange(long key, FreshItems part) {
        if (key == TAIL_KEY) {
            return;
        } else if (part.size() > 0) {
            count(part, 1);
        } else {
            loaded = loaded.minus(key);
            owned = null;
        }
    }

    // ---- whole parts

    /** Adds a part to which nothing is added afterwards. */
    public void addLoaded(long key, FreshItems part) {
        loaded = loaded.plus(key, part);
        count(part, 1);
    }

    public void addCold(ColdPart part) {
        setCold(cold.plus(part.last(), part));
        count(part, 1);
    }

    public void removeCold(ColdPart part) {
        setCold(cold.minus(part.last()));
        count(part, -1);
    }

    private void setCold(TreePMap<Long, ColdPart> parts) {
        cold = parts;
        firstCold = parts.isEmpty() ? null : parts.firstEntry().getValue();
    }

    private void count(FreshItems part, int sign) {
        partItems += sign * part.size();
        partBytes += sign * part.bytes();
        loadedHeapBytes += sign * heapBytesOf(part);
    }

    private void count(ColdPart part, int sign) {
        partItems += (long) sign * part.size();
        partBytes += (long) sign * part.bytes();
        coldHeapBytes += sign * (part.heldBytes() + part.moved().markBytes());
        packedBytes += (long) sign * part.packedBytes();
    }

    // ---- snapshots

    @Override
    public void writeTo(DataOutputStream out, RecordFormat format) throws IOException {
        tail.writeBodiesTo(out);
        tail.writeNumbersTo(out, format);
        if (format.hasRecords()) {
            out.writeInt(loaded.size());
            for (Map.Entry<Long, FreshItems> part : loaded.entrySet()) {
                out.writeLong(part.getKey());
                part.getValue().writeBodiesTo(out);
                part.getValue().writeNumbersTo(out, format);
            }
            out.writeInt(cold.size());
            for (ColdPart part : cold.values()) {
                part.writeTo(out);
            }
        }
    }

    public static FreshList read(DataInputStream in, RecordFormat format) throws IOException {
        FreshList list = new FreshList(FreshItems.read(in, format));
        if (format.hasRecords()) {
            for (int left = SnapshotFormat.readCount(in, "loaded parts", Integer.MAX_VALUE); left > 0; left--) {
                list.addLoaded(in.readLong(), FreshItems.read(in, format));
            }
            for (int left = SnapshotFormat.readCount(in, "parts on disk", Integer.MAX_VALUE); left > 0; left--) {
                list.addCold(ColdPart.read(in));
            }
        }
        return list;
    }

    @Override
    public boolean hasMoved() {
        return tail.hasMoved() || loaded.values().stream().anyMatch(FreshItems::hasMoved);
    }
}
