package org.ftqueue.internal.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.ftqueue.api.Position;

/**
 * Reads big-endian fields from a range of a byte array. Every read is checked against the end of the range; what does
 * not fit is a {@link WireException} that names the field. Not safe for use by two threads.
 */
public final class WireReader {
    private static final VarHandle SHORT = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;
    private final int end;
    private int at;

    public WireReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    public WireReader(byte[] bytes, int offset, int count) {
        this.bytes = bytes;
        this.at = offset;
        this.end = offset + count;
    }

    public int remaining() {
        return end - at;
    }

    public int u8(String field) {
        return bytes[advance(1, field)] & 0xFF;
    }

    public int u16(String field) {
        return (short) SHORT.get(bytes, advance(2, field)) & 0xFFFF;
    }

    public int i32(String field) {
        return (int) INT.get(bytes, advance(4, field));
    }

    public long i64(String field) {
        return (long) LONG.get(bytes, advance(8, field));
    }

    public boolean flag(String field) {
        int value = u8(field);
        if (value > 1) {
            throw new WireException(field + " is " + value + ", 0 or 1 is allowed");
        }
        return value == 1;
    }

    public UUID uuid(String field) {
        return new UUID(i64(field), i64(field));
    }

    public Position position(String indexField, String ordinalField) {
        return new Position(count64(indexField), count32(ordinalField, Integer.MAX_VALUE));
    }

    /** An eight-byte number that must not be negative. */
    public long count64(String field) {
        long value = i64(field);
        if (value < 0) {
            throw new WireException(field + " is negative: " + value);
        }
        return value;
    }

    /** A four-byte number, often a length, that must be between 0 and {@code max}. */
    public int count32(String field, int max) {
        int value = i32(field);
        if (value < 0 || value > max) {
            throw new WireException(
                    field + " is " + Integer.toUnsignedString(value) + ", at most " + max + " is allowed");
        }
        return value;
    }

    /** A number as {@link WireWriter#varint} writes it, not negative. */
    public long varint(String field) {
        long value = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            int b = u8(field);
            value |= (long) (b & 0x7F) << shift;
            if (b < 0x80) {
                return value;
            }
        }
        throw new WireException(field + " is longer than nine bytes");
    }

    public byte[] raw(int count, String field) {
        int from = advance(count, field);
        return Arrays.copyOfRange(bytes, from, from + count);
    }

    public byte[] rest() {
        return raw(remaining(), "rest");
    }

    public byte[] bytes8(String field) {
        return raw(u8(field), field);
    }

    public byte[] bytes16(String field) {
        return raw(u16(field), field);
    }

    public byte[] bytes32(String field, int max) {
        return raw(count32(field, max), field);
    }

    public String text8(String field) {
        return text(bytes8(field), field);
    }

    public String text16(String field) {
        return text(bytes16(field), field);
    }

    public String text32(String field, int maxBytes) {
        return text(bytes32(field, maxBytes), field);
    }

    public String restAsText(String field) {
        return text(rest(), field);
    }

    /** A count that lies takes no memory: there is room for no more elements than bytes are left. */
    public <T> List<T> list(int count, Function<WireReader, T> element) {
        List<T> elements = new ArrayList<>(Math.min(count, remaining()));
        for (int i = 0; i < count; i++) {
            elements.add(element.apply(this));
        }
        return elements;
    }

    /**
     * Reads one value of all that is left.
     *
     * @throws WireException also if bytes are left over, or a constructor refuses what was read
     */
    public <T> T whole(String what, Function<WireReader, T> read) {
        try {
            T value = read.apply(this);
            expectEnd(what);
            return value;
        } catch (IllegalArgumentException outOfBounds) {
            throw new WireException(outOfBounds.getMessage());
        }
    }

    /** @throws WireException if bytes are left over */
    public void expectEnd(String what) {
        if (at != end) {
            throw new WireException(what + " is followed by " + remaining() + " bytes that do not belong to it");
        }
    }

    private static String text(byte[] utf8, String field) {
        if (isAscii(utf8)) {
            return new String(utf8, StandardCharsets.ISO_8859_1);
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(utf8))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new WireException(field + " is not UTF-8");
        }
    }

    /** Checks eight bytes at a time. Under C1, a decoder passes twice over each byte. */
    private static boolean isAscii(byte[] bytes) {
        long bits = 0;
        int at = 0;
        for (; at + Long.BYTES <= bytes.length; at += Long.BYTES) {
            bits |= (long) LONG.get(bytes, at);
        }
        for (; at < bytes.length; at++) {
            bits |= bytes[at];
        }
        return (bits & 0x8080_8080_8080_8080L) == 0;
    }

    /** The four-byte number that stands there. */
    public static int i32(byte[] bytes, int at) {
        return (int) INT.get(bytes, at);
    }

    /** Small enough to become part of each caller, also without an optimising compiler. */
    private int advance(int count, String field) {
        int from = at;
        if (count > end - from) {
            throw tooShort(count, field);
        }
        at = from + count;
        return from;
    }

    private WireException tooShort(int count, String field) {
        return new WireException(field + " needs " + count + " bytes where " + remaining() + " are left");
    }
}
