package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.pcollections.TreePMap;

/**
 * The serials whose pushes the cluster has stored. A worker process counts up from a random number, so all its serials take one range.
 * Ranges neither overlap nor touch. A serial that was added is in the set, or was added at or before {@code forgottenMillis}. Immutable.
 *
 * @param id 0 until a client has proposed one
 * @param ranges by their first serial
 */
public record SerialSet(long id, long forgottenMillis, TreePMap<Long, Range> ranges) {
    public static final SerialSet EMPTY = new SerialSet(0, 0, TreePMap.empty());
    /** Begins the set in a snapshot, in the place of a count. */
    public static final int MARK = Integer.MIN_VALUE + 1;

    public static final int MAX_RANGES = 20_000;
    /** Finding the oldest ranges passes over all, so one pass frees space for many. */
    private static final int RANGES_AFTER_TRIM = MAX_RANGES - 1_000;

    /**
     * Consecutive serials.
     *
     * @param end the serial after its last
     * @param changedMillis the latest time of day at which one of them was added
     */
    public record Range(long end, long changedMillis) {}

    public boolean contains(long serial) {
        Map.Entry<Long, Range> range = ranges.floorEntry(serial);
        return range != null && serial < range.getValue().end();
    }

    /** Returns the set with this id, unless it has one. */
    public SerialSet named(long proposed) {
        return id == 0 ? new SerialSet(proposed, forgottenMillis, ranges) : this;
    }

    /** Returns the set with a serial that it does not contain. */
    public SerialSet plus(long serial, long nowMillis) {
        Range after = ranges.getOrDefault(serial + 1, new Range(serial + 1, nowMillis));
        long first = serial;
        long changedMillis = Math.max(nowMillis, after.changedMillis());
        Map.Entry<Long, Range> before = ranges.floorEntry(serial);
        if (before != null && before.getValue().end() == serial) {
            first = before.getKey();
            changedMillis = Math.max(changedMillis, before.getValue().changedMillis());
        }
        return new SerialSet(
                id, forgottenMillis, ranges.minus(serial + 1).plus(first, new Range(after.end(), changedMillis)));
    }

    /** Returns the set within {@link #MAX_RANGES}, without the ranges that have been unchanged for longest. */
    public SerialSet trimmed() {
        if (ranges.size() <= MAX_RANGES) {
            return this;
        }
        List<Map.Entry<Long, Range>> oldest = ranges.entrySet().stream()
                .sorted(Comparator.comparingLong(range -> range.getValue().changedMillis()))
                .limit((long) ranges.size() - RANGES_AFTER_TRIM)
                .toList();
        return new SerialSet(
                id,
                Math.max(
                        forgottenMillis,
                        oldest.get(oldest.size() - 1).getValue().changedMillis()),
                ranges.minusAll(oldest.stream().map(Map.Entry::getKey).toList()));
    }

    public long heldBytes() {
        return (long) ranges.size() * TransactionOps.RANGE_BYTES;
    }

    /** Writes nothing for a set that was never used. */
    public void writeTo(DataOutputStream out) throws IOException {
        if (id == 0 && ranges.isEmpty()) {
            return;
        }
        out.writeInt(MARK);
        out.writeLong(id);
        out.writeLong(forgottenMillis);
        out.writeInt(ranges.size());
        for (Map.Entry<Long, Range> range : ranges.entrySet()) {
            out.writeLong(range.getKey());
            out.writeLong(range.getValue().end());
            out.writeLong(range.getValue().changedMillis());
        }
    }

    /** Reads what follows the {@link #MARK}. */
    public static SerialSet read(DataInputStream in) throws IOException {
        long id = in.readLong();
        long forgottenMillis = in.readLong();
        TreePMap<Long, Range> ranges = TreePMap.empty();
        long end = 0;
        for (int left = SnapshotFormat.readCount(in, "ranges of serials", MAX_RANGES); left > 0; left--) {
            long first = in.readLong();
            Range range = new Range(in.readLong(), in.readLong());
            if (first <= end || range.end() <= first) {
                throw new IOException("snapshot is damaged: the ranges of serials are not in order");
            }
            end = range.end();
            ranges = ranges.plus(first, range);
        }
        return new SerialSet(id, forgottenMillis, ranges);
    }
}
