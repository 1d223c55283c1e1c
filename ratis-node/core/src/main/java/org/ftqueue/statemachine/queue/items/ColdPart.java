package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * Stands for neighbouring {@link FreshItems} that are on disk: all items of an {@link ItemPack} from one number through another,
 * but for its {@linkplain ColdGroups#gaps gaps}.
 *
 * @param bytes        sum of the lengths of the items
 * @param packedBytes  what they take in the chunk
 * @param longestBytes of the longest item
 * @param sinceNanos   replicated time at which the first one came to its queue
 */
public record ColdPart(
        ChunkName chunk,
        long first,
        long last,
        int size,
        int bytes,
        int packedBytes,
        int longestBytes,
        long sinceNanos,
        MovedIds moved,
        ColdGroups groups,
        ColdTies ties) {

    /** The record, the name and its place in a map. */
    static final long HEAP_BYTES = 64 + 32 + HeapSize.TREE_NODE + HeapSize.BOXED_LONG;

    /** Set in the stored size if the groups follow. */
    private static final int HAS_GROUPS = 1 << 30;

    /** Likewise for the ties. */
    private static final int HAS_TIES = 1 << 29;

    /** What a run of items with a group takes in the heap once it is loaded, about. */
    private static final int LOADED_RUN_BYTES = 200;

    /** Returns the part with these items of the chunk, of which there must be one at least. */
    public static ColdPart of(ChunkName chunk, List<ItemPack.Entry> items) {
        return of(chunk, items, false);
    }

    /** The same; {@code withGaps} must be true if the chunk may have other items among them. */
    public static ColdPart of(ChunkName chunk, List<ItemPack.Entry> items, boolean withGaps) {
        int bytes = 0;
        int packedBytes = 0;
        int longestBytes = 0;
        for (ItemPack.Entry entry : items) {
            bytes += entry.item().body().length();
            packedBytes += entry.packedBytes();
            longestBytes = Math.max(longestBytes, entry.item().body().length());
        }
        return new ColdPart(
                chunk,
                items.get(0).item().number(),
                items.get(items.size() - 1).item().number(),
                items.size(),
                bytes,
                packedBytes,
                longestBytes,
                items.get(0).time().stampNanos(),
                MovedIds.of(items),
                ColdGroups.of(items, withGaps),
                ColdTies.of(items));
    }

    /** Returns whether this number is in its range; the item may be elsewhere or gone all the same. */
    public boolean covers(long number) {
        return number >= first && number <= last;
    }

    /** Returns whether it has all the items of its chunk. */
    public boolean isWholeChunk() {
        return ItemPack.START_BYTES + packedBytes == chunk.length();
    }

    /** Returns the lowest number from this one on that an item of the part may have; {@link StoredItem#NO_NUMBER} if there is none. */
    public long ceiling(long number) {
        return number > last ? StoredItem.NO_NUMBER : groups.ceiling(first, number);
    }

    /** Returns the bytes of heap that its items take once they are loaded, about. */
    public long loadedBytes() {
        return packedBytes + (long) groups.runs() * LOADED_RUN_BYTES;
    }

    /**
     * Returns its items from the bytes of its chunk.
     *
     * @throws IOException if they are not there
     */
    public List<ItemPack.Entry> itemsIn(byte[] pack, ItemStore store) throws IOException {
        return itemsAmong(ItemPack.read(pack, store));
    }

    /** As {@link #itemsIn}, from all items of its chunk. */
    public List<ItemPack.Entry> itemsAmong(List<ItemPack.Entry> all) throws IOException {
        List<ItemPack.Entry> items = groups.present(
                first,
                all.stream().filter(entry -> covers(entry.item().number())).toList(),
                entry -> entry.item().number());
        if (items.size() != size) {
            throw new IOException("chunk " + chunk + " has " + items.size() + " items where " + size + " should be");
        }
        return items;
    }

    /** Returns the bytes of heap that this reference takes. */
    public long heldBytes() {
        return HEAP_BYTES + moved.heldBytes() + groups.heldBytes() + ties.heldBytes();
    }

    /** Returns it with its items counted under other ties. Their records in the chunk stay as they are. */
    public ColdPart countedAs(LongUnaryOperator change) {
        return new ColdPart(
                chunk,
                first,
                last,
                size,
                bytes,
                packedBytes,
                longestBytes,
                sinceNanos,
                moved,
                groups,
                ties.map(change));
    }

    public void writeTo(DataOutputStream out) throws IOException {
        chunk.writeTo(out);
        out.writeLong(first);
        out.writeLong(last);
        out.writeInt(size | (groups.isEmpty() ? 0 : HAS_GROUPS) | (ties.isEmpty() ? 0 : HAS_TIES));
        out.writeInt(bytes);
        out.writeInt(packedBytes);
        out.writeInt(longestBytes);
        out.writeLong(sinceNanos);
        moved.writeTo(out);
        if (!groups.isEmpty()) {
            groups.writeTo(out);
        }
        if (!ties.isEmpty()) {
            ties.writeTo(out);
        }
    }

    public static ColdPart read(DataInputStream in) throws IOException {
        ChunkName chunk = ChunkName.read(in);
        long first = in.readLong();
        long last = in.readLong();
        int size = in.readInt();
        return new ColdPart(
                chunk,
                first,
                last,
                size & ~(HAS_GROUPS | HAS_TIES),
                in.readInt(),
                in.readInt(),
                in.readInt(),
                in.readLong(),
                MovedIds.read(in),
                (size & HAS_GROUPS) == 0 ? ColdGroups.NONE : ColdGroups.read(in),
                (size & HAS_TIES) == 0 ? ColdTies.NONE : ColdTies.read(in));
    }
}
