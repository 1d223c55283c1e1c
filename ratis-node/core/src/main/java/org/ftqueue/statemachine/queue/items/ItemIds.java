package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import org.ftqueue.api.ItemId;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.pcollections.TreePMap;

/**
 * Derives the ids of the items that were pushed to one queue from their numbers, so that an id takes no memory. Immutable.
 *
 * @param eras the {@code IdEra} of the items from the key on; 0 before the first key. Grows by two with each restore
 * @param last the era of the newest item
 */
public record ItemIds(TreePMap<Long, Integer> eras, int last) {
    public static final ItemIds FIRST = new ItemIds(TreePMap.empty(), 0);

    /** Stands for the era of the numbers that a restore has left out. Versions before 0.7.0 read it as an era without items. */
    private static final int SKIPPED = -1;

    /** Returns these, without the numbers from {@code first} to below {@code end}. */
    public ItemIds skipping(long first, long end) {
        return new ItemIds(eras.plus(first, SKIPPED).plus(end, last), last);
    }

    /** Returns how many numbers were left out. */
    public long skipped() {
        return eras.isEmpty()
                ? 0
                : eras.headMap(eras.lastKey()).entrySet().stream()
                        .filter(era -> era.getValue() == SKIPPED)
                        .mapToLong(era -> eras.higherKey(era.getKey()) - era.getKey())
                        .sum();
    }

    /** Returns these, with the items from this number on in this era. */
    public ItemIds from(long number, int era) {
        return era == last ? this : new ItemIds(eras.plus(number, era), era);
    }

    public ItemId of(int queueId, long number) {
        Map.Entry<Long, Integer> era = eras.floorEntry(number);
        return new ItemId(queueId, number, era == null ? 0 : era.getValue());
    }

    public long heldBytes() {
        return eras.isEmpty() ? 0 : 48 + eras.size() * (HeapSize.TREE_NODE + HeapSize.BOXED_LONG + HeapSize.WRAPPER);
    }

    public void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(eras.size());
        for (Map.Entry<Long, Integer> era : eras.entrySet()) {
            out.writeLong(era.getKey());
            out.writeInt(era.getValue());
        }
    }

    public static ItemIds read(DataInputStream in) throws IOException {
        ItemIds ids = FIRST;
        for (int left = SnapshotFormat.readCount(in, "eras", Integer.MAX_VALUE); left > 0; left--) {
            long number = in.readLong();
            int era = in.readInt();
            ids = new ItemIds(ids.eras().plus(number, era), era);
        }
        return ids;
    }
}
