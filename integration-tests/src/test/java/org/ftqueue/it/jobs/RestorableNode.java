package org.ftqueue.it.jobs;

import java.util.Set;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.it.upgrade.Release;

/** A cluster of one node, by default in this JVM. It keeps its address through a restore. */
public final class RestorableNode implements AutoCloseable {
    private final TestCluster cluster;
    private final NodeId node;
    private final String backup;
    private final InProcessFtq ftq;

    public RestorableNode() {
        this(TestCluster.start(Distribution.ofSystemProperty(), ClusterSpec.inThisJvm(1)));
    }

    private RestorableNode(TestCluster cluster) {
        this.cluster = cluster;
        this.node = cluster.awaitLeader();
        this.backup = cluster.directory().resolve("backup.ftqb").toString();
        this.ftq = new InProcessFtq(UserEnvironment.at(cluster.directory().resolve("home")));
    }

    /** Returns a process of this build, at the level of that release. */
    public static RestorableNode foundedBy(Release release) {
        TestCluster cluster = TestCluster.start(
                release.distribution(System.out::println), new ClusterSpec(1, RaftConfig.DEFAULT, Set.of(), 0, 0));
        RestorableNode founded = new RestorableNode(cluster);
        founded.ftq.done("--connect", NodeAddress.join(cluster.addresses()), "queue", "create", "first");
        cluster.terminate(founded.node);
        cluster.install(founded.node, Distribution.ofSystemProperty());
        cluster.restart(founded.node);
        cluster.awaitLeader();
        return founded;
    }

    public void raiseLevel() {
        ftq.done("--connect", NodeAddress.join(cluster.addresses()), "cluster", "upgrade");
    }

    public NodeAddress address() {
        return cluster.address(node);
    }

    public void backUp() {
        ftq.done("--connect", NodeAddress.join(cluster.addresses()), "backup", "create", backup);
    }

    public void restore() {
        cluster.terminate(node);
        FileTree.delete(cluster.dataOf(node));
        ftq.done("backup", "restore", backup, "--id=" + node, "--config=" + cluster.file());
        cluster.restart(node);
        cluster.awaitLeader();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
