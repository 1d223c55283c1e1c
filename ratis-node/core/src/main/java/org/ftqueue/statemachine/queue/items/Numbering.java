package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.pcollections.TreePMap;

/** Maps the numbers of items to their places in a list of bodies, from which some numbers are missing. A copy costs nothing. */
final class Numbering {
    private static final long BYTES_PER_GAP = HeapSize.TREE_NODE + HeapSize.BOXED_LONG + 32;

    /**
     * Numbers that the list lacks.
     *
     * @param to       the first number after them
     * @param position how many bodies the list ever had before that of {@code to}
     */
    private record Gap(long to, long position) {}

    /** Number of the first body; of the next push if there is none. */
    private long first;

    /** How many bodies were removed from the list. Only differences matter, so it is not stored. */
    private long removed;

    /** By their first numbers, which are all above {@link #first}. */
    private TreePMap<Long, Gap> gaps = TreePMap.empty();

    Numbering(long first) {
        this.first = first;
    }

    Numbering copy() {
        Numbering copy = new Numbering(first);
        copy.removed = removed;
        copy.gaps = gaps;
        return copy;
    }

    long first() {
        return first;
    }

    /** Must be called only while the list is empty. */
    void beginAt(long number) {
        first = number;
    }

    /** Leaves out these numbers, which follow the last of so many bodies. */
    void skip(long from, long to, long bodies) {
        if (bodies == 0) {
            first = to;
            return;
        }
        Map.Entry<Long, Gap> last = gaps.isEmpty() ? null : gaps.lastEntry();
        long key = last != null && last.getValue().to() == from ? last.getKey() : from;
        gaps = gaps.plus(key, new Gap(to, removed + bodies));
    }

    /** Must be called when the first body is removed. */
    void advance() {
        removed++;
        first++;
        if (!gaps.isEmpty() && gaps.firstKey() == first) {
            first = gaps.firstEntry().getValue().to();
            gaps = gaps.minusFirstEntry();
        }
    }

    /** Returns the lowest number from this one on that is neither removed nor left out. */
    long ceiling(long number) {
        Map.Entry<Long, Gap> gap = gaps.isEmpty() ? null : gaps.floorEntry(number);
        return Math.max(number, gap == null ? first : gap.getValue().to());
    }

    /** Returns the index in the list of a number that {@link #ceiling} returned; it may be past the end. */
    long indexOf(long number) {
        Map.Entry<Long, Gap> gap = gaps.floorEntry(number);
        return gap == null
                ? number - first
                : gap.getValue().position() - removed + (number - gap.getValue().to());
    }

    long heldBytes() {
        return gaps.size() * BYTES_PER_GAP;
    }

    // ---- snapshots

    void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(first);
        out.writeInt(gaps.size());
        for (Map.Entry<Long, Gap> gap : gaps.entrySet()) {
            out.writeLong(gap.getKey());
            out.writeLong(gap.getValue().to());
        }
    }

    static Numbering read(DataInputStream in) throws IOException {
        Numbering read = new Numbering(in.readLong());
        Gap previous = new Gap(read.first, 0);
        for (int left = SnapshotFormat.readCount(in, "gaps", Integer.MAX_VALUE); left > 0; left--) {
            long from = in.readLong();
            previous = new Gap(in.readLong(), previous.position() + from - previous.to());
            read.gaps = read.gaps.plus(from, previous);
        }
        return read;
    }
}
