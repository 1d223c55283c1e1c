package org.ftqueue.ordering;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * Names a chunk: bytes that the state has moved out of the heap, and that never change. Name and bytes follow from the log, so they
 * are equal on all nodes, and a copy from anywhere can be checked.
 *
 * @param number from 1, in the order in which the state made its chunks
 * @param length of the chunk in bytes
 * @param crc    CRC32C of the chunk
 */
public record ChunkName(long number, int length, int crc) implements Comparable<ChunkName> {

    /** No chunk is longer: the largest item with its attributes and its record. */
    public static final int MAX_BYTES = (1 << 20) + (24 << 10);

    /** The length of what {@link #writeTo} writes. */
    public static final int STORED_BYTES = 16;

    private static final Comparator<ChunkName> ORDER = Comparator.comparingLong(ChunkName::number)
            .thenComparingInt(ChunkName::length)
            .thenComparingInt(ChunkName::crc);

    /** @throws IllegalArgumentException if number or length is out of range */
    public ChunkName {
        if (number < 1 || length < 1 || length > MAX_BYTES) {
            throw new IllegalArgumentException("no chunk has the number " + number + " and " + length + " bytes");
        }
    }

    /** Returns the name of these bytes under this number. */
    public static ChunkName of(long number, byte[] bytes) {
        return new ChunkName(number, bytes.length, crcOf(bytes, 0, bytes.length));
    }

    /** Returns the CRC32C of a part of an array. */
    public static int crcOf(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /** Returns whether these are the bytes of the chunk. */
    public boolean matches(byte[] bytes) {
        return bytes.length == length && crcOf(bytes, 0, length) == crc;
    }

    /** Writes number, length and CRC32C. */
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(number);
        out.writeInt(length);
        out.writeInt(crc);
    }

    /**
     * Reads what {@link #writeTo} wrote.
     *
     * @throws IOException also if it names no chunk
     */
    public static ChunkName read(DataInputStream in) throws IOException {
        try {
            return new ChunkName(in.readLong(), in.readInt(), in.readInt());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public int compareTo(ChunkName other) {
        return ORDER.compare(this, other);
    }

    /** Returns the name for people, such as {@code 17-1a2b3c4d}. */
    @Override
    public String toString() {
        return number + "-" + HexFormat.of().toHexDigits(crc);
    }
}
