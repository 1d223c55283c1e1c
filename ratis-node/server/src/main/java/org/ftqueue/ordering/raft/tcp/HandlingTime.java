package org.ftqueue.ordering.raft.tcp;

import java.util.List;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * The time from a follower's reading an append to its reply, as one more field of the reply. The rest of the time that the leader
 * waited was spent in the network. A follower that sends the field also replies in the order of the appends; nodes of 0.2.0 do neither.
 */
final class HandlingTime {
    private static final int FIELD = 1_003;

    private HandlingTime() {}

    /** Returns the reply with that time in it. */
    static AppendEntriesReplyProto addTo(AppendEntriesReplyProto reply, long nanos) {
        UnknownFieldSet.Field time =
                UnknownFieldSet.Field.newBuilder().addVarint(nanos).build();
        return reply.toBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(FIELD, time).build())
                .build();
    }

    /** Returns the time in nanoseconds; empty if the follower does not send it. */
    static OptionalLong of(AppendEntriesReplyProto reply) {
        List<Long> sent = reply.getUnknownFields().getField(FIELD).getVarintList();
        return sent.isEmpty() ? OptionalLong.empty() : OptionalLong.of(sent.get(0));
    }
}
