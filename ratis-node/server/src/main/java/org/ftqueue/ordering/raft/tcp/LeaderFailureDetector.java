package org.ftqueue.ordering.raft.tcp;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.ordering.raft.rpc.PeerAddress;

/**
 * Notices that the leader is dead before it has been silent for an election timeout: its connection ends, and nobody is at
 * its address any more. If a majority has lost the leader, the followers stand for election in turn, those with the longest logs
 * first, since two that do so at once split the votes. Machines that vanish close no connection; for those there is the timeout.
 */
final class LeaderFailureDetector {
    /** Longer than it takes to be elected, also for a node that never was and has that code to load; two at once split the votes. */
    private static final long TURN_MILLIS = 250;

    /** For each question to another node. */
    static final int KNOCK_MILLIS = 50;

    /**
     * A busy node may not have noticed the loss yet, or answer too late. If it then waits for this node, a whole turn is lost. So this
     * node asks again until so many questions have failed, which takes less than a turn.
     */
    private static final int MOST_FAILED_QUESTIONS = 3;

    private final RaftServer server;
    private final Others others;
    private final LongSupplier extraTurnMillis;

    /** The other nodes of a group. */
    interface Others {
        /** Returns the end of a node's log; throws if that node cannot be reached or still has its leader. */
        TermIndex lastEntry(RaftPeerId peer, RaftRpcRequestProto group, int patienceMillis) throws IOException;
    }

    /**
     * What the other nodes said.
     *
     * @param majority whether enough have lost the leader for an election. A node that stands in vain raises the term each time, and
     *                 would unseat the leader of the others when it meets them again
     * @param before   how many come before this node
     * @param failed   how many refused or did not answer
     */
    private record Poll(boolean majority, int before, int failed) {}

    /** @param extraTurnMillis how much longer an election takes because of slow disks */
    LeaderFailureDetector(RaftServer server, Others others, LongSupplier extraTurnMillis) {
        this.extraTurnMillis = extraTurnMillis;
        this.server = server;
        this.others = others;
    }

    /**
     * Returns when this node has done what it can.
     *
     * @param call the last one on the connection that ended
     */
    void hungUp(RaftRpcRequestProto call) {
        try {
            RaftServer.Division division = server.getDivision(ProtoUtils.toRaftGroupId(call.getRaftGroupId()));
            RaftPeerId leader = RaftPeerId.valueOf(call.getRequestorId());
            long term = division.getInfo().getCurrentTerm();
            RaftPeer peer = division.getRaftConf().getPeer(leader);
            if (peer == null
                    || !follows(division, leader, term)
                    || !PeerAddress.isDeserted(peer.getAddress(), KNOCK_MILLIS)) {
                return;
            }
            int failed = 0;
            while (failed < MOST_FAILED_QUESTIONS && follows(division, leader, term)) {
                TermIndex last = division.getRaftLog().getLastEntryTermIndex();
                if (last == null) {
                    // It has a snapshot and nothing behind it.
                    return;
                }
                Poll poll = poll(division, leader, last, call);
                if (poll.majority()) {
                    awaitTurns(poll.before());
                    if (!appliesItsLogSoon(division)) {
                        awaitTurns(division.getRaftConf().getCurrentPeers().size() - 1);
                    }
                    if (follows(division, leader, term)) {
                        server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                                .setServerRequest(call)
                                .setLeaderLastEntry(last.toProto())
                                .build());
                    }
                    return;
                }
                // With two members there is nobody to ask.
                failed += Math.max(1, poll.failed());
            }
        } catch (IOException | RuntimeException closingOrFull) {
            // A follower still has its timeout. A candidate that cannot store its vote gets it back from FailedWrites.
        }
    }

    private void awaitTurns(int turns) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos((TURN_MILLIS + extraTurnMillis.getAsLong()) * turns));
    }

    /** A node that still replays its log could not serve as the leader, so it lets all others stand first. */
    private static boolean appliesItsLogSoon(RaftServer.Division division) {
        long committed = division.getRaftLog().getLastCommittedIndex();
        Timestamp since = Timestamp.currentTime();
        while (division.getInfo().getLastAppliedIndex() < committed) {
            if (since.elapsedTimeMs() >= KNOCK_MILLIS) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        return true;
    }

    private static boolean follows(RaftServer.Division division, RaftPeerId leader, long term) {
        DivisionInfo info = division.getInfo();
        return info.isFollower() && info.getCurrentTerm() == term && leader.equals(info.getLeaderId());
    }

    private Poll poll(RaftServer.Division division, RaftPeerId leader, TermIndex last, RaftRpcRequestProto call) {
        RaftPeerId self = server.getId();
        int members = 0;
        int reached = 1;
        int before = 0;
        int failed = 0;
        for (RaftPeer peer : division.getRaftConf().getCurrentPeers()) {
            members++;
            RaftPeerId id = peer.getId();
            if (!id.equals(self) && !id.equals(leader)) {
                try {
                    int longer = others.lastEntry(id, call, KNOCK_MILLIS).compareTo(last);
                    reached++;
                    before += longer > 0 || longer == 0 && id.toString().compareTo(self.toString()) < 0 ? 1 : 0;
                } catch (IOException gone) {
                    // It is down, or content with its leader.
                    failed++;
                }
            }
        }
        return new Poll(2 * reached > members, before, failed);
    }
}
