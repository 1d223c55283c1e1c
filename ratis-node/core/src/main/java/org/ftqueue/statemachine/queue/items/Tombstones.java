package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.pcollections.TreePMap;

/**
 * The items that were removed from the middle of a list whose bodies are still there. Immutable.
 *
 * @param ranges their numbers: from the key up to the value, which is not one of them
 * @param count  how many they are
 * @param bytes  the sum of their lengths
 */
record Tombstones(TreePMap<Long, Long> ranges, long count, long bytes) {
    static final Tombstones NONE = new Tombstones(TreePMap.empty(), 0, 0);

    boolean contains(long number) {
        Map.Entry<Long, Long> range = count == 0 ? null : ranges.floorEntry(number);
        return range != null && number < range.getValue();
    }

    /** Returns the first number above this tombstone that is none. */
    long endOf(long number) {
        return Objects.requireNonNull(ranges.floorEntry(number)).getValue();
    }

    /** Returns these with one more item, of this length. */
    Tombstones plus(long number, int length) {
        Map.Entry<Long, Long> before = ranges.floorEntry(number);
        long from = before != null && before.getValue() == number ? before.getKey() : number;
        long to = ranges.getOrDefault(number + 1, number + 1);
        return new Tombstones(ranges.minus(number + 1).plus(from, to), count + 1, bytes + length);
    }

    /** Returns how many items in a row begin with the lowest number, if that is this one; otherwise 0. */
    long runAt(long number) {
        return count == 0 || ranges.firstKey() != number
                ? 0
                : ranges.firstEntry().getValue() - number;
    }

    /** Returns these without the items of {@link #runAt}, whose bodies had so many bytes. */
    Tombstones withoutFirstRun(long runBytes) {
        long left = count - runAt(ranges.firstKey());
        return left == 0 ? NONE : new Tombstones(ranges.minusFirstEntry(), left, bytes - runBytes);
    }

    long heldBytes() {
        return ranges.size() * (HeapSize.TREE_NODE + 2 * HeapSize.BOXED_LONG);
    }

    // ---- snapshots

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(ranges.size());
        for (Map.Entry<Long, Long> range : ranges.entrySet()) {
            out.writeLong(range.getKey());
            out.writeLong(range.getValue());
        }
        out.writeLong(bytes);
    }

    static Tombstones read(DataInputStream in) throws IOException {
        TreePMap<Long, Long> ranges = TreePMap.empty();
        long count = 0;
        for (int left = SnapshotFormat.readCount(in, "deleted ranges", Integer.MAX_VALUE); left > 0; left--) {
            long from = in.readLong();
            long to = in.readLong();
            ranges = ranges.plus(from, to);
            count += to - from;
        }
        long bytes = in.readLong();
        return count == 0 ? NONE : new Tombstones(ranges, count, bytes);
    }
}
