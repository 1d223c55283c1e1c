package org.ftqueue.ordering.raft.disk;

import java.io.IOException;

/**
 * The length before an entry: seven bits a byte, the lowest first, the top bit set on all but the last.
 *
 * @param bytes how many it takes
 * @param cut   whether the file ends within it
 */
record Varint(long value, int bytes, boolean cut) {
    private static final int MAX_BYTES = 5;

    static Varint read(FileWindow in, long position) throws IOException {
        int there = in.available(position, MAX_BYTES);
        long value = 0;
        for (int i = 0; i < there; i++) {
            int next = in.at(position + i);
            value |= (next & 0x7FL) << (7 * i);
            if (next >= 0) {
                return new Varint(value, i + 1, false);
            }
        }
        return new Varint(value, there, there < MAX_BYTES);
    }

    static byte[] encode(int value) {
        byte[] bytes = new byte[sizeOf(value)];
        for (int i = 0; i < bytes.length; i++) {
            int more = i < bytes.length - 1 ? 0x80 : 0;
            bytes[i] = (byte) (value >>> (7 * i) & 0x7F | more);
        }
        return bytes;
    }

    static int sizeOf(int value) {
        return Math.max(1, (38 - Integer.numberOfLeadingZeros(value)) / 7);
    }
}
