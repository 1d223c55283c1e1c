package org.ftqueue.shell.command.queue.load;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Tells whether the records of a file were changed: two different CRCs, and the length. It guards against mistakes, not forgery. The C1
 * compiler has no intrinsic for SHA-256, which was the largest cost of an import. For one thread.
 */
final class Fingerprint {
    private final CRC32 first = new CRC32();
    private final CRC32C second = new CRC32C();
    private long length;

    void update(byte[] push) {
        first.update(push);
        second.update(push);
        length += push.length;
    }

    /** Returns 16 bytes. */
    byte[] bytes() {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putInt((int) first.getValue())
                .putInt((int) second.getValue())
                .putLong(length)
                .array();
    }
}
