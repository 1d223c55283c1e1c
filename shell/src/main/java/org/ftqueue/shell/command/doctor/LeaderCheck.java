package org.ftqueue.shell.command.doctor;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;

/**
 * Whether one node leads and keeps leading. Nodes do not tell when they elected, so the term is looked at twice.
 *
 * @param later the cluster a moment after {@code look}
 */
record LeaderCheck(Supplier<ClusterView> look, Supplier<ClusterView> later) implements Check {

    @Override
    public String name() {
        return "leader";
    }

    @Override
    public String subject() {
        return "the cluster";
    }

    @Override
    public List<Finding> examine() {
        ClusterView first = look.get();
        if (first.answering().isEmpty()) {
            return List.of();
        }
        Optional<NodeStatus> leader = first.leader();
        if (leader.isEmpty()) {
            int missing = first.members().size() / 2 + 1 - first.answering().size();
            return List.of(failed(
                    "no node leads; " + first.answering().size() + " of "
                            + first.members().size() + " answer",
                    missing > 0
                            ? "start " + missing + " more, then a majority can elect"
                            : "wait a few seconds; if this persists, check the network between the nodes"));
        }
        return List.of(judge(leader.get(), first));
    }

    private Finding judge(NodeStatus leader, ClusterView first) {
        TreeSet<NodeId> believed = first.answering().stream()
                .flatMap(status -> status.leader().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (believed.size() > 1) {
            return warning(
                    "nodes follow different leaders: " + Words.list(believed) + "; the latest term is " + leader.term(),
                    "ask again in a few seconds; if this persists, check the network between the nodes");
        }
        String found = leader.id() + " leads in term " + leader.term();
        long termLater = later.get().answering().stream()
                .mapToLong(NodeStatus::term)
                .max()
                .orElse(leader.term());
        return termLater > leader.term()
                ? warning(
                        found + "; a moment later the term was " + termLater,
                        "elections keep occurring; raise the election timeouts, or reduce the load")
                : ok(found + ", and still did a moment later");
    }
}
