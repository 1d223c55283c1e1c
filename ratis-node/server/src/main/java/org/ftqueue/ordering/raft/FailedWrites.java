package org.ftqueue.ordering.raft;

import java.io.IOException;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.FileErrors;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.disk.MembersFile;
import org.ftqueue.ordering.raft.guard.ElectionGuard;
import org.ftqueue.ordering.raft.guard.ElectionThreads;
import org.ftqueue.ordering.raft.guard.RaftMetadata;

/**
 * Repairs what a failed write of one of Ratis' small files leaves in a running node: a candidate without an election, a term that is
 * only in memory, and members that are only in the log. Confined to one thread.
 */
final class FailedWrites {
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
                ElectionGuard.becomeFollower(division, division.getInfo().getCurrentTerm());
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

    private boolean hasLostElectionThread() {
        synchronized (division) {
            return division.getInfo().isCandidate() && ElectionThreads.count(division) == 0;
        }
    }
}
