package org.ftqueue.statemachine.queue.items;

import java.util.Iterator;
import org.ftqueue.api.ItemId;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The tracked items of one queue that are in the heap with their bodies. Each change costs O(log n); a copy costs nothing. */
final class HeapItems implements ItemSet {
    /** Beside its body and its extras: the record and its place by number. */
    static final long BYTES_PER_ITEM = 64 + HeapSize.TREE_NODE + HeapSize.BOXED_LONG;

    private static final TreePSet<StoredItem> NONE_BY_TIME = TreePSet.empty(StoredItem.BY_TIME);
    private static final TreePSet<StoredItem> NONE_BY_EXPIRY = TreePSet.empty(StoredItem.BY_EXPIRY);

    private ItemTrie deliverable = ItemTrie.empty();
    private ItemTrie heldBack = ItemTrie.empty();
    private ItemTrie unready = ItemTrie.empty();
    private TreePSet<StoredItem> byReadyTime = NONE_BY_TIME;
    private TreePSet<StoredItem> byTimeOfDay = NONE_BY_TIME;
    private TreePSet<StoredItem> byDelay = NONE_BY_TIME;
    private TreePSet<StoredItem> byExpiry = NONE_BY_EXPIRY;

    /** The numbers of those that came from elsewhere. */
    private TreePMap<ItemId, Long> moved = TreePMap.empty();

    /** Of bodies, holders and extras. */
    private long partsBytes;

    HeapItems copy() {
        HeapItems copy = new HeapItems();
        copy.deliverable = deliverable;
        copy.heldBack = heldBack;
        copy.unready = unready;
        copy.byReadyTime = byReadyTime;
        copy.byTimeOfDay = byTimeOfDay;
        copy.byDelay = byDelay;
        copy.byExpiry = byExpiry;
        copy.moved = moved;
        copy.partsBytes = partsBytes;
        return copy;
    }

    private ItemTrie byNumber(Standing standing) {
        return standing == Standing.UNREADY ? unready : standing == Standing.DELIVERABLE ? deliverable : heldBack;
    }

    private void set(Standing standing, ItemTrie items) {
        switch (standing) {
            case DELIVERABLE -> deliverable = items;
            case HELD_BACK -> heldBack = items;
            case UNREADY -> unready = items;
        }
    }

    private void set(Due due, TreePSet<StoredItem> items) {
        switch (due) {
            case READY -> byReadyTime = items;
            case TIME_OF_DAY -> byTimeOfDay = items;
            case DELAY -> byDelay = items;
            case EXPIRY -> byExpiry = items;
        }
    }

    private TreePSet<StoredItem> byTime(Due due) {
        return due == Due.READY ? byReadyTime : due == Due.EXPIRY ? byExpiry : due == Due.DELAY ? byDelay : byTimeOfDay;
    }

    void add(StoredItem item, Standing standing) {
        set(standing, byNumber(standing).plus(item));
        Due due = Due.of(item, standing);
        if (due != null) {
            set(due, byTime(due).plus(item));
        }
        ItemId id = item.extras().id();
        moved = id == null ? moved : moved.plus(id, item.number());
        partsBytes += item.partsHeldBytes();
    }

    /** Removes an item, as it is here. */
    void remove(StoredItem item, Standing standing) {
        set(standing, byNumber(standing).minus(item.number()));
        Due due = Due.of(item, standing);
        if (due != null) {
            set(due, byTime(due).minus(item));
        }
        ItemId id = item.extras().id();
        moved = id == null ? moved : moved.minus(id);
        partsBytes -= item.partsHeldBytes();
    }

    @Override
    public int size() {
        return deliverable.size() + heldBack.size() + unready.size();
    }

    @Override
    public int count(Standing standing) {
        return byNumber(standing).size();
    }

    @Override
    public @Nullable StoredItem get(long number) {
        StoredItem item = unready.get(number);
        item = item == null ? deliverable.get(number) : item;
        return item == null ? heldBack.get(number) : item;
    }

    @Override
    public @Nullable StoredItem getMoved(ItemId id) {
        Long number = moved.get(id);
        return number == null ? null : get(number);
    }

    @Override
    public boolean hasMoved() {
        return !moved.isEmpty();
    }

    @Override
    public @Nullable Standing standingOf(long number) {
        if (unready.get(number) != null) {
            return Standing.UNREADY;
        }
        return heldBack.get(number) != null
                ? Standing.HELD_BACK
                : deliverable.get(number) != null ? Standing.DELIVERABLE : null;
    }

    @Override
    public @Nullable StoredItem first(Standing standing) {
        return byNumber(standing).first();
    }

    @Override
    public Iterator<StoredItem> from(Standing standing, long number) {
        return byNumber(standing).from(number);
    }

    @Override
    public long readySinceNanos() {
        return Math.min(deliverable.earliestNanos(), heldBack.earliestNanos());
    }

    @Override
    public long nextNanos(Due due) {
        return byTime(due).isEmpty() ? Deadline.NEVER : due.nanosOf(next(due));
    }

    @Override
    public StoredItem next(Due due) {
        return byTime(due).first();
    }

    @Override
    public Iterator<StoredItem> until(Due due, long nanos, long below) {
        return byTime(due).stream()
                .takeWhile(item -> due.nanosOf(item) <= nanos)
                .filter(item -> item.number() < below)
                .iterator();
    }

    @Override
    public long heldBytes() {
        return partsBytes
                + size() * BYTES_PER_ITEM
                + ((long) unready.size() + byExpiry.size()) * HeapSize.TREE_NODE
                + moved.size() * (HeapSize.TREE_NODE + HeapSize.BOXED_LONG);
    }
}
