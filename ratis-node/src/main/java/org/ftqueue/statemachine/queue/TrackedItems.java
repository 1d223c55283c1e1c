package org.ftqueue.statemachine.queue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.stream.Stream;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The items of one queue that have a state of their own. Each change costs O(log n); a copy costs nothing. */
final class TrackedItems {
    /** Beside its body: the record and its place by number. */
    private static final long BYTES_PER_ITEM = 40 + HeapSize.TREE_NODE + HeapSize.BOXED_LONG;

    private TreePMap<Long, StoredItem> ready = TreePMap.empty();
    private TreePMap<Long, StoredItem> unready = TreePMap.empty();

    /** The same as {@link #unready}. */
    private TreePSet<StoredItem> schedule = TreePSet.empty(StoredItem.BY_TIME);

    /** How many of {@link #unready} a worker has. */
    private int leased;

    private long bytes;
    private long bodyHeapBytes;

    TrackedItems copy() {
        TrackedItems copy = new TrackedItems();
        copy.ready = ready;
        copy.unready = unready;
        copy.schedule = schedule;
        copy.leased = leased;
        copy.bytes = bytes;
        copy.bodyHeapBytes = bodyHeapBytes;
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
        return bodyHeapBytes + size() * BYTES_PER_ITEM + schedule.size() * HeapSize.TREE_NODE;
    }

    Stream<StoredItem> all() {
        return Stream.concat(ready.values().stream(), unready.values().stream());
    }

    /** The item, or null. */
    StoredItem get(long number) {
        StoredItem item = unready.get(number);
        return item == null ? ready.get(number) : item;
    }

    /** The ready one with the lowest number, or null. */
    StoredItem firstReady() {
        return ready.isEmpty() ? null : ready.firstEntry().getValue();
    }

    /** The one that becomes ready next, or null. */
    StoredItem nextReady() {
        return schedule.isEmpty() ? null : schedule.first();
    }

    /** When {@link #nextReady} becomes ready, or {@link Schedule#NEVER}. */
    long nextReadyNanos() {
        return schedule.isEmpty() ? Schedule.NEVER : schedule.first().readyAtNanos();
    }

    void addReady(StoredItem item) {
        ready = ready.plus(item.number(), item);
        count(item, 1);
    }

    void addUnready(StoredItem item) {
        unready = unready.plus(item.number(), item);
        schedule = schedule.plus(item);
        leased += item.leaseHolds() ? 1 : 0;
        count(item, 1);
    }

    /** @param item as it is here */
    void remove(StoredItem item) {
        if (unready.containsKey(item.number())) {
            unready = unready.minus(item.number());
            schedule = schedule.minus(item);
            leased -= item.leaseHolds() ? 1 : 0;
        } else {
            ready = ready.minus(item.number());
        }
        count(item, -1);
    }

    private void count(StoredItem item, int sign) {
        bytes += (long) sign * item.body().length();
        bodyHeapBytes += sign * item.body().heldBytes();
    }

    // ---- snapshots

    void writeTo(DataOutputStream out, ItemStore store) throws IOException {
        write(out, store, ready.values());
        write(out, store, unready.values());
    }

    private static void write(DataOutputStream out, ItemStore store, Collection<StoredItem> items) throws IOException {
        out.writeInt(items.size());
        for (StoredItem item : items) {
            out.writeLong(item.number());
            out.writeInt(item.deliveries());
            out.writeBoolean(item.leaseHolds());
            out.writeLong(item.readyAtNanos());
            store.write(out, item.body());
        }
    }

    static TrackedItems read(DataInputStream in, ItemStore store) throws IOException {
        TrackedItems items = new TrackedItems();
        for (int left = SnapshotFormat.readCount(in, "ready items", Integer.MAX_VALUE); left > 0; left--) {
            items.addReady(readItem(in, store));
        }
        for (int left = SnapshotFormat.readCount(in, "unready items", Integer.MAX_VALUE); left > 0; left--) {
            items.addUnready(readItem(in, store));
        }
        return items;
    }

    private static StoredItem readItem(DataInputStream in, ItemStore store) throws IOException {
        long number = in.readLong();
        int deliveries = in.readInt();
        boolean leaseHolds = in.readBoolean();
        long readyAtNanos = in.readLong();
        return new StoredItem(number, store.read(in), deliveries, leaseHolds, readyAtNanos);
    }
}
