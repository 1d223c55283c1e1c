package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.Arrays;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.FileErrors;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.disk.MembersFile;
import org.ftqueue.ordering.raft.rpc.RaftMetadata;

/**
 * Repairs what a failed write of one of Ratis' small files leaves in a running node: a candidate without an election, a term that is
 * only in memory, and members that are only in the log. Confined to one thread.
 */
final class FailedWrites {
    /** Part of the name of the thread that runs a candidate's election. */
    private static final String ELECTION_THREAD = "LeaderElection";

    private final RaftServer.Division division;
    private final MembersFile members;
    private final EventLog events;
    private boolean failing;

    FailedWrites(RaftServer.Division division, MembersFile members, EventLog events) {
        this.division = division;
        this.members = members;
        this.events = events;
    }

    /** Repairs what the disk allows. Call it several times a second. Blocks on the disk and on the division's monitor. */
    void repair() {
        NodeId self = RaftPeers.node(division.getId());
        try {
            if (hasLostElectionThread()) {
                becomeFollower();
            }
            RaftMetadata.storeTerm(division);
            members.store();
            if (failing) {
                events.notice("node " + self + " has stored its term and members again");
            }
            failing = false;
        } catch (IOException e) {
            if (!failing && division.getInfo().isAlive()) {
                events.warning("node " + self + " cannot store its term or members: " + FileErrors.line(e)
                        + "; free space on its disk, and it continues by itself");
            }
            failing = true;
        }
    }

    /** Ratis changes the role and starts the thread under the monitor. No method tells whether that thread has ended. */
    private boolean hasLostElectionThread() {
        synchronized (division) {
            if (!division.getInfo().isCandidate()) {
                return false;
            }
            ThreadGroup group = division.getThreadGroup();
            Thread[] threads = new Thread[2 * group.activeCount() + 1];
            int count = group.enumerate(threads);
            return count < threads.length
                    && Arrays.stream(threads, 0, count)
                            .noneMatch(thread -> thread.getName().contains(ELECTION_THREAD));
        }
    }

    /** A request for a vote makes a candidate a follower with a timer. Its own request changes neither its term nor its vote. */
    private void becomeFollower() throws IOException {
        RequestVoteRequestProto.Builder request = RequestVoteRequestProto.newBuilder()
                .setCandidateTerm(division.getInfo().getCurrentTerm());
        request.getServerRequestBuilder()
                .setRequestorId(division.getId().toByteString())
                .setReplyId(division.getId().toByteString())
                .getRaftGroupIdBuilder()
                .setId(division.getMemberId().getGroupId().toByteString());
        division.getRaftServer().requestVote(request.build());
    }
}
