package org.ftqueue.statemachine.queue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The items of one queue that have a state of their own. Each change costs O(log n); a copy costs nothing. */
final class TrackedItems {
    /** Beside its bytes: the record, its place by number, and the header and on average half the padding of its array. */
    private static final long BYTES_PER_ITEM = 40 + HeapSize.TREE_NODE + HeapSize.BOXED_LONG + HeapSize.bytes(0) + 4;

    private TreePMap<Long, TrackedItem> ready = TreePMap.empty();
    private TreePMap<Long, TrackedItem> unready = TreePMap.empty();

    /** The same as {@link #unready}. */
    private TreePSet<TrackedItem> schedule = TreePSet.empty(TrackedItem.BY_TIME);

    /** How many of {@link #unready} a worker has. */
    private int leased;

    private long bytes;

    TrackedItems copy() {
        TrackedItems copy = new TrackedItems();
        copy.ready = ready;
        copy.unready = unready;
        copy.schedule = schedule;
        copy.leased = leased;
        copy.bytes = bytes;
        return copy;
    }

    int readyCount() {
        return ready.size();
    }

    /** Returns how many ready items have a lower number. */
    int readyCountBelow(long number) {
        return ready.headMap(number, false).size();
    }

    int leasedCount() {
        return leased;
    }

    int delayedCount() {
        return unready.size() - leased;
    }

    int size() {
        return ready.size() + unready.size();
    }

    /** Sum of the lengths of the items. */
    long bytes() {
        return bytes;
    }

    long heldBytes() {
        return bytes + size() * BYTES_PER_ITEM + schedule.size() * HeapSize.TREE_NODE;
    }

    Stream<TrackedItem> all() {
        return Stream.concat(ready.values().stream(), unready.values().stream());
    }

    /** The item, or null. */
    TrackedItem get(long number) {
        TrackedItem item = unready.get(number);
        return item == null ? ready.get(number) : item;
    }

    /** The ready one with the lowest number, or null. */
    TrackedItem firstReady() {
        return ready.isEmpty() ? null : ready.firstEntry().getValue();
    }

    /** The one that becomes ready next, or null. */
    TrackedItem nextReady() {
        return schedule.isEmpty() ? null : schedule.first();
    }

    /** When {@link #nextReady} becomes ready, or {@link Schedule#NEVER}. */
    long nextReadyNanos() {
        return schedule.isEmpty() ? Schedule.NEVER : schedule.first().readyAtNanos();
    }

    void addReady(TrackedItem item) {
        ready = ready.plus(item.number(), item);
        bytes += item.item().length;
    }

    void addUnready(TrackedItem item) {
        unready = unready.plus(item.number(), item);
        schedule = schedule.plus(item);
        leased += item.leaseHolds() ? 1 : 0;
        bytes += item.item().length;
    }

    /** @param item as it is here */
    void remove(TrackedItem item) {
        if (unready.containsKey(item.number())) {
            unready = unready.minus(item.number());
            schedule = schedule.minus(item);
            leased -= item.leaseHolds() ? 1 : 0;
        } else {
            ready = ready.minus(item.number());
        }
        bytes -= item.item().length;
    }

    // ---- snapshots

    void writeTo(DataOutputStream out) throws IOException {
        write(out, ready.values());
        write(out, unready.values());
    }

    private static void write(DataOutputStream out, Collection<TrackedItem> items) throws IOException {
        out.writeInt(items.size());
        for (TrackedItem item : items) {
            out.writeLong(item.number());
            out.writeInt(item.deliveries());
            out.writeBoolean(item.leaseHolds());
            out.writeLong(item.readyAtNanos());
            SnapshotFormat.writeBytes(out, item.item());
        }
    }

    static TrackedItems read(DataInputStream in) throws IOException {
        TrackedItems items = new TrackedItems();
        for (int left = SnapshotFormat.readCount(in, "ready items", Integer.MAX_VALUE); left > 0; left--) {
            items.addReady(readItem(in));
        }
        for (int left = SnapshotFormat.readCount(in, "unready items", Integer.MAX_VALUE); left > 0; left--) {
            items.addUnready(readItem(in));
        }
        return items;
    }

    private static TrackedItem readItem(DataInputStream in) throws IOException {
        long number = in.readLong();
        int deliveries = in.readInt();
        boolean leaseHolds = in.readBoolean();
        long readyAtNanos = in.readLong();
        byte[] item = SnapshotFormat.readBytes(in, "item", Item.MAX_BYTES);
        return new TrackedItem(number, item, deliveries, leaseHolds, readyAtNanos);
    }
}
