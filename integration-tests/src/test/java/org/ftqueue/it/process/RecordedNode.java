package org.ftqueue.it.process;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;

/** Starts this build on a data directory that a release has left as the only node of a {@link TestCluster}. */
public final class RecordedNode {
    private RecordedNode() {}

    /**
     * Blocks until the node leads.
     *
     * @param zip  the files of the data directory, below {@code src/test/resources/releases}
     * @param spec has one node
     */
    public static TestCluster start(String zip, ClusterSpec spec) throws IOException {
        TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
        try (FileSystem left = FileSystems.newFileSystem(Path.of("src/test/resources/releases", zip))) {
            NodeId node = cluster.awaitLeader();
            cluster.terminate(node);
            FileTree.delete(cluster.dataOf(node));
            FileTree.copy(left.getPath("/"), cluster.dataOf(node));
            new InProcessFtq(UserEnvironment.at(cluster.directory().resolve("home")))
                    .done("node", "readdress", "--id=" + node, "--yes", "--config=" + cluster.file());
            cluster.restart(node);
            cluster.awaitLeader();
            return cluster;
        } catch (IOException | RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }
}
