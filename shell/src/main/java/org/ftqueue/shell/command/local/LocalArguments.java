package org.ftqueue.shell.command.local;

import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.NodeRoles;
import org.ftqueue.shell.local.LocalCluster;
import picocli.CommandLine.Parameters;

/** Which local cluster, which of its nodes. */
final class LocalArguments {

    private LocalArguments() {}

    /** {@code NODE}: a node of the local cluster. */
    static final class NodeArgument {
        @Parameters(paramLabel = "NODE", description = NodeName.HELP)
        private NodeName node;

        NodeId in(LocalCluster cluster, Invocation shell) {
            return nodes(List.of(node), cluster, shell).get(0);
        }
    }

    /** Returns the node of each name, in their order. */
    static List<NodeId> nodes(List<NodeName> names, LocalCluster cluster, Invocation shell) {
        NodeRoles roles = NodeRoles.of(shell, cluster, names);
        List<NodeId> ids = names.stream().map(roles::find).toList();
        for (NodeId id : ids) {
            if (!cluster.ids().contains(id)) {
                String known = cluster.ids().stream().map(NodeId::value).collect(Collectors.joining(", "));
                throw Failure.usage("there is no node " + id + " in this cluster; there are " + known);
            }
        }
        return ids;
    }
}
