package org.ftqueue.wire.queue;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Rate;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;

/**
 * Optional fields: each is a tag of one byte and a value after its length, in ascending order of the tags. Tag 0 ends them. A new
 * field thus needs no new opcode.
 */
final class Tags {
    private static final int END = 0;

    /** By tag; null where a field is absent. */
    private final byte[][] values;

    private Tags(int lastKnown) {
        values = new byte[lastKnown + 1][];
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

    static void put(WireWriter out, int tag, Rate rate) {
        out.u8(tag).u16(2 * Integer.BYTES).u32(rate.count()).u32((int) rate.periodMillis());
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
                tags.values[tag] = value;
            }
            previous = tag;
        }
        return tags;
    }

    /** Returns what {@code read} makes of the whole value of a field, if the field is there. */
    <T> Optional<T> get(int tag, String field, Function<WireReader, T> read) {
        return values[tag] == null ? Optional.empty() : Optional.of(new WireReader(values[tag]).whole(field, read));
    }

    /** Reads what {@link #putNonZero} wrote. */
    long nonZero(int tag, String field) {
        OptionalLong value = number(tag, field);
        if (value.orElse(1) == 0) {
            throw new WireException(field + " is 0; leave it out");
        }
        return value.orElse(0);
    }

    Optional<Rate> rate(int tag) {
        return get(tag, "rate", in -> {
            int count = in.i32("count of the rate");
            int periodMillis = in.i32("period of the rate");
            Rate rate = new Rate(count, periodMillis);
            if (rate.periodMillis() != periodMillis) {
                throw new WireException("a rate with the count 0 has a period of " + rate.periodMillis() + " ms");
            }
            return rate;
        });
    }

    /** Reads a field of eight bytes that limits leased items. */
    OptionalInt maxLeased(int tag) {
        OptionalLong most = number(tag, "max leased");
        if (most.orElse(0) < 0 || most.orElse(0) > QueueCommand.MAX_UNREADY) {
            throw new WireException(
                    "max leased is " + most.orElse(0) + ", 0 to " + QueueCommand.MAX_UNREADY + " is allowed");
        }
        return most.isPresent() ? OptionalInt.of((int) most.getAsLong()) : OptionalInt.empty();
    }

    OptionalLong number(int tag, String field) {
        return get(tag, field, in -> OptionalLong.of(in.i64(field))).orElse(OptionalLong.empty());
    }
}
