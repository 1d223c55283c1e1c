package org.ftqueue.statemachine.queue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.BodyList;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.pcollections.TreePMap;

/**
 * Items that were pushed and never given out, packed, in the order of their numbers. A number says how many items were pushed
 * before; those that are delayed are elsewhere and leave gaps here.
 */
final class FreshItems {
    /** As exact as the age of an item is known. */
    private static final long RESOLUTION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final BodyList items;

    /** Number of the first item; of the next push if there is none. */
    private long first;

    /** Numbers behind {@link #first} that are not here: from the key up to the value, which is not one of them. */
    private TreePMap<Long, Long> gaps;

    /** Items from the key on were pushed at the value, or less than a second later. */
    private TreePMap<Long, Long> times;

    /** Up to here the last of {@link #times} is exact enough. */
    private long timeHoldsUntil;

    /** As they are where no item was ever delayed or given out under a lease. */
    FreshItems(BodyList items, long pushed) {
        this(items, pushed - items.size(), TreePMap.empty(), TreePMap.empty());
    }

    private FreshItems(BodyList items, long first, TreePMap<Long, Long> gaps, TreePMap<Long, Long> times) {
        this.items = items;
        this.first = first;
        this.gaps = gaps;
        this.times = times;
        this.timeHoldsUntil =
                times.isEmpty() ? Long.MIN_VALUE : times.lastEntry().getValue() + RESOLUTION_NANOS;
    }

    /** Shares the items: only one of the two may be pushed to afterwards; both may be read by removing. */
    FreshItems copy() {
        return new FreshItems(items.copy(), first, gaps, times);
    }

    /** Takes back what a copy was pushed that nobody uses any more. */
    void forgetCopy() {
        items.forgetCopy();
    }

    BodyList items() {
        return items;
    }

    long heldBytes() {
        return items.heldBytes() + (gaps.size() + times.size()) * (HeapSize.TREE_NODE + 2 * HeapSize.BOXED_LONG);
    }

    /** Number of the first item, if there is one. */
    long first() {
        return first;
    }

    /** Returns the list, to add the items from this number on. */
    BodyList addingFrom(long number) {
        if (items.size() == 0) {
            first = number;
        }
        return items;
    }

    /** Notes when the items from this number on are pushed. */
    void note(long number, long stampNanos) {
        if (stampNanos >= timeHoldsUntil) {
            times = times.plus(number, stampNanos);
            timeHoldsUntil = stampNanos + RESOLUTION_NANOS;
            Long second = times.higherKey(times.firstKey());
            while (second != null && second <= first) {
                times = times.minusFirstEntry();
                second = times.higherKey(second);
            }
        }
    }

    /** Leaves out these numbers, which follow the last one. */
    void skip(long from, long to) {
        if (items.size() == 0) {
            first = to;
            return;
        }
        Map.Entry<Long, Long> last = gaps.isEmpty() ? null : gaps.lastEntry();
        gaps = gaps.plus(last != null && last.getValue() == from ? last.getKey() : (Long) from, (Long) to);
    }

    Body removeFirst() {
        Body item = items.removeFirst();
        first++;
        if (!gaps.isEmpty() && gaps.firstKey() == first) {
            first = gaps.firstEntry().getValue();
            gaps = gaps.minusFirstEntry();
        }
        if (items.size() == 0) {
            times = TreePMap.empty();
            timeHoldsUntil = Long.MIN_VALUE;
        }
        return item;
    }

    /** Since when the first item has been here; the largest number if there is none, or nobody knows. */
    long firstSinceNanos() {
        Map.Entry<Long, Long> time = times.floorEntry(first);
        return time == null ? Long.MAX_VALUE : time.getValue();
    }

    // ---- snapshots

    /** All but the items. */
    void writeNumbersTo(DataOutputStream out) throws IOException {
        out.writeLong(first);
        write(out, gaps);
        write(out, times);
    }

    private static void write(DataOutputStream out, TreePMap<Long, Long> map) throws IOException {
        out.writeInt(map.size());
        for (Map.Entry<Long, Long> entry : map.entrySet()) {
            out.writeLong(entry.getKey());
            out.writeLong(entry.getValue());
        }
    }

    static FreshItems read(DataInputStream in, ItemStore store) throws IOException {
        BodyList items = store.readList(in);
        return new FreshItems(items, in.readLong(), readMap(in, "gaps"), readMap(in, "times"));
    }

    private static TreePMap<Long, Long> readMap(DataInputStream in, String what) throws IOException {
        TreePMap<Long, Long> map = TreePMap.empty();
        for (int left = SnapshotFormat.readCount(in, what, Integer.MAX_VALUE); left > 0; left--) {
            map = map.plus(in.readLong(), in.readLong());
        }
        return map;
    }
}
