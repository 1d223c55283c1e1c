package org.ftqueue.it.cluster;

import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.TestCluster;

/**
 * The leader of a cluster and the other nodes, from one observation. A busy machine can cause an election at any moment, so two
 * observations may name the same node as leader and as follower. These are always different nodes, even when the roles have changed.
 */
public record Roles(NodeId leader, List<NodeId> followers) {

    /** Blocks until a majority follows one leader. */
    public static Roles of(TestCluster cluster) {
        NodeId leader = cluster.awaitLeader();
        return new Roles(
                leader,
                cluster.nodes().stream().filter(node -> !node.equals(leader)).toList());
    }
}
