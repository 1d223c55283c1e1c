package org.ftqueue.ordering;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The bytes of a chunk as the arrays that it is made of, so that large bodies reach the disk without a copy in the heap.
 *
 * @param parts in their order; none may change
 */
public record ChunkBytes(List<byte[]> parts) {
    /** Returns a chunk that is one array. */
    public static ChunkBytes of(byte[] whole) {
        return new ChunkBytes(List.of(whole));
    }

    /** Returns the name of these bytes under this number. */
    public ChunkName name(long number) {
        CRC32C crc = new CRC32C();
        parts.forEach(crc::update);
        return new ChunkName(number, length(), (int) crc.getValue());
    }

    /** Returns all bytes in one array, which nobody may change. Copies them if there are several parts. */
    public byte[] joined() {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        byte[] whole = new byte[length()];
        parts.forEach(ByteBuffer.wrap(whole)::put);
        return whole;
    }

    private int length() {
        return parts.stream().mapToInt(part -> part.length).sum();
    }
}
