package org.ftqueue.it.jobs;

import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;

/** A cluster of one node in this JVM. It keeps its address through a restore. */
public final class RestorableNode implements AutoCloseable {
    private final TestCluster cluster;
    private final NodeId node;
    private final String backup;
    private final InProcessFtq ftq;

    public RestorableNode() {
        this.cluster = TestCluster.start(Distribution.ofSystemProperty(), ClusterSpec.inThisJvm(1));
        this.node = cluster.awaitLeader();
        this.backup = cluster.directory().resolve("backup.ftqb").toString();
        this.ftq = new InProcessFtq(UserEnvironment.at(cluster.directory().resolve("home")));
    }

    public NodeAddress address() {
        return cluster.address(node);
    }

    void backUp() {
        ftq.done("--connect", NodeAddress.join(cluster.addresses()), "backup", "create", backup);
    }

    void restore() {
        cluster.terminate(node);
        FileTree.delete(cluster.dataOf(node));
        ftq.done("backup", "restore", backup, "--id=" + node, "--config=" + cluster.file(), "--no-paused");
        cluster.restart(node);
        cluster.awaitLeader();
        ftq.done("--connect", NodeAddress.join(cluster.addresses()), "outbox", "adopt", "--restored", "--yes");
    }

    @Override
    public void close() {
        cluster.close();
    }
}
