package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The bytes of the messages that ask a node about its disk; {@code docs/internals/commands.md} has the table. */
final class DiskQuestion {
    /** The whole question for {@link ProgressMeter#slowestMillis}. The messages about chunks begin with lower numbers. */
    static final ByteString MESSAGE = ByteString.copyFrom(new byte[] {64});

    /** The whole question for the time of an fsync. */
    static final ByteString FSYNC = ByteString.copyFrom(new byte[] {65});

    private DiskQuestion() {}

    static ByteString answer(long millis) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(Long.BYTES).putLong(millis).array());
    }

    static long millis(ByteString answer) throws IOException {
        if (answer.size() != Long.BYTES) {
            throw new IOException("the answer about a disk has " + answer.size() + " bytes instead of " + Long.BYTES);
        }
        return answer.asReadOnlyByteBuffer().getLong();
    }
}
