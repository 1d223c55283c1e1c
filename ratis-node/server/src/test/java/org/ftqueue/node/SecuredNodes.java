package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.ftqueue.FreePorts;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Rights;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;
import org.ftqueue.wire.Founding;

/** The cluster {@code test} in this JVM, over TLS. Each node finds its files in {@link #certificates}. Confined to one thread. */
final class SecuredNodes implements AutoCloseable {
    static final Duration DEADLINE = Waits.TIMEOUT;

    private static final int SNAPSHOT_EVERY_ENTRIES = 200;

    private final Path directory;
    private final List<NodeConfig> nodes = new ArrayList<>();
    private final Map<NodeId, FtqNode> running = new ConcurrentSkipListMap<>();
    private final List<FtqClient> clients = new ArrayList<>();
    private TlsFiles files;
    private int clientFiles;
    private int lostDisks;
    private RaftConfig raft;

    /** Configures nodes n1 to n{@code count}, and starts none. */
    SecuredNodes(Path directory, int count) {
        this(directory, count, false);
    }

    SecuredNodes(Path directory, int count, boolean throughGrpc) {
        this.raft = new RaftConfig(1_000, 2_000, 1, SNAPSHOT_EVERY_ENTRIES, 64, 3_600, 64, throughGrpc);
        this.directory = directory;
        this.files = TlsFiles.of(certificates());
        for (int i = 0; i < count; i++) {
            configureAnother();
        }
    }

    /** Adds the next node to the configuration. */
    NodeId configureAnother() {
        NodeId id = new NodeId("n" + (nodes.size() + 1));
        List<Integer> ports = FreePorts.take(6);
        nodes.add(new NodeConfig(id, "127.0.0.1", ports.get(0), ports.get(1))
                .withGrpc(ports.get(2))
                .withLine(ports.get(3))
                .withHttp(ports.get(4))
                .withSqs(ports.get(5)));
        return id;
    }

    Path certificates() {
        return directory.resolve("certs");
    }

    /** Sets the TLS files for the nodes that start from now on. */
    void configure(TlsFiles changed) {
        files = changed;
    }

    /** Sets the memory for items of the nodes that start from now on. */
    void spillBeyond(int kibibytes) {
        raft = raft.withItemMemory(kibibytes);
    }

    /** Gives a node a new certificate of the company, and the company's CA for clusters as the only trusted one. */
    CertifiedKey certify(NodeId id) throws IOException {
        CertifiedKey issued = TestCompany.node(TestCompany.QUEUES, id.value());
        TestCompany.write(certificates().resolve(id.value()), issued, TestCompany.QUEUES);
        return issued;
    }

    /** Returns the identity of a client with this certificate, which trusts the company's CA for clusters. */
    Tls as(CertifiedKey holder) throws IOException {
        return Tls.ofClient(TestCompany.write(directory.resolve("client" + ++clientFiles), holder, TestCompany.QUEUES));
    }

    /** Returns the identity of the first admin, under the company's CA. */
    Tls admin() throws IOException {
        return as(TestCompany.client(TestCompany.QUEUES, Founding.ADMIN));
    }

    List<NodeId> ids() {
        return nodes.stream().map(NodeConfig::id).toList();
    }

    NodeConfig node(NodeId id) {
        return nodes.get(ids().indexOf(id));
    }

    /** Starts all at the same time, since no node begins a cluster alone. */
    void startAll() {
        ids().stream()
                .filter(id -> !running.containsKey(id))
                .map(id -> CompletableFuture.runAsync(
                        () -> start(id, StartMode.BOOTSTRAP), task -> new Thread(task, "start-" + id).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Returns the configuration with which a node would start now. */
    ClusterConfig config() {
        TlsConfig tls = new TlsConfig(files, TlsConfig.Mode.REQUIRED);
        return new ClusterConfig("test", directory.resolve("data"), nodes, Optional.of(tls), raft, QueueLimits.DEFAULT);
    }

    FtqNode start(NodeId id, StartMode mode) {
        FtqNode node = FtqNode.start(config(), id, mode, waiting -> {});
        running.put(id, node);
        return node;
    }

    void stop(NodeId id) {
        running.remove(id).close();
    }

    /** Stops the node if it runs, and gives it an empty data directory. */
    void loseDisk(NodeId id) {
        if (running.containsKey(id)) {
            stop(id);
        }
        Path data = config().dataOf(id);
        assertThat(data.toFile()
                        .renameTo(directory.resolve("lost" + ++lostDisks).toFile()))
                .isTrue();
    }

    /** Returns whether the node has written this text, in ASCII, to a file of its Raft log. */
    boolean hasLogged(NodeId id, String text) throws IOException {
        try (Stream<Path> all = Files.walk(config().dataOf(id))) {
            for (Path file : all.filter(each -> each.getFileName().toString().startsWith("log_"))
                    .toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        }
    }

    NodeAddress address(NodeId id, Tls as) {
        return NodeAddress.parse(node(id).binaryAddress()).as(Optional.of(as));
    }

    List<NodeAddress> addresses(Tls as) {
        return running.keySet().stream().map(id -> address(id, as)).toList();
    }

    NodeStatus status(NodeId id, Tls as) {
        return NodeProbe.status(address(id, as), DEADLINE).join();
    }

    /** Returns a client of the running nodes, which is closed with the cluster. */
    FtqClient client(Tls as) {
        return client(ClientOptions.of(addresses(as)).withDeadline(DEADLINE));
    }

    FtqClient client(ClientOptions options) {
        FtqClient client = FtqClient.connect(options);
        clients.add(client);
        return client;
    }

    /** Writes entries until the node has taken its first snapshot. */
    void snapshot(NodeId id, FtqClient admin, Tls as) {
        while (status(id, as).snapshotIndex() < 0) {
            for (int i = 0; i < SNAPSHOT_EVERY_ENTRIES / 10; i++) {
                admin.create(Label.of("jobs")).join();
            }
        }
    }

    /** Applies a command, and returns its index in the log. */
    static long change(FtqClient admin, AccessCommand command) {
        Outcome outcome = admin.submit(command).join().outcome();
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return ((Outcome.Applied) outcome).position().index();
    }

    static void grant(FtqClient admin, String name, String rights) {
        change(admin, new AccessCommand.Grant(new AccessGrant(name, Rights.parse(rights), "*")));
    }

    /** Revokes a certificate, and returns the index of that in the log. */
    static long revoke(FtqClient admin, CertifiedKey holder) {
        String serialNumber = holder.certificate().getSerialNumber().toString(16);
        return change(admin, new AccessCommand.RevokeCertificate(new RevokedCertificate(serialNumber, "")));
    }

    @Override
    public void close() {
        clients.forEach(FtqClient::abort);
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
