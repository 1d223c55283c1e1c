package org.ftqueue.internal.wire.queue;

import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Label;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * Optional fields: each is a tag of one byte and a value after its length, in ascending order of the tags. Tag 0 ends them. A new
 * field thus needs no new opcode.
 */
final class Tags implements OptionRow.Values {
    private static final int END = 0;

    /** Higher tags are rare, so space for them is made only when one is read. */
    private static final int LAST_COMMON = 11;

    /** By tag; null where a field is absent. */
    private byte[][] values;

    /** By how much the tag of an {@link OptionRow} is higher than its tag here. */
    private int rowOffset;

    private Tags(int lastKnown) {
        values = new byte[Math.min(lastKnown, LAST_COMMON) + 1][];
    }

    // ---- writing

    /** Writes a field of eight bytes, unless the value is 0. */
    static void putNonZero(WireWriter out, int tag, long value) {
        if (value != 0) {
            put(out, tag, value);
        }
    }

    static void put(WireWriter out, int tag, long value) {
        out.u8(tag).u16(Long.BYTES).u64(value);
    }

    /** Writes a field, unless the value is empty. */
    static void putNonEmpty(WireWriter out, int tag, byte[] value) {
        if (value.length > 0) {
            out.u8(tag).bytes16(value);
        }
    }

    /** Writes the value of a row; {@link OptionRow.Kind} names its type. */
    static WireWriter put(WireWriter out, int tag, OptionRow.Kind kind, Object value) {
        out.u8(tag);
        return switch (kind) {
            case SWITCH -> out.u16(1).flag((Boolean) value);
            case COUNT, BYTES, MILLIS -> out.u16(Long.BYTES).u64(((Number) value).longValue());
            case RATE ->
                out.u16(2 * Integer.BYTES).u32(((Rate) value).count()).u32((int) ((Rate) value).periodMillis());
            case KEY -> out.bytes16(((Label) value).utf8());
            case LABEL -> out.bytes16(new WireWriter().text8((String) value).toByteArray());
            case TIME -> out.u16(Long.BYTES).u64(((Instant) value).toEpochMilli());
            case ATTRIBUTES -> out.bytes16(ItemCodec.attributes((Attributes) value));
        };
    }

    static WireWriter end(WireWriter out) {
        return out.u8(END);
    }

    // ---- reading

    /** Reads the fields of a command, where an unknown one is an error: ignoring it would do something else than was asked. */
    static Tags ofCommand(WireReader in, int lastKnown) {
        return read(in, lastKnown, false);
    }

    /** Reads the fields of a reply, and skips those that a later version added. */
    static Tags ofReply(WireReader in, int lastKnown) {
        return read(in, lastKnown, true);
    }

    /** As {@link #ofReply(WireReader, int)}, for a reply whose tags are lower than those of its rows by {@code rowOffset}. */
    static Tags ofReply(WireReader in, int lastKnown, int rowOffset) {
        Tags tags = ofReply(in, lastKnown);
        tags.rowOffset = rowOffset;
        return tags;
    }

    private static Tags read(WireReader in, int lastKnown, boolean skipsUnknown) {
        Tags tags = new Tags(lastKnown);
        int previous = END;
        for (int tag = in.u8("tag"); tag != END; tag = in.u8("tag")) {
            if (tag <= previous) {
                throw new WireException("tag " + tag + " follows tag " + previous + "; tags must ascend");
            }
            if (tag > lastKnown && !skipsUnknown) {
                throw new WireException("tag " + tag + " is unknown; 1 to " + lastKnown + " are allowed");
            }
            byte[] value = in.bytes16("tagged field");
            if (value.length == 0) {
                throw new WireException("the field with tag " + tag + " is empty; leave it out");
            }
            if (tag <= lastKnown) {
                tags.values = tag < tags.values.length ? tags.values : Arrays.copyOf(tags.values, lastKnown + 1);
                tags.values[tag] = value;
            }
            previous = tag;
        }
        return tags;
    }

    /** Returns what {@code read} makes of the whole value of a field, if the field is there. */
    <T> Optional<T> get(int tag, String field, Function<WireReader, T> read) {
        return tag >= values.length || values[tag] == null
                ? Optional.empty()
                : Optional.of(new WireReader(values[tag]).whole(field, read));
    }

    /** Reads what {@link #putNonZero} wrote. */
    long nonZero(int tag, String field) {
        return nonZero(number(tag, field), field);
    }

    private static long nonZero(OptionalLong value, String field) {
        if (value.orElse(1) == 0) {
            throw new WireException(field + " is 0; leave it out");
        }
        return value.orElse(0);
    }

    /** A row of a later level is beyond the known tags. */
    private boolean has(OptionRow row) {
        int tag = row.tag() - rowOffset;
        return tag < values.length && values[tag] != null;
    }

    @Override
    public <T> Optional<T> value(OptionRow row, Class<T> type) {
        if (!has(row)) {
            return Optional.empty();
        }
        WireReader in = new WireReader(values[row.tag() - rowOffset]);
        Object value = switch (row.kind()) {
            case SWITCH -> in.flag(row.title());
            case COUNT, BYTES, MILLIS -> in.i64(row.title());
            case RATE -> rate(in);
            case KEY -> Label.ofUtf8(in.rest());
            case LABEL -> in.text8(row.title());
            case TIME -> Instant.ofEpochMilli(in.i64(row.title()));
            case ATTRIBUTES -> ItemCodec.attributes(in);
        };
        in.expectEnd(row.title());
        return Optional.of(type.cast(value));
    }

    static Rate rate(WireReader in) {
        int count = in.i32("count of the rate");
        int periodMillis = in.i32("period of the rate");
        Rate rate = new Rate(count, periodMillis);
        if (rate.periodMillis() != periodMillis) {
            throw new WireException("a rate with the count 0 has a period of " + rate.periodMillis() + " ms");
        }
        return rate;
    }

    @Override
    public long numberOrZero(OptionRow row) {
        return nonZero(number(row), row.title());
    }

    @Override
    public OptionalLong number(OptionRow row) {
        OptionalLong number = has(row) ? number(row.tag() - rowOffset, row.title()) : OptionalLong.empty();
        if (row.most() < Long.MAX_VALUE && (number.orElse(0) < 0 || number.orElse(0) > row.most())) {
            throw new WireException(row.title() + " is " + number.orElse(0) + ", 0 to " + row.most() + " is allowed");
        }
        return number;
    }

    OptionalLong number(int tag, String field) {
        return get(tag, field, in -> OptionalLong.of(in.i64(field))).orElse(OptionalLong.empty());
    }
}
