package org.ftqueue.ordering.raft.guard;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.leader.FollowerInfo;
import org.ftqueue.observe.EventLog;

/**
 * Notices that a follower has lost entries that it had acknowledged to this leader, warns, and has them sent again. Ratis would wait for
 * the next entry. One for each appender. Thread-safe.
 */
public final class FollowerMemory {
    private final FollowerInfo follower;
    private final EventLog events;

    /** The follower had acknowledged this index before the call {@link #firstCall} was sent. */
    private long acknowledged = -1;

    private long firstCall;
    private long reported = -1;

    public FollowerMemory(FollowerInfo follower, EventLog events) {
        this.follower = follower;
        this.events = events;
    }

    /** Call it before entries or a heartbeat are sent. Replies to earlier calls may be older than the acknowledgement. */
    public synchronized void sends(long callId) {
        if (follower.getMatchIndex() != acknowledged) {
            acknowledged = follower.getMatchIndex();
            firstCall = callId;
        }
    }

    /** Call it after the appender has handled the reply. A follower that has purged the previous entry has also committed it. */
    public synchronized void replied(AppendEntriesReplyProto reply) {
        long next = reply.getNextIndex();
        if (reply.getResult() != AppendResult.INCONSISTENCY
                || reply.getServerReply().getCallId() < firstCall
                || next > acknowledged
                || reply.getFollowerCommit() >= next) {
            return;
        }
        follower.setNextIndex(next);
        if (reported != acknowledged) {
            reported = acknowledged;
            events.warning(
                    "node " + follower.getId() + " had acknowledged entry " + acknowledged
                            + ", and now lacks entry " + next
                            + ": its disk has lost writes or was restored from an older copy."
                            + " It gets the entries again, but an election before that can lose items; replace such a disk with an empty one");
        }
    }
}
