package org.ftqueue.shell.command.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.cluster.NodeStatus.Peer;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.health.Availability;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.health.NodeHealth;
import org.ftqueue.shell.health.Problem;

/** Words the findings of {@link Health} as rows with remedies. */
final class HealthChecks {
    private static final String IF_IT_PERSISTS = "if this persists, check the network between the nodes";

    private HealthChecks() {}

    /**
     * Reports whether each node answers, and its state.
     *
     * @param toStart a node that need not run yet, since the user is about to start it
     */
    static Check nodes(Supplier<Health> look, Optional<NodeId> toStart) {
        return Check.of("door", "every node", check -> {
            Health health = look.get();
            Optional<String> refusal = health.view().refusal();
            if (refusal.isPresent()) {
                return List.of(check.failed(
                        refusal.get(), "connect as a user, or with a certificate or key, that the nodes accept"));
            }
            boolean noneRuns = health.availability() == Availability.UNREACHABLE;
            return health.nodes().stream()
                    .map(node -> node.has(Problem.SILENT)
                            ? silent(
                                    check,
                                    node.member(),
                                    toStart.isPresent()
                                            && (noneRuns || node.member().id().equals(toStart)))
                            : state(check, node))
                    .toList();
        });
    }

    private static Finding silent(Check check, ClusterView.Member member, boolean mayBeDown) {
        NodeAddress address = member.address();
        String found = "no answer at " + address;
        return mayBeDown
                ? check.warning(
                        member.name(),
                        found + " yet",
                        "start the node; if it runs and is slow, try a longer --deadline")
                : check.failed(
                        member.name(),
                        found,
                        "start the node, try a longer --deadline, or check the network path to it: nc -vz "
                                + address.host() + " " + address.port());
    }

    private static Finding state(Check check, NodeHealth node) {
        String name = node.member().name();
        NodeAddress address = node.member().address();
        NodeStatus status = node.member().status().orElseThrow();
        String way = address.relay().map(relay -> " through " + relay.entry()).orElse("");
        String found =
                address + " answers" + way + ": " + status.role() + ", " + status.state() + ", term " + status.term();
        if (node.has(Problem.CLOSED)) {
            return check.failed(name, found, "read its log, then restart it");
        }
        if (node.has(Problem.STALLED)) {
            return check.failed(name, found, "check its disk, which does not finish writes");
        }
        return node.has(Problem.NOT_RUNNING)
                ? check.warning(name, found, "wait; if this persists, read its log")
                : check.ok(name, found);
    }

    /**
     * Reports whether one node leads and keeps leading. Nodes do not report when they have elected, so the term is read twice.
     *
     * @param later asks the nodes again after a moment
     */
    static Check leader(Supplier<Health> look, Supplier<ClusterView> later) {
        return Check.of("leader", "the cluster", check -> {
            Health health = look.get();
            return health.availability() == Availability.UNREACHABLE
                    ? List.of()
                    : List.of(leader(check, health.view(), later));
        });
    }

    private static Finding leader(Check check, ClusterView view, Supplier<ClusterView> later) {
        NodeStatus leader = view.leader().orElse(null);
        if (leader == null) {
            int missing = view.members().size() / 2 + 1 - view.answering().size();
            return check.failed(
                    "no node leads; " + view.answering().size() + " of "
                            + view.members().size() + " answer",
                    missing > 0
                            ? "start " + missing + " more, then a majority can elect"
                            : "wait a few seconds; " + IF_IT_PERSISTS);
        }
        Set<NodeId> followed = new TreeSet<>();
        view.answering().forEach(status -> status.leader().ifPresent(followed::add));
        if (followed.size() > 1) {
            return check.warning(
                    "nodes follow different leaders: " + Words.list(followed) + "; the latest term is " + leader.term(),
                    "ask again in a few seconds; " + IF_IT_PERSISTS);
        }
        String found = leader.id() + " leads in term " + leader.term();
        long termLater = later.get().answering().stream()
                .mapToLong(NodeStatus::term)
                .max()
                .orElse(0);
        return termLater > leader.term()
                ? check.warning(
                        found + "; a moment later the term was " + termLater,
                        "elections keep occurring; raise the election timeouts, or reduce the load")
                : check.ok(found + ", and still did a moment later");
    }

    /** Reports which nodes each answering node hears and misses. */
    static Check connections(Supplier<Health> look) {
        return Check.of("hears", "every pair", check -> {
            Health health = look.get();
            return health.nodes().stream()
                    .filter(node -> !node.has(Problem.SILENT))
                    .flatMap(node -> connections(check, node, health.view()).stream())
                    .toList();
        });
    }

    private static List<Finding> connections(Check check, NodeHealth node, ClusterView view) {
        String name = node.member().name();
        NodeStatus status = node.member().status().orElseThrow();
        if (node.heard().isEmpty() && node.missed().isEmpty() && status.peers().size() > 1) {
            return List.of(check.warning(
                    name,
                    "it is " + status.role() + " and hears from no other node",
                    "start the others; if they run, check the network between them and " + name));
        }
        List<Finding> rows = new ArrayList<>();
        if (node.has(Problem.NOT_FOLLOWING)) {
            rows.add(check.warning(
                    name, "it does not follow the leader", "ask again in a few seconds; " + IF_IT_PERSISTS));
        }
        if (!node.heard().isEmpty()) {
            List<String> heard = node.heard().stream()
                    .map(peer -> peer.id() + " " + peer.lastHeardMillis() + " ms ago")
                    .toList();
            rows.add(check.ok(name, "it heard " + Words.list(heard)));
        }
        node.missed().forEach(peer -> rows.add(missed(check, name, peer, view)));
        return rows;
    }

    private static Finding missed(Check check, String node, Peer peer, ClusterView view) {
        String pair = peer.id() + " -> " + node;
        String since = peer.lastHeardMillis() < 0 ? "at all" : "for " + peer.lastHeardMillis() + " ms";
        String found = node + " has not heard " + peer.id() + " " + since;
        return view.status(peer.id()).isPresent()
                ? check.failed(
                        pair,
                        found + ", although " + peer.id() + " answers here",
                        "check the network between " + node + " and " + peer.id() + " at "
                                + peer.endpoints().raft() + ": a firewall, a cut link")
                : check.failed(
                        pair,
                        found + "; it does not answer here either",
                        "start " + peer.id() + ", or resume it if it is paused");
    }

    /** Reports how many of the committed entries each answering node has applied. */
    static Check lag(Supplier<Health> look) {
        return Check.of("lag", "every node", check -> {
            Health health = look.get();
            return health.view().answering().stream()
                    .map(status -> lag(check, status, health))
                    .toList();
        });
    }

    private static Finding lag(Check check, NodeStatus status, Health health) {
        String name = status.id().value();
        String found = "it has applied " + status.appliedIndex() + " of "
                + health.view().committedIndex() + " entries";
        String remedy =
                "check again; if the node does not catch up, its disk is full or too slow, or its network is too slow";
        return health.names(Problem.BEHIND).contains(name) ? check.warning(name, found, remedy) : check.ok(name, found);
    }
}
