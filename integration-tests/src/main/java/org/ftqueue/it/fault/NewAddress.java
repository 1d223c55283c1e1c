package org.ftqueue.it.fault;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.process.NodeNames;
import org.ftqueue.it.process.TestCluster;

/**
 * A follower's machine vanishes, so that no connection of another node to it ends. Healed when the follower runs again on its data, with
 * another address behind its name, and has caught up.
 */
record NewAddress(TestCluster cluster, NodeId node) implements Fault {
    /** A node remembers an address for 5 s, and an attempt on the old one takes as long again. The rest is for a busy machine. */
    private static final Duration BOUND = Duration.ofSeconds(20);

    @Override
    public void inject() {
        cluster.links().move(node.number());
        cluster.kill(node);
    }

    @Override
    public void heal() {
        NodeNames.publish(cluster);
        cluster.restart(node);
        Awaitility.await(node + " to start")
                .atMost(PATIENCE)
                .until(() -> cluster.status(node).isPresent());
        try {
            Awaitility.await()
                    .atMost(BOUND)
                    .until(() ->
                            cluster.status(node).flatMap(NodeStatus::leader).isPresent());
        } catch (ConditionTimeoutException e) {
            throw new ViolationException(
                    "no leader reached " + node + " at its new address within " + BOUND.toSeconds() + " s", e);
        }
        cluster.awaitCaughtUp(node);
    }

    @Override
    public String toString() {
        return node + " vanishes, and returns at a new address";
    }
}
