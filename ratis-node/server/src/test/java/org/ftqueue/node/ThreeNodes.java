package org.ftqueue.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.ftqueue.FreePorts;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.cluster.NodeStatus;

/** A cluster of three nodes in this JVM, on free ports. */
public final class ThreeNodes implements AutoCloseable {
    public static final NodeId N1 = new NodeId("n1");
    public static final NodeId N2 = new NodeId("n2");
    public static final NodeId N3 = new NodeId("n3");

    private final ClusterConfig config;
    private final Map<NodeId, FtqNode> running = new ConcurrentSkipListMap<>();
    private final List<FtqClient> clients = new ArrayList<>();

    public ThreeNodes(Path data, int snapshotEveryEntries) {
        List<Integer> ports = FreePorts.take(15);
        List<NodeConfig> nodes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            NodeId id = new NodeId("n" + (i + 1));
            List<Integer> own = ports.subList(5 * i, 5 * (i + 1));
            nodes.add(new NodeConfig(id, "127.0.0.1", own.get(0), own.get(1))
                    .withGrpc(own.get(2))
                    .withLine(own.get(3))
                    .withHttp(own.get(4)));
        }
        RaftConfig raft = new RaftConfig(300, 600, 1, snapshotEveryEntries, 64, 3_600, 64, false);
        config = new ClusterConfig("test", data, nodes, raft, QueueLimits.DEFAULT);
    }

    public ThreeNodes(ClusterConfig config) {
        this.config = config;
    }

    /** Those that do not run; at the same time, since a node does not begin a cluster alone. */
    public ThreeNodes startAll() {
        return startAll(config.nodes().stream()
                .map(NodeConfig::id)
                .filter(node -> !running.containsKey(node))
                .toList());
    }

    public ThreeNodes startAll(List<NodeId> nodes) {
        List<CompletableFuture<FtqNode>> starting = nodes.stream()
                .map(node -> CompletableFuture.supplyAsync(
                        () -> start(node), task -> new Thread(task, "start-" + node).start()))
                .toList();
        starting.forEach(CompletableFuture::join);
        return this;
    }

    FtqNode start(NodeId id) {
        return start(id, StartMode.BOOTSTRAP);
    }

    FtqNode start(NodeId id, StartMode startMode) {
        return start(id, startMode, line -> {});
    }

    /** @param waiting told what the node waits for */
    FtqNode start(NodeId id, StartMode startMode, Consumer<String> waiting) {
        FtqNode node = FtqNode.start(config, id, startMode, waiting);
        running.put(id, node);
        return node;
    }

    public void stop(NodeId id) {
        running.remove(id).close();
    }

    public void stopAll() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }

    public NodeStatus status(NodeId id) {
        return NodeProbe.status(address(id), Duration.ofSeconds(5)).join();
    }

    public ClusterConfig config() {
        return config;
    }

    List<NodeAddress> addresses() {
        return config.nodes().stream().map(node -> address(node.id())).toList();
    }

    NodeAddress address(NodeId id) {
        NodeConfig node = config.node(id).orElseThrow();
        return new NodeAddress(node.host(), node.binaryPort());
    }

    FtqClient client() {
        return client(ClientOptions.of(addresses()));
    }

    /** Waits for nodes that start with much to do. */
    public FtqClient patientClient() {
        return client(ClientOptions.of(addresses()).withDeadline(Duration.ofSeconds(40)));
    }

    FtqClient client(ClientOptions options) {
        FtqClient client = FtqClient.connect(options);
        clients.add(client);
        return client;
    }

    @Override
    public void close() {
        clients.forEach(FtqClient::abort);
        stopAll();
    }
}
