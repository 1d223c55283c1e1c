package org.ftqueue.shell.command.local;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.local.LocalCluster;
import picocli.CommandLine.Parameters;

/** Which local cluster, which of its nodes. */
final class LocalArguments {

    private LocalArguments() {}

    /** {@code NODE}: a node of the local cluster. */
    static final class NodeArgument {
        @Parameters(paramLabel = "NODE", description = "Node id, such as 2 or n2, or 'leader'.")
        private String node;

        NodeId in(LocalCluster cluster) {
            return node(node, cluster);
        }
    }

    /** The node that a word means, which may be {@code leader}. */
    static NodeId node(String word, LocalCluster cluster) {
        if (word.equals("leader")) {
            return cluster.view()
                    .leader()
                    .orElseThrow(() -> new Failure(ExitCode.UNAVAILABLE, "no node leads at the moment"))
                    .id();
        }
        return cluster.ids().stream()
                .filter(id ->
                        id.value().equals(word) || Integer.toString(id.number()).equals(word))
                .findFirst()
                .orElseThrow(() -> unknown(word, cluster));
    }

    /** Each once. */
    static Set<NodeId> nodes(List<String> words, LocalCluster cluster) {
        return words.stream().map(word -> node(word, cluster)).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Failure unknown(String word, LocalCluster cluster) {
        String known = cluster.ids().stream().map(NodeId::value).collect(Collectors.joining(", "));
        return Failure.usage("there is no node '" + word + "' in this cluster; there are " + known + " and leader");
    }
}
