package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.pcollections.TreePMap;

/**
 * The dead letters that are back at their places in one queue. Their deliveries count from 1 again, so their leases name another number
 * than their place: no lease from before is valid once more. Immutable.
 */
record ReturnedItems(TreePMap<Long, Long> leaseNumberByPlace, TreePMap<Long, Long> placeByLeaseNumber) {
    static final ReturnedItems NONE = new ReturnedItems(TreePMap.empty(), TreePMap.empty());

    private static final long OBJECT_BYTES = 3 * 24;
    private static final long BYTES_PER_ITEM = 2 * (HeapSize.TREE_NODE + HeapSize.BOXED_LONG);

    /** Returns the number that the leases of the item at this place name. */
    long leaseNumberAt(long place) {
        return leaseNumberByPlace.isEmpty() ? place : leaseNumberByPlace.getOrDefault(place, place);
    }

    /** Returns the place of the item whose leases name this number; {@link StoredItem#NO_NUMBER} if its item has been a dead letter since. */
    long placeOf(long leaseNumber) {
        if (leaseNumberByPlace.isEmpty()) {
            return leaseNumber;
        }
        return leaseNumberByPlace.containsKey(leaseNumber)
                ? StoredItem.NO_NUMBER
                : placeByLeaseNumber.getOrDefault(leaseNumber, leaseNumber);
    }

    ReturnedItems plus(Long place, Long leaseNumber) {
        return new ReturnedItems(
                leaseNumberByPlace.plus(place, leaseNumber), placeByLeaseNumber.plus(leaseNumber, place));
    }

    ReturnedItems minus(long place) {
        Long leaseNumber = leaseNumberByPlace.isEmpty() ? null : leaseNumberByPlace.get(place);
        if (leaseNumber == null) {
            return this;
        }
        return leaseNumberByPlace.size() == 1
                ? NONE
                : new ReturnedItems(leaseNumberByPlace.minus(place), placeByLeaseNumber.minus(leaseNumber));
    }

    /** Leaves out the items of a part. A returned item gets only into a part of its own group, whose gaps are known. */
    ReturnedItems minus(ColdPart part) {
        ReturnedItems rest = this;
        if (part.groups().only() != null) {
            for (long place : leaseNumberByPlace
                    .subMap(part.first(), true, part.last(), true)
                    .keySet()) {
                rest = part.ceiling(place) == place ? rest.minus(place) : rest;
            }
        }
        return rest;
    }

    long heldBytes() {
        return leaseNumberByPlace.isEmpty() ? 0 : OBJECT_BYTES + leaseNumberByPlace.size() * BYTES_PER_ITEM;
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(leaseNumberByPlace.size());
        for (Map.Entry<Long, Long> item : leaseNumberByPlace.entrySet()) {
            out.writeLong(item.getKey());
            out.writeLong(item.getValue());
        }
    }

    static ReturnedItems read(DataInputStream in) throws IOException {
        ReturnedItems items = NONE;
        for (int left = SnapshotFormat.readCount(in, "returned items", Integer.MAX_VALUE); left > 0; left--) {
            items = items.plus(in.readLong(), in.readLong());
        }
        return items;
    }
}
