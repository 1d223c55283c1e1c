package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The bytes of the message that asks a node for {@link ProgressMeter#slowestMillis}; decision 12 has the table. */
final class DiskQuestion {
    /** The whole question. The messages about chunks begin with lower numbers. */
    static final ByteString MESSAGE = ByteString.copyFrom(new byte[] {64});

    private DiskQuestion() {}

    static ByteString answer(long slowestMillis) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(Long.BYTES).putLong(slowestMillis).array());
    }

    static long slowestMillis(ByteString answer) throws IOException {
        if (answer.size() != Long.BYTES) {
            throw new IOException("the answer about a disk has " + answer.size() + " bytes instead of " + Long.BYTES);
        }
        return answer.asReadOnlyByteBuffer().getLong();
    }
}
