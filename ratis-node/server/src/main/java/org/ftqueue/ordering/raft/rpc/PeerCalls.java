package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;

/** The three requests of the Raft protocol, as a transport passes them to Ratis. Any thread may call, several at once. */
public interface PeerCalls {
    /** Appends entries, or takes a heartbeat. Does not wait for the disk; the result does. */
    CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException;

    /** Decides on a vote or a pre-vote. Blocks while the vote is written. */
    RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException;

    /** Stores one part of a snapshot. Blocks while the part is written. */
    InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException;

    /** Returns a view of the server in which these three requests come here, and all other calls go to the server. */
    default RaftServer before(RaftServer server) {
        return new GuardedServer(server, this);
    }

    /**
     * Returns the server's part in the group that a request names. Ratis uses this object's monitor for term, vote and role.
     *
     * @throws IOException if the server is not in that group
     */
    static RaftServer.Division division(RaftServer server, RaftRpcRequestProto header) throws IOException {
        return server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
    }
}
