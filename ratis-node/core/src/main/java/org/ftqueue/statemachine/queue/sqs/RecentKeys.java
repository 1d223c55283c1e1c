package org.ftqueue.statemachine.queue.sqs;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.jspecify.annotations.Nullable;

/**
 * Remembers two numbers under each key for a fixed time, in 40 bytes. When it is full, it forgets the oldest key.
 *
 * <p>Rows are only appended, so a frozen view shares their pages. Each row names the previous one of its hash bucket. A search ends at
 * the first row that was forgotten, so forgetting needs no change of the buckets. Their number follows that of the rows, so a
 * table that is trimmed to a small heap is small.
 */
public final class RecentKeys {
    private static final int PAGE_ROWS = 256;
    private static final int ROWS_PER_BUCKET_WHEN_FULL = 32;
    private static final int LEAST_ROWS_PER_BUCKET = 2;

    // The words of a row. The last has the detail in its upper half, and the distance to the previous row in its lower.
    private static final int HIGH = 0;
    private static final int LOW = 1;
    private static final int END_NANOS = 2;
    private static final int VALUE = 3;
    private static final int DETAIL_AND_LINK = 4;
    private static final int WORDS = 5;

    private final int capacity;
    private final long lifeNanos;

    /** Is replaced, never changed. Begins with the page of row {@link #first}. */
    private long[][] pages = {};

    /** The newest row of each bucket; 0 for none. */
    private long[] buckets = {};

    private long first = PAGE_ROWS;
    private long end = first;

    /** 128 bits of a cryptographic hash. */
    public record Key(long high, long low) {
        /** Returns a key for a further row that belongs to this one. */
        Key plus(int places) {
            return new Key(high, low + places);
        }
    }

    /** The numbers under a key. */
    public record Row(long value, int detail) {}

    /** Creates an empty table; {@code capacity} is a power of two, at least 32. */
    public RecentKeys(int capacity, long lifeNanos) {
        this.capacity = capacity;
        this.lifeNanos = lifeNanos;
    }

    boolean isEmpty() {
        return first == end;
    }

    /** Returns whether it has reached its capacity, halved so many times. */
    public boolean isFull(int halvings) {
        return end - first >= capacity >> halvings;
    }

    long size() {
        return end - first;
    }

    /** Forgets the oldest rows beyond its capacity, halved so many times. */
    void trim(int halvings) {
        if (isFull(halvings)) {
            forgetBefore(end - (capacity >> halvings));
        }
    }

    public long heldBytes() {
        return isEmpty() ? 0 : ((end - first + PAGE_ROWS) * WORDS + mostBuckets()) * Long.BYTES;
    }

    private int mostBuckets() {
        return (int) Math.min(capacity / ROWS_PER_BUCKET_WHEN_FULL, (end - first) / LEAST_ROWS_PER_BUCKET + 1);
    }

    /** Links all rows anew if the buckets are too many or too few. A frozen view reads no link. */
    private void fitBuckets() {
        // Half of the most, so that a table of steady size is not linked again and again.
        long wanted = Math.min(mostBuckets(), (end - first) / (2 * LEAST_ROWS_PER_BUCKET) + 1);
        if (buckets.length > mostBuckets() || 2L * buckets.length <= wanted) {
            buckets = new long[(int) Long.highestOneBit(wanted)];
            for (long row = first; row < end; row++) {
                link(row);
            }
        }
    }

    private void link(long row) {
        long[] page = pageOf(pages, first, row);
        int at = offsetOf(row);
        int bucket = bucket(page[at + LOW]);
        page[at + DETAIL_AND_LINK] =
                (page[at + DETAIL_AND_LINK] & (-1L << 32)) | Math.min(row - buckets[bucket], Integer.MAX_VALUE);
        buckets[bucket] = row;
    }

    /** Returns the newest row with this key, or null. */
    public @Nullable Row get(Key key) {
        for (long row = isEmpty() ? 0 : buckets[bucket(key.low())]; row >= first; ) {
            long[] page = pageOf(pages, first, row);
            int at = offsetOf(row);
            if (page[at + LOW] == key.low() && page[at + HIGH] == key.high()) {
                return new Row(page[at + VALUE], (int) (page[at + DETAIL_AND_LINK] >> 32));
            }
            row -= (int) page[at + DETAIL_AND_LINK];
        }
        return null;
    }

    /** Adds a row, which hides earlier ones with its key. Times must not decrease. */
    public void put(Key key, long value, int detail, long stampNanos) {
        if (isFull(0)) {
            forgetBefore(first + 1);
        }
        fitBuckets();
        if (end % PAGE_ROWS == 0) {
            pages = Arrays.copyOf(pages, pages.length + 1);
            pages[pages.length - 1] = new long[PAGE_ROWS * WORDS];
        }
        long[] page = pageOf(pages, first, end);
        int at = offsetOf(end);
        page[at + HIGH] = key.high();
        page[at + LOW] = key.low();
        page[at + END_NANOS] = stampNanos + lifeNanos;
        page[at + VALUE] = value;
        page[at + DETAIL_AND_LINK] = (long) detail << 32;
        link(end++);
    }

    /** Forgets the rows whose time is over. */
    public void timePasses(long stampNanos) {
        long row = first;
        while (row < end && pageOf(pages, first, row)[offsetOf(row) + END_NANOS] <= stampNanos) {
            row++;
        }
        if (row > first) {
            forgetBefore(row);
        }
    }

    private void forgetBefore(long row) {
        int gone = (int) (row / PAGE_ROWS - first / PAGE_ROWS);
        pages = gone == 0 ? pages : Arrays.copyOfRange(pages, gone, pages.length);
        first = row;
        if (isEmpty()) {
            clear();
        } else {
            fitBuckets();
        }
    }

    public void clear() {
        pages = new long[0][];
        buckets = new long[0];
        first = PAGE_ROWS;
        end = first;
    }

    private int bucket(long low) {
        return (int) low & (buckets.length - 1);
    }

    private static long[] pageOf(long[][] pages, long first, long row) {
        return pages[(int) (row / PAGE_ROWS - first / PAGE_ROWS)];
    }

    private static int offsetOf(long row) {
        return (int) (row % PAGE_ROWS) * WORDS;
    }

    // ---- snapshots

    /** The rows at one moment; any thread may write them. */
    public record Frozen(long[][] pages, long first, long end) {
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeInt((int) (end - first));
            for (long row = first; row < end; row++) {
                long[] page = pageOf(pages, first, row);
                int at = offsetOf(row);
                out.writeLong(page[at + HIGH]);
                out.writeLong(page[at + LOW]);
                out.writeLong(page[at + VALUE]);
                out.writeInt((int) (page[at + DETAIL_AND_LINK] >> 32));
                out.writeLong(page[at + END_NANOS]);
            }
        }
    }

    public Frozen freeze() {
        return new Frozen(pages, first, end);
    }

    /** Fills an empty table with what {@link Frozen#writeTo} wrote. */
    public void read(DataInputStream in) throws IOException {
        for (int left = SnapshotFormat.readCount(in, "recent keys", capacity); left > 0; left--) {
            put(new Key(in.readLong(), in.readLong()), in.readLong(), in.readInt(), in.readLong() - lifeNanos);
        }
    }
}
