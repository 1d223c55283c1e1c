package org.ftqueue.ordering.raft;

import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.leader.FullLeader;

/** Hands the leadership over while this node has a full disk. Confined to one thread. */
final class UnfitLeader {
    private final NodeId self;
    private final FullLeader attempts;
    private final Consumer<NodeId> handOver;
    private final EventLog events;

    /** {@code handOver} starts an orderly transfer of the leadership to that node. */
    UnfitLeader(NodeId self, Clock clock, Consumer<NodeId> handOver, EventLog events) {
        this.self = self;
        this.attempts = new FullLeader(clock);
        this.handOver = handOver;
        this.events = events;
    }

    /** Looks once, in any role. Call it about every second. */
    void look(boolean leads, Membership membership, boolean diskFull) {
        List<NodeId> others = membership.members().stream()
                .map(Member::id)
                .filter(id -> !id.equals(self))
                .toList();
        attempts.successor(diskFull && !others.isEmpty(), leads && diskFull ? others : List.of())
                .ifPresent(successor -> {
                    events.notice("node " + self + " asks " + successor + " to lead, since its own disk is full");
                    handOver.accept(successor);
                });
    }
}
