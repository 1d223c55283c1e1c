package org.ftqueue.ordering.raft.tcp;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * Keeps a leader and a follower in touch while something is on its way between them. Many MiB on a narrow link, or a slow disk
 * at its end, take longer than an election timeout. Then heartbeats go over a connection of their own, and what is on its way is
 * given up only when they are not answered either.
 */
final class FollowerHeartbeats {
    private final Appender appender;
    private final TcpRaftRpc calls;
    private final int quietMillis;

    /** When the request that is on its way was sent; null if none is. */
    private volatile Timestamp sent;

    private volatile int patienceMillis;

    FollowerHeartbeats(Appender appender, TcpRaftRpc calls) {
        this.appender = appender;
        this.calls = calls;
        this.quietMillis = appender.getServer().properties().minRpcTimeoutMs() / 2;
    }

    /** Returns at once; ends with the appender. */
    void start() {
        DaemonThreads.start("raft-heartbeat", this::run);
    }

    /** @param silenceMillis after which the request is given up, if the follower says nothing at all */
    void requestSent(int silenceMillis) {
        patienceMillis = silenceMillis;
        sent = Timestamp.currentTime();
    }

    void requestEnded() {
        sent = null;
    }

    private void run() {
        while (appender.isRunning()) {
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(quietMillis / 2));
            Timestamp since = sent;
            if (since != null && silentMillis() >= quietMillis) {
                send();
                if (since == sent && Math.min(silentMillis(), since.elapsedTimeMs()) > patienceMillis) {
                    calls.giveUp(appender.getFollowerId());
                }
            }
        }
    }

    private long silentMillis() {
        return appender.getFollower().getLastRpcResponseTime().elapsedTimeMs();
    }

    /** Sends one heartbeat and waits for the reply. Returns whether the follower accepts this leader. Any thread. */
    boolean send() {
        FollowerInfo follower = appender.getFollower();
        Timestamp from = Timestamp.currentTime();
        try {
            // It says nothing of the log, since more of that is on its way.
            AppendEntriesRequestProto heartbeat = appender.getLeaderState()
                    .newAppendEntriesRequestProto(follower, List.of(), null, appender.nextCallId());
            AppendEntriesReplyProto reply = calls.heartbeat(heartbeat);
            follower.updateLastRpcResponseTime();
            if (reply.getResult() == AppendResult.NOT_LEADER) {
                appender.onFollowerTerm(reply.getTerm());
                return false;
            }
            follower.updateLastRespondedAppendEntriesSendTime(from);
            return true;
        } catch (IOException | RuntimeException silentOrDeposed) {
            // Its silence is what counts; and a leader that has just lost its term can make no heartbeat.
            return false;
        }
    }
}
