package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.observe.EventLog;
import org.ftqueue.report.NodeDisk;

/** Asks the followers of a leader with a slow disk about their disks, and hands over when {@link SlowLeader} says so. One thread at a time. */
final class SlowLeaderWatch {
    private static final int ANSWER_MILLIS = 2_000;

    private final RaftServer.Division division;
    private final PeerMessages messages;
    private final Consumer<NodeId> handOver;
    private final EventLog events;
    private final SlowLeader rule;

    /** {@code handOver} starts an orderly transfer of the leadership to that node. */
    SlowLeaderWatch(
            RaftServer.Division division,
            PeerMessages messages,
            Consumer<NodeId> handOver,
            Clock clock,
            EventLog events) {
        this.division = division;
        this.messages = messages;
        this.handOver = handOver;
        this.events = events;
        this.rule = new SlowLeader(clock);
    }

    /** Looks once, in any role. Blocks while the followers answer. */
    void look(NodeDisk own) {
        Collection<RaftPeer> members = division.getRaftConf().getCurrentPeers();
        List<SlowLeader.Follower> followers = own.slow() && division.getInfo().isLeader() ? ask(members) : List.of();
        rule.look(division.getInfo().getCurrentTerm(), own.fsyncMillis(), followers, members.size())
                .ifPresent(successor -> {
                    events.warning("node " + RaftPeers.node(division.getId()) + " asks " + successor.id()
                            + " to lead, since its own disk is slow: an fsync takes " + own.fsyncMillis()
                            + " ms here, and " + successor.fsyncMillis() + " ms there");
                    handOver.accept(successor.id());
                });
    }

    private List<SlowLeader.Follower> ask(Collection<RaftPeer> members) {
        Map<RaftPeerId, Long> matches = RatisFigures.matchIndices(division);
        List<SlowLeader.Follower> followers = new ArrayList<>();
        for (RaftPeer member : members) {
            Long match = matches.get(member.getId());
            if (match != null) {
                try {
                    long millis = DiskQuestion.millis(messages.call(member, DiskQuestion.FSYNC, ANSWER_MILLIS));
                    followers.add(new SlowLeader.Follower(RaftPeers.node(member.getId()), millis, match));
                } catch (IOException silent) {
                    // It does not count as faster.
                }
            }
        }
        return followers;
    }
}
