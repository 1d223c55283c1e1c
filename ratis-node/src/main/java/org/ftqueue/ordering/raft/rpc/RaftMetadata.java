package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.env.DurableFiles;

/** Makes term, vote and members durable. Ratis renames their files into place, and does not fsync the directory. Any thread. */
final class RaftMetadata {
    private RaftMetadata() {}

    /** Blocks until what Ratis has written of them survives a power cut. */
    static void sync(RaftServer.Division division) throws IOException {
        DurableFiles.forceDirectory(
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath());
    }

    /** Syncs this node's vote in that election: before it grants the request, or sends it as the candidate. A pre-vote stores nothing. */
    static void syncVote(RaftServer server, RequestVoteRequestProto request) throws IOException {
        if (!request.getPreVote()) {
            sync(PeerCalls.division(server, request.getServerRequest()));
        }
    }
}
