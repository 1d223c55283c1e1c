package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.ratis.server.impl.RaftTraffic;
import org.awaitility.Awaitility;
import org.ftqueue.FreePorts;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.env.FileTree;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.ordering.raft.RaftEngine;

/** Nodes in this JVM that come and go, with one queue whose acknowledged items are remembered. */
final class ChangingCluster implements AutoCloseable {

    final RaftTraffic traffic = new RaftTraffic();

    private final Path data;
    private final RaftConfig raft;
    private final Map<NodeId, NodeConfig> nodes = new ConcurrentSkipListMap<>();
    private final Map<NodeId, FtqNode> running = new ConcurrentSkipListMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Integer> acknowledged = new ArrayList<>();
    private int pushes;
    private int queue;

    ChangingCluster(Path data, boolean throughGrpc) {
        this.data = data;
        this.raft = new RaftConfig(300, 600, 1, 1_000, 64, 3_600, 64, throughGrpc);
    }

    /** Starts n1 and the following nodes, lets n1 lead, and pushes an item. */
    Membership found(int size) throws Exception {
        IntStream.rangeClosed(1, size).forEach(number -> configure(new NodeId("n" + number)));
        List<Future<FtqNode>> starting = nodes.keySet().stream()
                .map(id -> threads.submit(() -> start(id, StartMode.BOOTSTRAP)))
                .toList();
        for (Future<FtqNode> node : starting) {
            node.get();
        }
        try (FtqClient client = FtqClient.connect(options())) {
            queue = client.queue().qCreate(1);
        }
        admin().handOver(Optional.of(ThreeNodes.N1));
        push();
        await(
                "all nodes have the item",
                () -> running().stream().allMatch(id -> status(id).items() == 1));
        return admin().members();
    }

    /** Starts a node on an empty directory, and returns it as it waits to be added. */
    Member join(NodeId id) throws IOException, InterruptedException {
        if (nodes.containsKey(id)) {
            stop(id);
            FileTree.delete(config().dataOf(id));
        } else {
            configure(id);
        }
        start(id, StartMode.JOIN);
        return admin().waitingAt(address(id), admin().members());
    }

    void restart(NodeId id) {
        start(id, StartMode.REFUSE);
    }

    void stop(NodeId id) {
        running.remove(id).close();
    }

    RaftEngine engine(NodeId id) throws ReflectiveOperationException {
        Field engine = FtqNode.class.getDeclaredField("engine");
        engine.setAccessible(true);
        return (RaftEngine) engine.get(running.get(id));
    }

    List<NodeId> running() {
        return List.copyOf(running.keySet());
    }

    void awaitRemoved(NodeId id) {
        assertThatThrownBy(running.get(id)::awaitStopped).hasMessageContaining(id + " was removed");
        stop(id);
    }

    ClusterAdmin admin() {
        return new ClusterAdmin(options().nodes(), Waits.TIMEOUT);
    }

    /** Runs the operator's command in the background. */
    Future<Membership> change(Membership before, Optional<Member> leaving, Optional<Member> joining) {
        return threads.submit(() -> admin().change(before, leaving, joining, false));
    }

    NodeStatus status(NodeId id) {
        return NodeProbe.status(address(id), Waits.TIMEOUT).join();
    }

    /** Fails unless the cluster acknowledges an item. */
    void push() {
        push(options());
    }

    /** Fails unless this node acknowledges an item. */
    void pushThrough(NodeId id) {
        push(ClientOptions.of(List.of(address(id))).withOnlyThese().withDeadline(Waits.TIMEOUT));
    }

    /** Offers an item to a node that may have no majority. */
    void offerTo(NodeId id) {
        try {
            push(ClientOptions.of(List.of(address(id))).withOnlyThese().withDeadline(Duration.ofSeconds(1)));
        } catch (UnavailableException | OutcomeUnknownException noMajority) {
            // The item may be stored or not.
        }
    }

    private void push(ClientOptions options) {
        try (FtqClient client = FtqClient.connect(options)) {
            client.queue().qPush(queue, ++pushes);
            acknowledged.add(pushes);
        }
    }

    /** Drains the queue. */
    void assertNothingIsLost() {
        try (FtqClient client = FtqClient.connect(options())) {
            List<Integer> stored = new ArrayList<>();
            while (client.queue().qSize(queue) > 0) {
                stored.add(client.queue().qPop(queue));
            }
            assertThat(stored).doesNotHaveDuplicates().containsSubsequence(acknowledged);
        }
    }

    static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).pollInterval(Duration.ofMillis(20)).until(condition);
    }

    NodeAddress address(NodeId id) {
        return new NodeAddress("127.0.0.1", nodes.get(id).binaryPort());
    }

    ClusterConfig config() {
        return new ClusterConfig("test", data, List.copyOf(nodes.values()), raft, QueueLimits.DEFAULT);
    }

    private ClientOptions options() {
        return ClientOptions.of(nodes.keySet().stream().map(this::address).toList())
                .withDeadline(Waits.TIMEOUT);
    }

    private void configure(NodeId id) {
        nodes.put(id, new NodeConfig(id, "127.0.0.1", FreePorts.take(), FreePorts.take()));
    }

    private FtqNode start(NodeId id, StartMode mode) {
        FtqNode node = FtqNode.start(config(), id, mode, line -> {});
        running.put(id, node);
        return node;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        running().parallelStream().forEach(this::stop);
        traffic.close();
    }
}
