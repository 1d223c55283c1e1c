package org.ftqueue.statemachine.queue.items;

import java.util.Arrays;
import java.util.Objects;

/**
 * Passes over encoded {@link Row}s, and decodes only what it is asked for. Damaged bytes can cause an {@link
 * IndexOutOfBoundsException}. For one thread.
 */
final class RowReader {
    private final byte[] bytes;
    private int start;
    private int tagsAt;
    private int end;
    private int at;

    /** Begins before the row at this offset. */
    RowReader(byte[] bytes, int offset) {
        this.bytes = bytes;
        this.end = offset;
    }

    /** Goes to the next row, and returns whether there is one. */
    boolean next() {
        start = end;
        if (end >= bytes.length) {
            return false;
        }
        at = end;
        int length = (int) varint();
        tagsAt = at;
        end = Objects.checkFromIndexSize(at, length, bytes.length) + length;
        return true;
    }

    /** Returns the offset of this row; after the last row, the length of all. */
    int start() {
        return start;
    }

    /** Returns the offset of the next row. */
    int end() {
        return end;
    }

    int tags() {
        return Byte.toUnsignedInt(bytes[tagsAt]);
    }

    long key(long baseKey) {
        at = tagsAt + 1;
        return plus(baseKey);
    }

    /** Returns one number. The first columns are the quickest. */
    long number(Row base, int column) {
        long mask = mask();
        for (int before = Long.bitCount(mask & ((1L << column) - 1)); before > 0; before--) {
            skipVarint();
        }
        return (mask & (1L << column)) == 0 ? base.numbers()[column] : plus(base.numbers()[column]);
    }

    Row row(Row base) {
        long[] numbers = Arrays.copyOf(base.numbers(), base.numbers().length);
        // Under C1, clone() is a call into the JVM.
        byte[][] texts = new byte[base.texts().length][];
        System.arraycopy(base.texts(), 0, texts, 0, texts.length);
        for (long mask = mask(); mask != 0; mask &= mask - 1) {
            int column = Long.numberOfTrailingZeros(mask);
            if (column < numbers.length) {
                numbers[column] = plus(numbers[column]);
            } else {
                texts[column - numbers.length] = text(texts[column - numbers.length]);
            }
        }
        return new Row(key(base.key()), tags(), numbers, texts);
    }

    private long mask() {
        at = tagsAt + 1;
        skipVarint();
        return at == end ? 0 : varint();
    }

    private byte[] text(byte[] base) {
        int first = Objects.checkIndex((int) varint(), base.length + 1);
        int last = Objects.checkIndex((int) varint(), base.length - first + 1);
        int own = Objects.checkIndex((int) varint(), end - at + 1);
        byte[] text = new byte[first + own + last];
        System.arraycopy(base, 0, text, 0, first);
        System.arraycopy(bytes, at, text, first, own);
        System.arraycopy(base, base.length - last, text, first + own, last);
        at += own;
        return text;
    }

    private long plus(long base) {
        long difference = varint();
        return (base == Row.UNUSED ? 0 : base) + ((difference >>> 1) ^ -(difference & 1));
    }

    private void skipVarint() {
        while (bytes[at] < 0) {
            at++;
        }
        at++;
    }

    /** Short enough for C1 to inline. */
    private long varint() {
        byte first = bytes[at];
        if (first < 0) {
            return longVarint();
        }
        at++;
        return first;
    }

    private long longVarint() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[at++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
