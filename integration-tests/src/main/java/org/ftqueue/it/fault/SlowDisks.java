package org.ftqueue.it.fault;

import java.time.Duration;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.SlowFsyncs;
import org.ftqueue.it.process.TestCluster;

/** The fsyncs of all nodes become slow, and the leader is paused. Slow disks count as healthy, so the others owe a new leader. */
record SlowDisks(TestCluster cluster, NodeId leader, Duration delay) implements Fault {
    @Override
    public void inject() {
        cluster.nodes().forEach(node -> SlowFsyncs.set(cluster, node, delay));
        cluster.pause(leader);
    }

    @Override
    public void heal() {
        cluster.nodes().forEach(node -> SlowFsyncs.set(cluster, node, Duration.ZERO));
        cluster.resume(leader);
        cluster.nodes().forEach(cluster::awaitCaughtUp);
    }

    @Override
    public String toString() {
        return "each fsync takes " + delay.toMillis() + " ms on all nodes, and " + leader + " is paused";
    }
}
