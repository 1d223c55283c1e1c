package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.VoteLimit;
import org.ftqueue.ordering.raft.rpc.PeerCalls;

/** Makes term, vote and members durable. Ratis renames their files into place, and does not fsync the directory. Any thread. */
public final class RaftMetadata {
    private RaftMetadata() {}

    /** Returns whether the node's term is in its file. False while it is being written, and after that has failed. Never blocks. */
    public static boolean isTermStored(RaftServer.Division division) throws IOException {
        long term = division.getInfo().getCurrentTerm();
        return division.getRaftLog().loadMetadata().getTerm() >= term;
    }

    /**
     * Writes the node's term if Ratis has failed to, since Ratis does not try again. The node has given no vote in that term: it
     * neither grants nor requests one before the write succeeds. Takes the division's monitor.
     */
    public static void storeTerm(RaftServer.Division division) throws IOException {
        synchronized (division) {
            long term = division.getInfo().getCurrentTerm();
            // A node outside its own configuration is a candidate without an election.
            boolean nobodyWrites = division.getInfo().isFollower()
                    || (division.getInfo().isCandidate() && ElectionThreads.count(division) == 0);
            if (nobodyWrites && division.getRaftLog().loadMetadata().getTerm() < term) {
                division.getRaftLog().persistMetadata(RaftStorageMetadata.valueOf(term, null));
            }
        }
    }

    /** Fails unless the stored members are those of this index. Ratis hides a failure to write them. */
    static void requireMembers(RaftServer.Division division, long index) throws IOException {
        if (directory(division)
                .members()
                .filter(stored -> stored.getIndex() == index)
                .isEmpty()) {
            throw new IOException(
                    division.getId() + " cannot store the members of the snapshot; free space on its disk");
        }
    }

    private static RaftDirectory directory(RaftServer.Division division) {
        return new RaftDirectory(
                division.getRaftStorage().getStorageDir().getRoot().toPath());
    }

    /** Blocks until what Ratis has written of them survives a power cut. */
    static void sync(RaftServer.Division division) throws IOException {
        DurableFiles.forceDirectory(
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath());
    }

    /** Syncs this node's vote in that election: before it grants the request, or sends it as the candidate. A pre-vote stores nothing. */
    static void syncVote(RaftServer server, RequestVoteRequestProto request) throws IOException {
        if (!request.getPreVote()) {
            RaftServer.Division division = PeerCalls.division(server, request.getServerRequest());
            VoteLimit.require(directory(division), request.getCandidateTerm());
            sync(division);
        }
    }
}
