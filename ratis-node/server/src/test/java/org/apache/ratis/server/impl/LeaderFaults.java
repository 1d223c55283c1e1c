package org.apache.ratis.server.impl;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;

/** Brings a leader into states that Ratis leaves it in after a failure, for which a test would have to wait for long. */
public final class LeaderFaults {
    private LeaderFaults() {}

    /** As a hand-over that fails before it has begun: the leader refuses every write from now on, and leads on. */
    public static void refuseEverything(RaftServer.Division leader) {
        RaftServerImpl server = (RaftServerImpl) leader;
        TransferLeadershipRequest toNobody = new TransferLeadershipRequest(
                ClientId.randomId(), server.getId(), server.getMemberId().getGroupId(), 1, RaftPeerId.valueOf("n0"), 1);
        try {
            server.getTransferLeadership().start(state(server), toNobody);
        } catch (NullPointerException nobodyToSendTo) {
            // It was marked as handing over before.
        }
    }

    /** As a change of members that is refused after the sender to this follower was replaced: it gets nothing any more. */
    public static void cutOff(RaftServer.Division leader, RaftPeerId follower) throws ReflectiveOperationException {
        LeaderStateImpl state = state((RaftServerImpl) leader);
        List<LogAppender> senders = state.getLogAppenders()
                .filter(sender -> sender.getFollowerId().equals(follower))
                .toList();
        Method stop = LeaderStateImpl.class.getDeclaredMethod("stopAndRemoveSenders", Collection.class);
        stop.setAccessible(true);
        stop.invoke(state, senders);
    }

    /** Makes a follower a candidate at once, as a hand-over does. Blocks while it stores its vote. */
    public static void standForElection(RaftServer.Division node) {
        synchronized (node) {
            if (node.getInfo().isFollower()) {
                ((RaftServerImpl) node).changeToCandidate(true);
            }
        }
    }

    private static LeaderStateImpl state(RaftServerImpl server) {
        return server.getRole().getLeaderStateNonNull();
    }
}
