package org.ftqueue.statemachine.queue.items;

import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.ftqueue.api.ItemId;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The tracked items of one queue that are on disk. Each has an {@link IndexEntry} of about 30 bytes, with all that a command may
 * decide by. So leases, delays and times to live end without a read, and only a delivery waits for one. Immutable.
 */
public final class ItemIndex implements ItemSet {
    static final ItemIndex NONE = new ItemIndex();

    private static final long BYTES_PER_KEY = HeapSize.TREE_NODE + HeapSize.BOXED_LONG;

    /** The heap of a reference to a chunk. */
    public static final long BYTES_PER_CHUNK = BYTES_PER_KEY + 40 + 32;

    /**
     * What the items need of one chunk.
     *
     * @param lowest with {@code highest}, a range that has all their numbers
     */
    public record Use(ChunkName chunk, int bytes, long lowest, long highest) {}

    private PackedRows rows = PackedRows.empty();
    private TreePMap<Long, Use> chunks = TreePMap.empty();

    /** For each {@link IndexEntry#originOf}, by the number in an id, how far the item's number is from that. */
    private TreePMap<Long, PackedRows> moved = TreePMap.empty();

    private long movedBytes;
    private int deliverable;
    private int heldBack;
    private int listable;
    private long lateFailureBytes;
    private long bytes;
    private long recordBytes;
    private long storedBytes;

    /** Each delivery asks for it several times. Any thread may set it. */
    private @Nullable StoredItem firstDeliverable;

    private ItemIndex() {}

    ItemIndex plus(StoredItem item, Standing standing) {
        return changed(rows.plus(IndexEntry.rowOf(item, standing)), item, standing, 1);
    }

    /** Returns it without an item, as it is here. */
    ItemIndex minus(StoredItem item, Standing standing) {
        return size() == 1 ? NONE : changed(rows.minus(item.number()), item, standing, -1);
    }

    private ItemIndex changed(PackedRows nextRows, StoredItem item, Standing standing, int sign) {
        int tags = IndexEntry.tagsOf(item, standing);
        ItemIndex next = new ItemIndex();
        next.rows = nextRows;
        next.chunks = chunksAfter(item, sign);
        next.deliverable = deliverable + (standing == Standing.DELIVERABLE ? sign : 0);
        next.heldBack = heldBack + (standing == Standing.HELD_BACK ? sign : 0);
        next.listable = listable + ((tags & IndexEntry.LISTABLE) == 0 ? 0 : sign);
        next.lateFailureBytes = lateFailureBytes
                + ((tags & IndexEntry.LATE_FAILURE) == 0
                        ? 0
                        : sign * item.extras().heldBytes());
        next.bytes = bytes + (long) sign * item.body().length();
        next.recordBytes = recordBytes + sign * TrackedItems.recordBytes(item);
        next.storedBytes = storedBytes + (long) sign * ((ColdBody) item.body()).storedBytes();
        next.moved = moved;
        next.movedBytes = movedBytes;
        ItemId id = item.extras().id();
        if (id != null) {
            long origin = IndexEntry.originOf(id);
            PackedRows before = moved.getOrDefault(origin, PackedRows.empty());
            PackedRows after = sign > 0
                    ? before.plus(Row.of(id.number(), item.number() - id.number()))
                    : before.minus(id.number());
            next.moved = after.size == 0 ? moved.minus(origin) : moved.plus(origin, after);
            next.movedBytes += after.heldBytes() - before.heldBytes();
        }
        return next;
    }

    private TreePMap<Long, Use> chunksAfter(StoredItem item, int sign) {
        ColdBody body = (ColdBody) item.body();
        Long key = body.chunk().number();
        Use use = chunks.getOrDefault(key, new Use(body.chunk(), 0, item.number(), item.number()));
        int needed = use.bytes() + sign * body.storedBytes();
        return needed == 0
                ? chunks.minus(key)
                : chunks.plus(
                        key,
                        new Use(
                                use.chunk(),
                                needed,
                                Math.min(use.lowest(), item.number()),
                                Math.max(use.highest(), item.number())));
    }

    StoredItem itemOf(Row row) {
        return IndexEntry.itemOf(
                row, number -> Objects.requireNonNull(chunks.get(number)).chunk());
    }

    private Lookahead<StoredItem> itemsOf(Iterator<Row> found) {
        return new Lookahead<>(() -> found.hasNext() ? itemOf(found.next()) : null);
    }

    Iterator<Row> rows() {
        return RowSearch.tagged(rows, IndexEntry.ANY, 0);
    }

    @Override
    public int size() {
        return rows.size;
    }

    @Override
    public int count(Standing standing) {
        return standing == Standing.DELIVERABLE
                ? deliverable
                : standing == Standing.HELD_BACK ? heldBack : size() - deliverable - heldBack;
    }

    @Override
    public @Nullable StoredItem get(long number) {
        Row row = rows.get(number);
        return row == null ? null : itemOf(row);
    }

    @Override
    public @Nullable StoredItem getMoved(ItemId id) {
        Row row =
                moved.getOrDefault(IndexEntry.originOf(id), PackedRows.empty()).get(id.number());
        return row == null ? null : get(id.number() + row.numbers()[0]);
    }

    @Override
    public boolean hasMoved() {
        return !moved.isEmpty();
    }

    @Override
    public @Nullable Standing standingOf(long number) {
        int tags = rows.tagsOf(number);
        return tags == PackedRows.ABSENT ? null : IndexEntry.standingOf(tags);
    }

    @Override
    public @Nullable StoredItem first(Standing standing) {
        if (count(standing) == 0) {
            return null;
        } else if (standing != Standing.DELIVERABLE) {
            return from(standing, 0).next();
        }
        StoredItem first = firstDeliverable;
        if (first == null) {
            first = from(standing, 0).next();
            firstDeliverable = first;
        }
        return first;
    }

    @Override
    public Iterator<StoredItem> from(Standing standing, long number) {
        return itemsOf(RowSearch.tagged(rows, IndexEntry.tagsOf(standing), number));
    }

    @Override
    public long readySinceNanos() {
        return OldestReady.sinceNanos(rows);
    }

    @Override
    public long nextNanos(Due due) {
        return rows.earliest(due.timer);
    }

    @Override
    public StoredItem next(Due due) {
        return itemOf(rows.earliestRow(due.timer));
    }

    @Override
    public Iterator<StoredItem> until(Due due, long nanos, long below) {
        return itemsOf(RowSearch.byTime(rows, due.timer, nanos, below));
    }

    @Override
    public long heldBytes() {
        return rows.heldBytes() + movedBytes + moved.size() * BYTES_PER_KEY + chunks.size() * BYTES_PER_CHUNK;
    }

    /** Returns the heap of the entries alone, without the references to chunks. */
    public long entryBytes() {
        return rows.heldBytes() + movedBytes;
    }

    /** Returns the sum of the lengths of the items. */
    public long bytes() {
        return bytes;
    }

    /** Returns the heap for further references to chunks, if so many items went to another queue and left their neighbours here. */
    long bytesOfSharedChunks(int items) {
        return Math.min(items, Math.min(chunks.size(), size() - chunks.size())) * BYTES_PER_CHUNK;
    }

    /** Returns the bytes of heap that the items would take with a record each. */
    long recordBytes() {
        return recordBytes;
    }

    /** Returns the bytes that the items take in chunks, with their records. */
    public long storedBytes() {
        return storedBytes;
    }

    /** Returns the chunks that the items need, by their numbers. */
    public Collection<Use> chunks() {
        return chunks.values();
    }

    /** Returns what the items need of this chunk: one element, or none. */
    public List<Use> useOf(ChunkName chunk) {
        Use use = chunks.get(chunk.number());
        return use != null && use.chunk().equals(chunk) ? List.of(use) : List.of();
    }

    /** Returns the items in these chunks. Passes once over their ranges of numbers. */
    public Iterator<StoredItem> in(List<Use> uses) {
        long[] numbers =
                uses.stream().mapToLong(use -> use.chunk().number()).sorted().toArray();
        return itemsOf(RowSearch.byKey(
                rows,
                node -> uses.stream().anyMatch(use -> use.lowest() <= node.last && use.highest() >= node.first),
                (row, base) -> Arrays.binarySearch(numbers, row.number(base, IndexEntry.CHUNK)) >= 0));
    }

    /** Returns the items that have failed since they went to disk, so that the text of the failure is in the heap. */
    public Iterator<StoredItem> withLateFailures() {
        return itemsOf(RowSearch.tagged(rows, IndexEntry.LATE_FAILURE, 0));
    }

    /** Returns a bound on the heap that these failures take. */
    public long lateFailureBytes() {
        return lateFailureBytes;
    }

    /** Returns the dead letters that could be in the {@link FreshList}. */
    public Iterator<StoredItem> listable() {
        return itemsOf(RowSearch.tagged(rows, IndexEntry.LISTABLE, 0));
    }

    public int listableCount() {
        return listable;
    }
}
