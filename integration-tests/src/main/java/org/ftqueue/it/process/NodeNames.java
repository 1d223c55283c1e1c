package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.ftqueue.api.NodeId;

/** The name service of a running cluster with links. */
public final class NodeNames {
    private NodeNames() {}

    /** Makes the name of each node lead to its current address. A node reads its file again when its cache has expired. */
    public static void publish(TestCluster cluster) {
        for (NodeId node : cluster.nodes()) {
            Path file = ClusterLinks.hostsFile(cluster.directory(), node);
            try {
                Path next = Files.write(
                        file.resolveSibling(file.getFileName() + ".new"),
                        ClusterLinks.hosts(node.number(), cluster.nodes().size(), cluster.links()::currentAddress));
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
