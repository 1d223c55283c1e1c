package org.ftqueue.shell.environment;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.cluster.NodeStatus;

/**
 * The members that answer the client, but are cut off from the leader. They do not count for the leader's majority, so
 * every command treats them as missing.
 *
 * <p>A member is cut off if the leader has not heard it for longer than {@link ClusterView#silenceLimit}, or if the
 * member does not follow that leader in its term. The second condition covers the seconds after an election: a new
 * leader counts every silence from its election on, also the silence of an isolated former leader.
 *
 * @param nodes in the order of the members; empty if no node leads
 */
public record Unheard(List<Node> nodes) {
    private static final Duration SHORTEST_LIMIT = Duration.ofSeconds(3);

    /**
     * One member that is cut off.
     *
     * @param silentMillis how long the leader has not heard the member; empty while that is within the limit
     * @param follows whether the member says that it follows the leader, in the leader's term
     */
    public record Node(NodeId id, OptionalLong silentMillis, boolean follows) {
        /** Returns whether both sides report the loss. One side alone can be an election or a reconnection in progress. */
        public boolean isCertain() {
            return silentMillis.isPresent() && !follows;
        }

        private String describe() {
            return silentMillis.isPresent()
                    ? id + " (not heard for " + silentMillis.getAsLong() / 1_000 + " s)"
                    : id + " (does not follow it)";
        }
    }

    public Unheard {
        nodes = List.copyOf(nodes);
    }

    /** Judges the answers in the view. Asks no node. */
    public static Unheard of(ClusterView view) {
        return new Unheard(view.leader().stream()
                .flatMap(leader -> view.answering().stream()
                        .filter(member -> !member.id().equals(leader.id()))
                        .map(member -> judge(member, leader, view)))
                .filter(node -> node.silentMillis().isPresent() || !node.follows())
                .toList());
    }

    private static Node judge(NodeStatus member, NodeStatus leader, ClusterView view) {
        boolean follows = member.term() == leader.term() && member.leader().equals(Optional.of(leader.id()));
        return new Node(member.id(), silentMillis(member.id(), view), follows);
    }

    /**
     * Returns two election timeouts, and at least 3 s, so that a pause of a busy node is no fault.
     *
     * @param config empty if only addresses are known; the default timeouts are assumed then
     */
    public static Duration silenceLimit(Optional<ClusterConfig> config) {
        RaftConfig raft = config.map(ClusterConfig::raft).orElse(RaftConfig.DEFAULT);
        return Duration.ofMillis(Math.max(SHORTEST_LIMIT.toMillis(), 2L * raft.electionTimeoutMaxMillis()));
    }

    /**
     * Returns whether the leader has not heard some member for longer than the limit, be it dead, paused or cut off. A
     * member that only answers the client late does not count, so this suits a view with a short timeout.
     */
    public static boolean leaderMissesMember(ClusterView view) {
        return view.members().stream()
                .flatMap(member -> member.id().stream())
                .anyMatch(id -> silentMillis(id, view).isPresent());
    }

    private static OptionalLong silentMillis(NodeId member, ClusterView view) {
        return view.lastHeardMillis(member).stream()
                .filter(millis -> millis > view.silenceLimit().toMillis())
                .findFirst();
    }

    /** Returns whether no member is cut off. */
    public boolean isEmpty() {
        return nodes.isEmpty();
    }

    /** Returns the ids of the members. */
    public List<String> names() {
        return nodes.stream().map(node -> node.id().value()).toList();
    }

    /** Returns text such as {@code cut off from the leader: n3 (not heard for 45 s)}; empty if no member is. */
    public Optional<String> describe() {
        return isEmpty()
                ? Optional.empty()
                : Optional.of(nodes.stream()
                        .map(Node::describe)
                        .collect(Collectors.joining(", ", "cut off from the leader: ", "")));
    }
}
