package org.ftqueue.shell.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.cluster.NodeStatus.Peer;
import org.ftqueue.shell.environment.ClusterView;

/**
 * The findings about one member.
 *
 * <p>A member is <em>cut off</em> if it answers the client, but has lost contact with the leader: one of the two has not
 * heard the other within the silence limit, or the member does not follow the leader in its term. The last condition covers
 * the seconds after an election: a new leader counts every silence from its election on, also that of an isolated former leader.
 *
 * @param heard the other nodes that the member has heard within the silence limit
 * @param missed the nodes that the member should have heard, and has not. Two followers do not talk, so they never miss each other
 * @param lastHeardMillis since the leader has heard the member; empty if no node leads, or if the leader has never heard it
 */
public record NodeHealth(
        ClusterView.Member member,
        Set<Problem> problems,
        List<Peer> heard,
        List<Peer> missed,
        OptionalLong lastHeardMillis) {
    /** The lowest silence limit. A shorter pause of a busy node is no fault. */
    public static final Duration SHORTEST_SILENCE_LIMIT = Duration.ofSeconds(3);

    /** Nodes answer at different moments, so a small lag is normal. Under full load, this is several seconds of entries. */
    private static final long FAR_BEHIND_ENTRIES = 1_000;

    /** Returns two election timeouts, and at least {@link #SHORTEST_SILENCE_LIMIT}. */
    public static Duration silenceLimit(ClusterView view) {
        Duration twice = view.electionTimeout().multipliedBy(2);
        return twice.compareTo(SHORTEST_SILENCE_LIMIT) > 0 ? twice : SHORTEST_SILENCE_LIMIT;
    }

    static NodeHealth of(ClusterView.Member member, ClusterView view) {
        Set<Problem> problems = EnumSet.noneOf(Problem.class);
        NodeStatus leader = view.leader().orElse(null);
        NodeId id = member.id().orElse(null);
        if (leader != null && id != null && misses(leader, id, view)) {
            problems.add(Problem.UNHEARD);
        }
        OptionalLong lastHeard = id == null ? OptionalLong.empty() : view.lastHeardMillis(id);
        NodeStatus node = member.status().orElse(null);
        if (node == null) {
            problems.add(Problem.SILENT);
            return new NodeHealth(member, problems, List.of(), List.of(), lastHeard);
        }
        switch (node.state()) {
            case "running" -> {}
            case "closed" -> problems.add(Problem.CLOSED);
            case NodeStatus.STALLED -> problems.add(Problem.STALLED);
            default -> problems.add(Problem.NOT_RUNNING);
        }
        if (view.committedIndex() - node.appliedIndex() > FAR_BEHIND_ENTRIES) {
            problems.add(Problem.BEHIND);
        }
        if (leader != null && !leader.id().equals(node.id())) {
            if (node.term() != leader.term() || !node.leader().equals(Optional.of(leader.id()))) {
                problems.add(Problem.NOT_FOLLOWING);
            } else if (misses(node, leader.id(), view)) {
                problems.add(Problem.MISSES_LEADER);
            }
        }
        List<Peer> heard = new ArrayList<>();
        List<Peer> missed = new ArrayList<>();
        for (Peer peer : node.peers()) {
            if (misses(node, peer, view)) {
                missed.add(peer);
            } else if (peer.lastHeardMillis() >= 0 && !peer.id().equals(node.id())) {
                heard.add(peer);
            }
        }
        return new NodeHealth(member, problems, heard, missed, lastHeard);
    }

    private static boolean misses(NodeStatus node, NodeId other, ClusterView view) {
        return node.peers().stream().anyMatch(peer -> peer.id().equals(other) && misses(node, peer, view));
    }

    private static boolean misses(NodeStatus node, Peer peer, ClusterView view) {
        boolean expected = node.role().equals("leader") || node.leader().equals(Optional.of(peer.id()));
        boolean silent = peer.lastHeardMillis() < 0
                ? expected
                : peer.lastHeardMillis() > silenceLimit(view).toMillis();
        return silent && !peer.id().equals(node.id());
    }

    public boolean has(Problem problem) {
        return problems.contains(problem);
    }

    /** Returns whether the member answers the client, but has lost contact with the leader. */
    public boolean isCutOff() {
        return !has(Problem.SILENT) && (has(Problem.UNHEARD) || reportsLoss());
    }

    /** Returns whether both sides report the loss. One side alone can be an election or a reconnection in progress. */
    public boolean isCertainlyCutOff() {
        return has(Problem.UNHEARD) && lastHeardMillis.isPresent() && reportsLoss();
    }

    /** Returns whether the answers show that the member does not count for the leader's majority. A late answer does not show that. */
    public boolean isLost() {
        return has(Problem.UNHEARD) || has(Problem.STALLED) || reportsLoss();
    }

    /** Returns whether the member is lost, or does not answer. */
    public boolean isMissing() {
        return has(Problem.SILENT) || isLost();
    }

    private boolean reportsLoss() {
        return has(Problem.NOT_FOLLOWING) || has(Problem.MISSES_LEADER);
    }

    /** Returns why the member is cut off, such as {@code n3 (not heard for 45 s)}. */
    String describeCutOff() {
        if (has(Problem.UNHEARD) && lastHeardMillis.isPresent()) {
            return member.name() + " (not heard for " + lastHeardMillis.getAsLong() / 1_000 + " s)";
        }
        if (has(Problem.NOT_FOLLOWING)) {
            return member.name() + " (does not follow it)";
        }
        return member.name() + (has(Problem.MISSES_LEADER) ? " (does not hear it)" : " (not heard yet)");
    }
}
