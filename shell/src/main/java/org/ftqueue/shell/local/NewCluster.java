package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.node.backup.OpenBackup;
import org.ftqueue.offline.Restore;

/**
 * A local cluster that does not exist yet.
 *
 * @param nodes how many
 */
public record NewCluster(String name, int nodes, LocalSettings settings) {
    private static final String HOST = "127.0.0.1";
    /** Raft, binary, gRPC, line, http, SQS. */
    private static final int PORTS_A_NODE = 6;
    /** From here on several JVMs are too many for a small machine to be punctual. */
    private static final int MANY_NODES = 5;

    /** With the default settings. */
    public NewCluster(String name, int nodes) {
        this(name, nodes, LocalSettings.NONE);
    }

    /** Chooses ports and writes the cluster's file; starts nothing. */
    public LocalCluster writeTo(LocalDirectory directory) throws IOException {
        Files.writeString(directory.clusterFile(), ClusterConfigFile.write(configure(directory)));
        return LocalCluster.open(directory);
    }

    /** The same, and its nodes begin with the state of a backup. */
    public LocalCluster writeTo(LocalDirectory directory, OpenBackup backup, Restore.Changes changes)
            throws IOException {
        ClusterConfig config = configure(directory);
        Map<NodeId, Path> directories = new TreeMap<>();
        for (NodeConfig node : config.nodes()) {
            directories.put(node.id(), directory.root().resolve(config.dataOf(node.id())));
        }
        Restore.of(backup, config, changes).writeTo(directories);
        // Last: an attempt that ended before leaves no cluster.
        Files.writeString(directory.clusterFile(), ClusterConfigFile.write(config));
        return LocalCluster.open(directory);
    }

    private ClusterConfig configure(LocalDirectory directory) throws IOException {
        List<Integer> ports = ports(nodes);
        List<NodeConfig> members = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            NodeId id = NodeId.parse(Integer.toString(i + 1));
            members.add(node(id, ports.subList(PORTS_A_NODE * i, PORTS_A_NODE * (i + 1))));
        }
        RaftConfig raft = nodes < MANY_NODES ? RaftConfig.DEFAULT : RaftConfig.PATIENT;
        return settings.applyTo(
                new ClusterConfig(name, directory.relativeData(), members, raft, QueueLimits.OF_NEW_CLUSTER));
    }

    /** For so many nodes. */
    static List<Integer> ports(int nodes) {
        return FreePorts.find(PORTS_A_NODE * nodes, RandomGenerator.getDefault());
    }

    static NodeConfig node(NodeId id, List<Integer> ports) {
        return new NodeConfig(id, HOST, ports.get(0), ports.get(1))
                .withGrpc(ports.get(2))
                .withLine(ports.get(3))
                .withHttp(ports.get(4))
                .withSqs(ports.get(5));
    }
}
