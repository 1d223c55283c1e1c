package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.pcollections.TreePMap;

/** When the {@link FreshItems} of a queue arrived, exact to a second. A copy costs nothing. */
public final class PushTimes {
    private static final long RESOLUTION_MILLIS = 1_000;
    private static final long RESOLUTION_NANOS = TimeUnit.MILLISECONDS.toNanos(RESOLUTION_MILLIS);
    private static final long BYTES_PER_TIME = HeapSize.TREE_NODE + HeapSize.BOXED_LONG + 32;

    /** Of items whose time nobody knows. */
    private static final Time UNKNOWN = new Time(Long.MAX_VALUE, 0);

    /**
     * One moment on both clocks.
     *
     * @param stampNanos replicated time
     * @param dayMillis  time of day; 0 if it is not known
     */
    public record Time(long stampNanos, long dayMillis) {}

    /** Items from the key on arrived at the value, or less than a second later. */
    private TreePMap<Long, Time> times = TreePMap.empty();

    /** The last of {@link #times}, or {@link #UNKNOWN}. */
    private Time last = UNKNOWN;

    PushTimes copy() {
        PushTimes copy = new PushTimes();
        copy.times = times;
        copy.last = last;
        return copy;
    }

    /** Notes when the items from this number on arrive, and forgets the times before the item {@code first}. */
    void note(long number, long first, long stampNanos, long dayMillis) {
        if (!times.isEmpty()
                && stampNanos < last.stampNanos() + RESOLUTION_NANOS
                && dayMillis >= last.dayMillis()
                && dayMillis - last.dayMillis() < RESOLUTION_MILLIS) {
            return;
        }
        last = new Time(stampNanos, dayMillis);
        times = times.plus(number, last);
        Long second = times.higherKey(times.firstKey());
        while (second != null && second <= first) {
            times = times.minusFirstEntry();
            second = times.higherKey(second);
        }
    }

    /** Notes exactly when the items from this number on arrived. */
    void set(long number, Time time) {
        if (!time.equals(last)) {
            last = time;
            times = times.plus(number, time);
        }
    }

    /** Returns when this item arrived; with the largest replicated time if that is not known. */
    Time of(long number) {
        Map.Entry<Long, Time> time = times.floorEntry(number);
        return time == null ? UNKNOWN : time.getValue();
    }

    /** Returns the first number above this one that may have another time. */
    long changesAfter(long number) {
        Long next = times.higherKey(number);
        return next == null ? Long.MAX_VALUE : next;
    }

    void clear() {
        times = TreePMap.empty();
        last = UNKNOWN;
    }

    long heldBytes() {
        return times.size() * BYTES_PER_TIME;
    }

    // ---- snapshots

    void writeTo(DataOutputStream out, RecordFormat format) throws IOException {
        out.writeInt(times.size());
        for (Map.Entry<Long, Time> entry : times.entrySet()) {
            out.writeLong(entry.getKey());
            out.writeLong(entry.getValue().stampNanos());
            if (format.hasRecords()) {
                out.writeLong(entry.getValue().dayMillis());
            }
        }
    }

    static PushTimes read(DataInputStream in, RecordFormat format) throws IOException {
        PushTimes read = new PushTimes();
        for (int left = SnapshotFormat.readCount(in, "times", Integer.MAX_VALUE); left > 0; left--) {
            long number = in.readLong();
            read.last = new Time(in.readLong(), format.hasRecords() ? in.readLong() : 0);
            read.times = read.times.plus(number, read.last);
        }
        return read;
    }
}
