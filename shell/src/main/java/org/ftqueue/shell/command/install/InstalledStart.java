package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.node.FoundingPermit;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.node.StartMode;

/** Starts a node that {@code node install} has set up. Without data, it founds the cluster if it has a permit, and joins otherwise. */
public final class InstalledStart {
    private InstalledStart() {}

    /** Returns whether {@code node install} has written this configuration file. */
    public static boolean appliesTo(Path configuration) {
        return Files.exists(configuration.resolveSibling(Installations.FILE));
    }

    /** As {@link FtqNode#start(ClusterConfig, NodeId, StartMode, Consumer)}. */
    public static FtqNode start(ClusterConfig config, NodeId id, Consumer<String> waiting) throws IOException {
        Path directory = config.dataOf(id);
        FoundingPermit permit = FoundingPermit.in(directory);
        if (permit.exists()) {
            try {
                return withoutPermit(FtqNode.start(config, id, StartMode.BOOTSTRAP, waiting), permit);
            } catch (NodeStartException.ClusterExists newMachineOfFirstHost) {
                permit.delete();
            }
        }
        if (!Files.exists(directory.resolve(NodeIdentity.FILE))) {
            waiting.accept(
                    directory + " is empty, so " + id + " joins cluster " + config.name()
                            + " as a new node; if its disk is only not mounted, stop the node, mount the disk, and start it again");
        }
        return FtqNode.start(config, id, StartMode.JOIN, waiting);
    }

    private static FtqNode withoutPermit(FtqNode node, FoundingPermit permit) throws IOException {
        try {
            permit.delete();
            return node;
        } catch (IOException e) {
            node.close();
            throw e;
        }
    }
}
