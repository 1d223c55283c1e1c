package org.ftqueue.it.fault;

import java.util.Objects;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;

/** A follower that comes back when the log no longer reaches back to it, and is killed once more while it catches up. */
public record OutliveLog(TestCluster cluster, NodeId node) implements Fault {
    public OutliveLog {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(node, "node");
    }

    @Override
    public void inject() {
        cluster.kill(node);
        long missed = Awaitility.await("what the leader has committed")
                .atMost(PATIENCE)
                .until(() -> cluster.status(cluster.awaitLeader()), Optional::isPresent)
                .orElseThrow()
                .committedIndex();
        // Only files that are no longer written to are purged, and every term begins a new one.
        Awaitility.await("another term")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> new Operator(cluster).admin().handOver(Optional.empty()) != null);
        Awaitility.await("a log that begins behind entry " + missed)
                .atMost(PATIENCE)
                .until(() -> cluster.firstLogIndex(cluster.awaitLeader()) > missed);
    }

    @Override
    public void heal() {
        cluster.restart(node);
        Awaitility.await(node + " to be heard of")
                .atMost(PATIENCE)
                .until(() -> cluster.status(node).isPresent());
        cluster.kill(node);
        cluster.restart(node);
        cluster.awaitCaughtUp(node);
    }

    @Override
    public String toString() {
        return node + " is away for longer than the log reaches back";
    }
}
