package org.ftqueue.ordering.raft;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.api.NodeId;
import org.ftqueue.observe.EventLog;

/**
 * Gives up the leadership of this node when it cannot do the work of a leader, though Ratis lets it lead on: whoever is elected
 * next can, be it this node. To be looked at regularly, by one thread.
 */
final class LeaderStepDown {
    private static final long STEP_DOWN_MILLIS = 3_000;

    private final NodeId self;
    private final Supplier<Optional<RaftServer.Division>> division;
    private final LeadershipWatch watch;
    private final RatisAdmin ratis;
    private final EventLog events;
    private Set<NodeId> cutOff = Set.of();
    private long saidInTerm = -1;

    LeaderStepDown(
            NodeId self,
            Supplier<Optional<RaftServer.Division>> division,
            LeadershipWatch watch,
            RatisAdmin ratis,
            EventLog events) {
        this.self = self;
        this.division = division;
        this.watch = watch;
        this.ratis = ratis;
        this.events = events;
    }

    void look() {
        Set<NodeId> before = cutOff;
        cutOff = watch.leads() ? division.get().map(this::cutOff).orElse(Set.of()) : Set.of();
        if (watch.refused()) {
            because("Ratis rejects its writes");
        } else if (!cutOff.isEmpty() && cutOff.equals(before)) {
            // Twice, since Ratis may be replacing a sender at the moment.
            because("it sends nothing to " + cutOff.stream().map(NodeId::value).collect(Collectors.joining(", ")));
        }
    }

    /** Ratis answers a request that comes while it steps down already together with the one before. */
    void because(String why) {
        long term = watch.leadership().term();
        if (saidInTerm != term) {
            saidInTerm = term;
            events.notice("node " + self + " steps down as leader of term " + term + ": " + why);
        }
        ratis.stepDown(STEP_DOWN_MILLIS);
    }

    /** The members to which this leader has nothing that sends; a change of members that failed can leave some. */
    private Set<NodeId> cutOff(RaftServer.Division leader) {
        Set<NodeId> served = leader.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .map(RaftStatus::nodeOf)
                .collect(Collectors.toSet());
        return leader.getRaftConf().getCurrentPeers().stream()
                .map(peer -> RaftPeers.node(peer.getId()))
                .filter(node -> !node.equals(self) && !served.contains(node))
                .collect(Collectors.toSet());
    }
}
