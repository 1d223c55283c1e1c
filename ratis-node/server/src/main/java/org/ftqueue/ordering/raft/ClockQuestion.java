package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.ordering.leader.MajorityClock;

/** The bytes of the message that asks a node for its time of day; {@code docs/internals/commands.md} has the table. */
final class ClockQuestion {
    private static final byte TYPE = 66;

    /** The whole question. */
    static final ByteString MESSAGE = ByteString.copyFrom(new byte[] {TYPE});

    private ClockQuestion() {}

    static ByteString answer(MajorityClock.Reading reading) {
        ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES).putLong(reading.machineMillis());
        reading.confirmedMillis().ifPresent(bytes::putLong);
        return ByteString.copyFrom(bytes.flip());
    }

    static MajorityClock.Reading reading(ByteString answer) throws IOException {
        if (answer.size() != Long.BYTES && answer.size() != 2 * Long.BYTES) {
            throw new IOException("the answer about a clock has " + answer.size() + " bytes instead of 8 or 16");
        }
        ByteBuffer bytes = answer.asReadOnlyByteBuffer();
        return new MajorityClock.Reading(
                bytes.getLong(), bytes.hasRemaining() ? OptionalLong.of(bytes.getLong()) : OptionalLong.empty());
    }
}
