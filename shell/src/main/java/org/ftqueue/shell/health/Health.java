package org.ftqueue.shell.health;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;

/**
 * The findings about a cluster.
 *
 * @param view the answers that were judged
 * @param nodes in the order of the members
 */
public record Health(ClusterView view, Availability availability, List<NodeHealth> nodes) {

    /** Judges the answers. Asks no node. */
    public static Health of(ClusterView view) {
        return new Health(
                view,
                availabilityOf(view),
                view.members().stream()
                        .map(member -> NodeHealth.of(member, view))
                        .toList());
    }

    private static Availability availabilityOf(ClusterView view) {
        if (view.answering().isEmpty()) {
            return Availability.UNREACHABLE;
        }
        if (!view.majorityAnswers()) {
            return Availability.NO_QUORUM;
        }
        return view.leader().isPresent() ? Availability.LED : Availability.NO_LEADER;
    }

    /** Returns the leader; empty unless a majority answers. */
    public Optional<NodeStatus> leader() {
        return availability == Availability.LED ? view.leader() : Optional.empty();
    }

    /** Returns whether a node leads, and no member is missing. */
    public boolean isHealthy() {
        return availability == Availability.LED && nodes.stream().noneMatch(NodeHealth::isMissing);
    }

    /** Returns the names of the members that have the problem. */
    public List<String> names(Problem problem) {
        return nodes.stream()
                .filter(node -> node.has(problem))
                .map(node -> node.member().name())
                .toList();
    }

    /** Returns the names of the members that are cut off from the leader. */
    public List<String> cutOff() {
        return nodes.stream()
                .filter(NodeHealth::isCutOff)
                .map(node -> node.member().name())
                .toList();
    }

    /** Returns text such as {@code cut off from the leader: n3 (not heard for 45 s)}; empty if no member is cut off. */
    public Optional<String> describeCutOff() {
        List<String> causes = nodes.stream()
                .filter(NodeHealth::isCutOff)
                .map(NodeHealth::describeCutOff)
                .toList();
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of("cut off from the leader: " + String.join(", ", causes));
    }

    /**
     * Returns whether later answers are not needed for a verdict.
     *
     * <p>A link that was cut a moment ago still looks fine, and a follower of a busy cluster can be without a leader for a
     * moment. So each answering member must have been heard since the command began, or be certainly cut off.
     *
     * @param sinceStart since before the request that made the leader contact its followers
     */
    public boolean isSettled(Duration sinceStart) {
        if (view.leader().isEmpty()) {
            return !names(Problem.SILENT).isEmpty();
        }
        return nodes.stream()
                .filter(node -> !node.has(Problem.SILENT))
                .allMatch(node -> node.isCutOff()
                        ? node.isCertainlyCutOff()
                        : node.lastHeardMillis().orElse(0) <= sinceStart.toMillis());
    }
}
