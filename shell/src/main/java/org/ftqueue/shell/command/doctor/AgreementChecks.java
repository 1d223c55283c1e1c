package org.ftqueue.shell.command.doctor;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;

/** Checks that the answering nodes agree on their cluster, their version and their level. */
final class AgreementChecks {
    private static final String NOT_FOUNDED = "not founded";

    private AgreementChecks() {}

    /** Compares the clusters' ids, since two clusters can have the same name. */
    static Check cluster(Supplier<ClusterView> look) {
        return Check.of("cluster id", "every node", check -> {
            Map<String, Set<String>> nodes = nodesBy(
                    look.get(),
                    node -> node.cluster() + " "
                            + node.clusterId().map(Object::toString).orElse(NOT_FOUNDED));
            return nodes.isEmpty() ? List.of() : List.of(cluster(check, nodes));
        });
    }

    private static Finding cluster(Check check, Map<String, Set<String>> nodes) {
        String found = Words.groups(nodes);
        long founded =
                nodes.keySet().stream().filter(id -> !id.endsWith(NOT_FOUNDED)).count();
        if (founded > 1) {
            return check.failed(
                    found,
                    "these are different clusters: stop the nodes that do not belong here and correct their files");
        }
        return nodes.size() == founded
                ? check.ok(found)
                : check.warning(found, "start all nodes; the first leader founds the cluster");
    }

    /** Compares the nodes' versions with each other, and with {@code own}, the version of this program. */
    static Check version(Supplier<ClusterView> look, String own) {
        return Check.of("version", "every node", check -> {
            Map<String, Set<String>> nodes = nodesBy(look.get(), NodeStatus::version);
            nodes.computeIfAbsent(own, version -> new TreeSet<>()).add("this ftq");
            String found = Words.groups(nodes);
            return List.of(
                    nodes.size() == 1
                            ? check.ok(found)
                            : check.warning(found, "install one version everywhere, a node at a time"));
        });
    }

    /** Warns if every node supports a higher level than the cluster has. */
    static Check level(Supplier<ClusterView> look) {
        return Check.of("level", "the cluster", check -> {
            ClusterView view = look.get();
            return view.leader().stream()
                    .map(leader -> level(check, leader, view))
                    .toList();
        });
    }

    private static Finding level(Check check, NodeStatus leader, ClusterView view) {
        Level now = leader.levels().cluster();
        Level common = view.answering().stream()
                .map(node -> node.levels().node())
                .reduce(leader.levels().node(), Level::orLower);
        String found = "at level " + now.number();
        String effect = Level.NEWEST.isAbove(now) ? "; workers of this version wait, and jobs are not checked" : "";
        return view.notAnswering().isEmpty() && common.isAbove(now)
                ? check.warning(
                        found + ", and every node supports " + common.number() + effect,
                        "'ftq cluster upgrade', once you are sure that you will not go back to the version before")
                : check.ok(found);
    }

    /** Returns whether the cluster has a leader, and knows every query of this version. */
    static boolean hasNewestLevel(ClusterView view) {
        return view.leader()
                .filter(leader -> leader.levels().cluster().isAtLeast(Level.NEWEST))
                .isPresent();
    }

    private static Map<String, Set<String>> nodesBy(ClusterView view, Function<NodeStatus, String> key) {
        Map<String, Set<String>> nodes = new TreeMap<>();
        for (NodeStatus node : view.answering()) {
            nodes.computeIfAbsent(key.apply(node), absent -> new TreeSet<>())
                    .add(node.id().value());
        }
        return nodes;
    }
}
