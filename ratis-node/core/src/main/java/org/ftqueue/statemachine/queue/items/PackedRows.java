package org.ftqueue.statemachine.queue.items;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.statemachine.machine.HeapSize;
import org.jspecify.annotations.Nullable;

/**
 * {@link Row}s in the order of their keys, which are not negative, at a few bytes each. It is a binary trie whose leaves are byte
 * arrays. Each node knows the tags and the earliest times below it, so no second index is needed to find a row by these. The time of
 * a row is its first number, and counts for the timer whose bit is in its tags.
 *
 * <p>Immutable: a change copies one leaf and its path. The shape depends on the order of the changes, so replicas must not decide
 * anything by {@link #heldBytes}.
 */
abstract sealed class PackedRows {
    /** The number of the timer after 0, 1 and 2. Stored rows use the tags in between. */
    static final int FOURTH_TIMER = 7;

    /** The bits of the tags that have the numbers of the timers. A row has at most one. */
    static final int TIMER_TAGS = 7 | 1 << FOURTH_TIMER;

    /** What {@link #tagsOf} returns for a key that no row has. */
    static final int ABSENT = -1;

    private static final int MOST_ROWS = 128;
    private static final int MOST_BYTES = 8 << 10;
    private static final int NODE_BYTES = 88;

    // Each is set only while its node is made.
    long first = Long.MAX_VALUE;
    long last = -1;
    int size;
    int tags;
    private long earliest0 = Deadline.NEVER;
    private long earliest1 = Deadline.NEVER;
    private long earliest2 = Deadline.NEVER;
    private long earliestFourth = Deadline.NEVER;

    /** The cache of {@link OldestReady}, which any thread may set. It takes the padding of a node. */
    int oldestAt;

    static PackedRows empty() {
        return Leaf.EMPTY;
    }

    /** Returns them with a row whose key none of them has. */
    abstract PackedRows plus(Row row);

    /** Returns them without the row of this key, which must exist. */
    abstract PackedRows minus(long key);

    abstract long heldBytes();

    /** Returns the earliest time of this timer, or {@link Deadline#NEVER}. */
    final long earliest(int timer) {
        return timer == 0 ? earliest0 : timer == 1 ? earliest1 : timer == 2 ? earliest2 : earliestFourth;
    }

    final void noteTime(int rowTags, long time) {
        earliest0 = (rowTags & 1) == 0 ? earliest0 : Math.min(earliest0, time);
        earliest1 = (rowTags & 2) == 0 ? earliest1 : Math.min(earliest1, time);
        earliest2 = (rowTags & 4) == 0 ? earliest2 : Math.min(earliest2, time);
        earliestFourth = (rowTags & 1 << FOURTH_TIMER) == 0 ? earliestFourth : Math.min(earliestFourth, time);
    }

    final void noteTimes(PackedRows rows) {
        earliest0 = Math.min(earliest0, rows.earliest0);
        earliest1 = Math.min(earliest1, rows.earliest1);
        earliest2 = Math.min(earliest2, rows.earliest2);
        earliestFourth = Math.min(earliestFourth, rows.earliestFourth);
    }

    final void note(long lowest, long highest, int count, int theirTags) {
        first = Math.min(first, lowest);
        last = Math.max(last, highest);
        size += count;
        tags |= theirTags;
    }

    final void note(PackedRows rows) {
        note(rows.first, rows.last, rows.size, rows.tags);
        noteTimes(rows);
    }

    final void note(Row row) {
        note(row.key(), row.key(), 1, row.tags());
        if ((row.tags() & TIMER_TAGS) != 0) {
            noteTime(row.tags(), row.numbers()[0]);
        }
    }

    /** Returns the first leaf that ends at or after the key, or else the last one. */
    private Leaf leafFrom(long key) {
        PackedRows node = this;
        while (node instanceof Fork fork) {
            node = key <= fork.low.last ? fork.low : fork.high;
        }
        return (Leaf) node;
    }

    /** Returns the lowest key from this one on; the largest number if there is none. */
    final long ceiling(long key) {
        if (key <= first || key > last) {
            return key <= first ? first : Long.MAX_VALUE;
        }
        Leaf leaf = leafFrom(key);
        return leaf.seek(key).key(leaf.baseKey);
    }

    final @Nullable Row get(long key) {
        if (key < first || key > last) {
            return null;
        }
        Leaf leaf = leafFrom(key);
        RowReader reader = leaf.seek(key);
        return reader.key(leaf.baseKey) == key ? reader.row(leaf.base()) : null;
    }

    /** Returns the tags of the row with this key, or {@link #ABSENT}. */
    final int tagsOf(long key) {
        if (key < first || key > last) {
            return ABSENT;
        }
        Leaf leaf = leafFrom(key);
        RowReader reader = leaf.seek(key);
        return reader.key(leaf.baseKey) == key ? reader.tags() : ABSENT;
    }

    /** Returns the row with the earliest time of a timer that has one; of several, that with the lowest key. */
    final Row earliestRow(int timer) {
        long time = earliest(timer);
        PackedRows node = this;
        while (node instanceof Fork fork) {
            node = fork.low.earliest(timer) == time ? fork.low : fork.high;
        }
        Row base = ((Leaf) node).base();
        for (RowReader reader = ((Leaf) node).reader(); reader.next(); ) {
            if ((reader.tags() & (1 << timer)) != 0 && reader.number(base, 0) == time) {
                return reader.row(base);
            }
        }
        throw new IllegalStateException("timer " + timer + " has no row");
    }

    /** Returns the highest bit in which its keys differ. */
    final long bit() {
        return Long.highestOneBit(first ^ last);
    }

    /** Returns whether the key differs from its keys in a bit that all of them share. */
    final boolean isOutside(long key) {
        return Long.highestOneBit(first ^ key) > bit();
    }

    final PackedRows beside(Row outside) {
        PackedRows other = of(List.of(outside));
        return outside.key() < first ? new Fork(other, this) : new Fork(this, other);
    }

    private static PackedRows of(List<Row> sorted) {
        Row base = sorted.get(sorted.size() / 2);
        for (Row row : sorted) {
            base = base.filledFrom(row);
        }
        WireWriter out = new WireWriter(32 * sorted.size());
        for (Row row : sorted) {
            row.writeTo(out, base);
        }
        Leaf leaf = new Leaf(base.key(), Leaf.encodeBase(base), out.toByteArray());
        sorted.forEach(leaf::note);
        return leaf;
    }

    /** The keys of the two sides differ first in {@link #bit}. */
    static final class Fork extends PackedRows {
        final PackedRows low;
        final PackedRows high;
        private final long heldBytes;

        private Fork(PackedRows low, PackedRows high) {
            this.low = low;
            this.high = high;
            this.heldBytes = NODE_BYTES + low.heldBytes() + high.heldBytes();
            note(low);
            note(high);
        }

        @Override
        PackedRows plus(Row row) {
            if (isOutside(row.key())) {
                return beside(row);
            }
            return (row.key() & bit()) == 0 ? new Fork(low.plus(row), high) : new Fork(low, high.plus(row));
        }

        @Override
        PackedRows minus(long key) {
            return key <= low.last ? join(low.minus(key), high) : join(low, high.minus(key));
        }

        private static PackedRows join(PackedRows low, PackedRows high) {
            if (low.size == 0 || high.size == 0) {
                return low.size == 0 ? high : low;
            } else if (low.size + high.size <= MOST_ROWS * 3 / 4
                    && low instanceof Leaf one
                    && high instanceof Leaf other
                    && one.rows.length + other.rows.length <= MOST_BYTES / 2) {
                List<Row> all = one.decode();
                all.addAll(other.decode());
                PackedRows merged = PackedRows.of(all);
                // Each side may have a long text in its base that the other lacks.
                if (merged.heldBytes() <= NODE_BYTES + low.heldBytes() + high.heldBytes()) {
                    return merged;
                }
            }
            return new Fork(low, high);
        }

        @Override
        long heldBytes() {
            return heldBytes;
        }
    }

    /** Its base {@linkplain Row#covers covers} all its rows. */
    static final class Leaf extends PackedRows {
        private static final Leaf EMPTY = new Leaf(0, Row.NO_TEXT, Row.NO_TEXT);

        private final long baseKey;

        /** The counts of numbers and of texts, and the base as it differs from a blank row; empty if the rows have no columns. */
        private final byte[] base;

        private final byte[] rows;

        private Leaf(long baseKey, byte[] base, byte[] rows) {
            this.baseKey = baseKey;
            this.base = base;
            this.rows = rows;
        }

        private static byte[] encodeBase(Row base) {
            if (base.numbers().length == 0) {
                return Row.NO_TEXT;
            }
            WireWriter out = new WireWriter(96).u8(base.numbers().length).u8(base.texts().length);
            base.writeTo(out, Row.blank(base.key(), base.numbers().length, base.texts().length));
            return out.toByteArray();
        }

        Row base() {
            RowReader reader = new RowReader(base, 2);
            return reader.next() ? reader.row(Row.blank(baseKey, base[0], base[1])) : Row.blank(baseKey, 0, 0);
        }

        RowReader reader() {
            return readerAt(0);
        }

        RowReader readerAt(int offset) {
            return new RowReader(rows, offset);
        }

        /** Returns a reader at the first row from this key on, which must exist. */
        private RowReader seek(long key) {
            RowReader reader = reader();
            while (reader.next()) {
                if (reader.key(baseKey) >= key) {
                    return reader;
                }
            }
            throw new IllegalStateException("no row has the key " + key);
        }

        private List<Row> decode() {
            List<Row> all = new ArrayList<>(size);
            Row common = base();
            for (RowReader reader = reader(); reader.next(); ) {
                all.add(reader.row(common));
            }
            return all;
        }

        @Override
        PackedRows plus(Row row) {
            if (size == 0) {
                return PackedRows.of(List.of(row));
            } else if (size >= MOST_ROWS || rows.length >= MOST_BYTES) {
                return isOutside(row.key()) ? beside(row) : split().plus(row);
            }
            Row before = base();
            Row after = before.filledFrom(row);
            WireWriter added = new WireWriter(48);
            row.writeTo(added, after);
            int at = row.key() > last ? rows.length : seek(row.key()).start();
            byte[] longer = replace(at, at, added.length());
            System.arraycopy(added.array(), 0, longer, at, added.length());
            Leaf leaf = new Leaf(baseKey, before.covers(row) ? base : encodeBase(after), longer);
            leaf.note(this);
            leaf.note(row);
            return leaf;
        }

        private Fork split() {
            List<Row> all = decode();
            int low = (int) all.stream().filter(row -> (row.key() & bit()) == 0).count();
            return new Fork(PackedRows.of(all.subList(0, low)), PackedRows.of(all.subList(low, size)));
        }

        /** Returns the rows with so many zeros in place of a range. */
        private byte[] replace(int from, int to, int length) {
            byte[] copy = new byte[rows.length - (to - from) + length];
            System.arraycopy(rows, 0, copy, 0, from);
            System.arraycopy(rows, to, copy, from + length, rows.length - to);
            return copy;
        }

        @Override
        PackedRows minus(long key) {
            RowReader gone = seek(key);
            if (gone.key(baseKey) != key) {
                throw new IllegalStateException("no row has the key " + key);
            } else if (size == 1) {
                return EMPTY;
            }
            Leaf leaf = new Leaf(baseKey, base, replace(gone.start(), gone.end(), 0));
            Row common = (gone.tags() & TIMER_TAGS) == 0 ? null : base();
            boolean wasEarliest = common != null
                    && gone.number(common, 0) == earliest(Integer.numberOfTrailingZeros(gone.tags() & TIMER_TAGS));
            if (!wasEarliest) {
                leaf.noteTimes(this);
            }
            for (RowReader reader = leaf.reader(); reader.next(); ) {
                long each = reader.key(baseKey);
                leaf.note(each, each, 1, reader.tags());
                if (common != null && wasEarliest && (reader.tags() & TIMER_TAGS) != 0) {
                    leaf.noteTime(reader.tags(), reader.number(common, 0));
                }
            }
            return leaf;
        }

        @Override
        long heldBytes() {
            return size == 0
                    ? 0
                    : NODE_BYTES + (base.length == 0 ? 0 : HeapSize.bytes(base.length)) + HeapSize.bytes(rows.length);
        }
    }
}
