package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.FreePorts;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.env.FileTree;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.observe.EventLog;
import org.ftqueue.observe.NodeMetrics;
import org.ftqueue.ordering.leader.MajorityClock;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.CrashLeftover;
import org.ftqueue.ordering.raft.disk.MetadataChecksumWriter;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.StorageVerifier;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.statemachine.Replica;

/** Three engines of one group in this JVM, each with its own replica, log and metrics; nothing is in front of them. */
final class ThreeEngines implements AutoCloseable {
    private static final UUID GROUP = new UUID(1, 1);

    private final Path data;
    private final RaftConfig config;
    private final Map<NodeId, NodeConfig> nodes = new LinkedHashMap<>();
    private final Map<NodeId, MetadataChecksumWriter> seals = new LinkedHashMap<>();
    private final Map<NodeId, RaftEngine> engines = new LinkedHashMap<>();
    private final List<NodeMetrics> metrics = new ArrayList<>();

    /** Why engines wanted their processes to end. */
    final Map<NodeId, String> halted = new ConcurrentHashMap<>();

    ThreeEngines(Path data) throws Exception {
        this(data, false);
    }

    ThreeEngines(Path data, boolean throughGrpc) throws Exception {
        this(data, throughGrpc, RaftConfig.DEFAULT.electionTimeoutMinMillis());
    }

    ThreeEngines(Path data, boolean throughGrpc, int electionMillis) throws Exception {
        this(data, 3, new RaftConfig(electionMillis, 2 * electionMillis, 1, 100_000, 1_024, 3_600, 64, throughGrpc));
    }

    /** Starts another number of engines, with these settings. */
    ThreeEngines(Path data, int count, RaftConfig config) throws Exception {
        this.data = data;
        this.config = config;
        for (int i = 1; i <= count; i++) {
            NodeId id = new NodeId("n" + i);
            nodes.put(id, new NodeConfig(id, "127.0.0.1", FreePorts.take(), FreePorts.take()));
        }
        for (NodeId id : nodes.keySet()) {
            start(id);
        }
    }

    /** Examines the directory as a node does, and starts an engine on it. */
    void start(NodeId id) throws IOException {
        List<Member> founders = nodes.values().stream()
                .map(node -> new Member(node.id(), 1, node.endpoints()))
                .toList();
        Path directory = Files.createDirectories(data.resolve(id.value()));
        for (CrashLeftover leftover :
                StorageVerifier.examine(directory(id), false).remains()) {
            leftover.clearing().run();
        }
        seals.put(id, new MetadataChecksumWriter(directory(id)));
        NodeMetrics own = new NodeMetrics(directory);
        metrics.add(own);
        ChunkStore chunks = ChunkStore.at(directory(id).chunks());
        engines.put(
                id,
                new RaftEngine(
                        config,
                        nodes.get(id),
                        new RaftMember(id, 1, GROUP, founders),
                        Optional::empty,
                        Optional::empty,
                        new PeerSecurity(Optional.empty()),
                        directory.resolve("raft"),
                        new Replica(Runnable::run, () -> 0, chunks),
                        chunks,
                        new MajorityClock(id, Clock.system()),
                        this::standingOf,
                        Runnable::run,
                        (why, cause) -> halted.put(id, why),
                        own.raft(),
                        new EventLog(id)));
        engine(id).start();
    }

    private CompletableFuture<Successors.Standing> standingOf(Member member) {
        return CompletableFuture.supplyAsync(
                () -> new Successors.Standing(true, engine(member.id()).status().appliedIndex()), Runnable::run);
    }

    void stop(NodeId id) throws IOException {
        engines.remove(id).close();
        seals.remove(id).close();
    }

    RaftDirectory directory(NodeId id) {
        return RaftDirectory.of(data.resolve(id.value()).resolve("raft"), GROUP);
    }

    RaftServer.Division division(NodeId id) {
        return engine(id).division().orElseThrow();
    }

    /** Returns the engines that run. */
    List<NodeId> all() {
        return List.copyOf(engines.keySet());
    }

    /** Waits until a new request is committed, and applied by these engines, one of which leads. */
    void awaitServing(List<NodeId> ids) {
        Outcome.Applied applied = (Outcome.Applied) await().until(
                        () -> open(ids.stream()
                                .filter(id -> engine(id).accepting())
                                .findFirst()
                                .orElse(ids.get(0))),
                        Outcome.Applied.class::isInstance);
        ids.forEach(id -> awaitApplied(id, applied.position().index()));
    }

    /** Who leads, once somebody does and takes requests. */
    NodeId leader() {
        return await().until(
                        () -> engines.entrySet().stream()
                                .filter(engine -> engine.getValue().accepting())
                                .map(Map.Entry::getKey)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    RaftEngine engine(NodeId id) {
        return engines.get(id);
    }

    List<NodeId> others(NodeId id) {
        return engines.keySet().stream().filter(other -> !other.equals(id)).toList();
    }

    /** What an engine says to a request of its own client. */
    Outcome open(NodeId at) throws Exception {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        engine(at).submit(Envelope.open(), answer::complete);
        return answer.get(Waits.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    void awaitTermAfter(long term) {
        await().until(() -> engine(leader()).leadership().term() > term);
    }

    void awaitApplied(NodeId id, long index) {
        await().until(() -> engine(id).status().appliedIndex() >= index);
    }

    /** Copies the node's directory, as a snapshot of its volume does. */
    void takeImage(NodeId id) throws IOException {
        copy(data.resolve(id.value()), data.resolve("image of " + id));
    }

    /** Replaces the directory of a stopped node by its image. */
    void restoreImage(NodeId id) throws IOException {
        FileTree.delete(data.resolve(id.value()));
        copy(data.resolve("image of " + id), data.resolve(id.value()));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    long lastIndex(NodeId id) {
        return engine(id).lastLogIndex().orElseThrow();
    }

    /** Only a closed segment is purged, so this may restart the leader, which closes its segment. */
    boolean allHavePurged(long index) throws IOException {
        NodeId leader = leader();
        if (lastIndex(leader) % config.snapshotEveryEntries() == 0) {
            stop(leader);
            start(leader);
        }
        return all().stream().allMatch(id -> division(id).getRaftLog().getStartIndex() > index);
    }

    static ConditionFactory await() {
        return Awaitility.await().pollInterval(Duration.ofMillis(5));
    }

    @Override
    public void close() throws IOException {
        for (NodeId id : all()) {
            stop(id);
        }
        metrics.forEach(NodeMetrics::close);
    }
}
