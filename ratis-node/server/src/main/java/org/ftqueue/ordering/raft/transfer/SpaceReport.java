package org.ftqueue.ordering.raft.transfer;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * What a follower tells its leader about its disk.
 *
 * @param appliedIndex  the other figures include the entries up to this one
 * @param pushableBytes how much may be written until its free space is low; negative if it is
 * @param spareBytes    how much further chunks may take; may be negative
 */
public record SpaceReport(long appliedIndex, long pushableBytes, long spareBytes) {
    private static final int BYTES = 3 * Long.BYTES;

    boolean isLow() {
        return pushableBytes < 0;
    }

    ByteString encode() {
        return ByteString.copyFrom(ByteBuffer.allocate(BYTES)
                .putLong(appliedIndex)
                .putLong(pushableBytes)
                .putLong(spareBytes)
                .flip());
    }

    static SpaceReport decode(ByteString answer) throws IOException {
        if (answer.size() != BYTES) {
            throw new IOException("a report of free space has " + answer.size() + " bytes; it must have " + BYTES);
        }
        ByteBuffer in = answer.asReadOnlyByteBuffer();
        return new SpaceReport(in.getLong(), in.getLong(), in.getLong());
    }
}
