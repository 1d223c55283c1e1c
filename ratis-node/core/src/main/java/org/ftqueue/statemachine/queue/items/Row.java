package org.ftqueue.statemachine.queue.items;

import java.util.Arrays;
import org.ftqueue.internal.wire.WireWriter;

/**
 * The columns of one entry of {@link PackedRows}. It is encoded as its difference from a base with the same columns, so what
 * neighbours have in common takes no space. The arrays must not change.
 *
 * @param tags eight bits by which rows are found
 */
@SuppressWarnings("ArrayRecordComponent") // Rows are told apart by their keys.
record Row(long key, int tags, long[] numbers, byte[][] texts) {
    /** A number that nobody will read. It may be decoded as any value, and so may an empty text. */
    static final long UNUSED = Long.MIN_VALUE;

    static final byte[] NO_TEXT = {};
    private static final long[] NO_NUMBERS = {};
    private static final byte[][] NO_TEXTS = {};

    /** Returns a row without tags and texts. */
    static Row of(long key, long... numbers) {
        return new Row(key, 0, numbers, NO_TEXTS);
    }

    /** Returns a row whose columns are all unused. */
    static Row blank(long key, int numberCount, int textCount) {
        long[] numbers = numberCount == 0 ? NO_NUMBERS : new long[numberCount];
        byte[][] texts = textCount == 0 ? NO_TEXTS : new byte[textCount][];
        Arrays.fill(numbers, UNUSED);
        Arrays.fill(texts, NO_TEXT);
        return new Row(key, 0, numbers, texts);
    }

    /** Returns whether it has a value wherever the other has one. */
    boolean covers(Row other) {
        for (int i = 0; i < numbers.length; i++) {
            if (numbers[i] == UNUSED && other.numbers[i] != UNUSED) {
                return false;
            }
        }
        for (int i = 0; i < texts.length; i++) {
            if (texts[i].length == 0 && other.texts[i].length > 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns it with the values of the other in its unused columns. */
    Row filledFrom(Row other) {
        if (covers(other)) {
            return this;
        }
        long[] allNumbers = new long[numbers.length];
        byte[][] allTexts = new byte[texts.length][];
        Arrays.setAll(allNumbers, i -> numbers[i] == UNUSED ? other.numbers[i] : numbers[i]);
        Arrays.setAll(allTexts, i -> texts[i].length == 0 ? other.texts[i] : texts[i]);
        return new Row(key, tags, allNumbers, allTexts);
    }

    /** Writes what {@link RowReader} reads: length, tags, key, a bit for each column that differs from the base, and those columns. */
    void writeTo(WireWriter target, Row base) {
        long mask = 0;
        for (int i = 0; i < numbers.length; i++) {
            mask |= numbers[i] == UNUSED || numbers[i] == base.numbers[i] ? 0 : 1L << i;
        }
        for (int i = 0; i < texts.length; i++) {
            mask |= texts[i].length == 0 || Arrays.equals(texts[i], base.texts[i]) ? 0 : 1L << (numbers.length + i);
        }
        WireWriter out = new WireWriter(mask == 0 ? 16 : 64).u8(tags).varint(difference(key, base.key));
        if (mask != 0) {
            out.varint(mask);
        }
        for (; mask != 0; mask &= mask - 1) {
            int column = Long.numberOfTrailingZeros(mask);
            if (column < numbers.length) {
                out.varint(difference(numbers[column], base.numbers[column]));
            } else {
                write(out, texts[column - numbers.length], base.texts[column - numbers.length]);
            }
        }
        target.varint(out.length()).raw(out.array(), 0, out.length());
    }

    /** The sign is in the lowest bit. */
    private static long difference(long value, long base) {
        long difference = base == UNUSED ? value : value - base;
        return (difference << 1) ^ (difference >> 63);
    }

    /** Writes how many bytes it shares with the base at either end, and those in between. */
    private static void write(WireWriter out, byte[] text, byte[] base) {
        int start = Arrays.mismatch(text, base);
        int end = 0;
        while (start + end < Math.min(text.length, base.length)
                && text[text.length - 1 - end] == base[base.length - 1 - end]) {
            end++;
        }
        int own = text.length - start - end;
        out.varint(start).varint(end).varint(own).raw(text, start, own);
    }
}
