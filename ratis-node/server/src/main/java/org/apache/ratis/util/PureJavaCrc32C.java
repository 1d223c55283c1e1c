package org.apache.ratis.util;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Stands in front of the class of this name in Ratis, which computes the checksums of the Raft log in Java, byte by byte. The same
 * values come from the processor's own instruction here.
 */
public class PureJavaCrc32C implements Checksum {
    private final CRC32C checksum = new CRC32C();

    @Override
    public long getValue() {
        return checksum.getValue();
    }

    @Override
    public void reset() {
        checksum.reset();
    }

    @Override
    public void update(int oneByte) {
        checksum.update(oneByte);
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        checksum.update(bytes, offset, length);
    }

    @Override
    public void update(ByteBuffer bytes) {
        checksum.update(bytes);
    }
}
