package org.ftqueue.ordering.raft.grpc;

import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;

/** A leader's state that also shows each reply to a watcher. Ratis' gRPC appender passes its replies to nothing else. Thread-safe. */
final class WatchedLeaderState implements LeaderState {
    private final LeaderState state;
    private final Consumer<AppendEntriesReplyProto> watcher;

    /** Creates the view. The watcher runs on a thread of gRPC, after the appender has handled the reply, and must not block. */
    WatchedLeaderState(LeaderState state, Consumer<AppendEntriesReplyProto> watcher) {
        this.state = state;
        this.watcher = watcher;
    }

    @Override
    public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
        watcher.accept(reply);
        state.onAppendEntriesReply(appender, reply);
    }

    // ---- forwarded unchanged

    @Override
    public void restart(LogAppender appender) {
        state.restart(appender);
    }

    @Override
    public AppendEntriesRequestProto newAppendEntriesRequestProto(
            FollowerInfo follower, List<LogEntryProto> entries, TermIndex previous, long callId) {
        return state.newAppendEntriesRequestProto(follower, entries, previous, callId);
    }

    @Override
    public void checkHealth(FollowerInfo follower) {
        state.checkHealth(follower);
    }

    @Override
    public boolean onFollowerTerm(FollowerInfo follower, long term) {
        return state.onFollowerTerm(follower, term);
    }

    @Override
    public void onFollowerCommitIndex(FollowerInfo follower, long commitIndex) {
        state.onFollowerCommitIndex(follower, commitIndex);
    }

    @Override
    public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
        state.onFollowerSuccessAppendEntries(follower);
    }

    @Override
    public boolean isFollowerBootstrapping(FollowerInfo follower) {
        return state.isFollowerBootstrapping(follower);
    }

    @Override
    public String toString() {
        return state.toString();
    }
}
