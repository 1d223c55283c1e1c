package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node never starts on the state of another, nor on none by mistake. */
class NodeIdentityTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final List<NodeConfig> FOUNDERS =
            List.of(new NodeConfig(N1, "127.0.0.1", 1, 2), new NodeConfig(N2, "127.0.0.1", 3, 4));

    @TempDir
    Path data;

    private Path directory() {
        return data.resolve("n1");
    }

    private String refusal(String cluster, NodeId id) {
        NodeStartException refused =
                catchThrowableOfType(NodeStartException.class, () -> NodeIdentity.find(directory(), cluster, id));
        assertThat(refused).isNotNull();
        assertThat(refused.getMessage().lines()).as("one line for the operator").hasSize(1);
        return refused.getMessage();
    }

    private void write(String json) throws Exception {
        Files.createDirectories(directory());
        Files.writeString(directory().resolve("node.json"), json);
    }

    private ClusterConfig config() {
        return new ClusterConfig("demo", data, FOUNDERS, RaftConfig.DEFAULT, QueueLimits.DEFAULT);
    }

    /** Written for n1 of demo. */
    private NodeIdentity claimed() throws Exception {
        Files.createDirectories(directory());
        NodeIdentity identity = NodeIdentity.founder("demo", N1, FOUNDERS);
        identity.write(directory());
        return identity;
    }

    private String refusedStart(NodeId id) {
        NodeStartException refused = catchThrowableOfType(
                NodeStartException.class, () -> FtqNode.start(config(), id, StartMode.REFUSE, waiting -> {}));
        assertThat(refused).isNotNull();
        return refused.getMessage();
    }

    @Test
    void revokedCertificatesAreWrittenOnlyWhileThereAreAny() throws Exception {
        NodeIdentity none = claimed().atLevel(Level.THIRD);
        none.withRevoked(Set.of("60", "5f")).write(directory());
        assertThat(directory().resolve("node.json")).content().contains("\"revokedCertificates\" : \"5f 60\"");
        assertThat(NodeIdentity.read(directory()).revoked()).containsExactly("5f", "60");
        none.write(directory());
        assertThat(directory().resolve("node.json")).content().doesNotContain("revoked");
        assertThat(NodeIdentity.read(directory())).isEqualTo(none);
    }

    @Test
    void anEmptyDirectoryIsRefusedAndStaysEmpty() {
        assertThat(refusedStart(N1))
                .isEqualTo(directory()
                        + " is empty; start n1 with --bootstrap to create cluster demo, or with --join if the cluster"
                        + " exists and n1 is new or lost its disk");
        assertThat(directory()).doesNotExist();
    }

    @Test
    void aDirectoryBelongsToTheNodeThatWroteItsName() throws Exception {
        assertThat(NodeIdentity.find(directory(), "demo", N1)).isEmpty();
        NodeIdentity claimed = claimed();
        assertThat(claimed.awaited()).containsExactly(N2);
        assertThat(NodeIdentity.find(directory(), "demo", N1)).contains(claimed);
    }

    @Test
    void whatIsLearnedIsKept() throws Exception {
        UUID id = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");
        NodeIdentity learned = claimed().withClusterId(id).met(N2);
        learned.write(directory());
        assertThat(NodeIdentity.find(directory(), "demo", N1)).contains(learned);
        assertThat(learned.clusterId()).contains(id);
        assertThat(learned.awaited()).isEmpty();
    }

    @Test
    void aNewcomerIsWhatTheClusterSaysAndNoMemberYet() throws Exception {
        UUID group = new UUID(1, 2);
        UUID clusterId = new UUID(3, 4);
        Membership members = new Membership(group, 7, false, List.of(), Set.of());
        NodeIdentity newcomer = NodeIdentity.newcomer(
                N1, 58213, new NodeInfo(N2, "demo", Optional.of(clusterId), NodeLevels.FIRST, members));
        Files.createDirectories(directory());
        newcomer.write(directory());
        assertThat(NodeIdentity.find(directory(), "demo", N1)).contains(newcomer);
        assertThat(newcomer.member()).isFalse();
        assertThat(newcomer.group()).isEqualTo(group);
        assertThat(newcomer.raftMember(FOUNDERS).founders()).isEmpty();
        assertThat(newcomer.asMember().member()).isTrue();
    }

    @Test
    void theDirectoryOfAnotherNodeOrClusterIsRefusedByName() throws Exception {
        claimed();
        assertThat(refusal("demo", N2))
                .isEqualTo(
                        directory() + " belongs to node n1 of cluster demo, not to node n2 of cluster demo; each node"
                                + " has a directory of its own");
        assertThat(refusal("other", N1))
                .startsWith(directory() + " belongs to node n1 of cluster demo, not to node n1 of cluster other;");
    }

    @Test
    void raftStateOfNobodyIsRefused() throws Exception {
        Files.createDirectories(directory().resolve("raft"));
        assertThat(refusal("demo", N1)).contains("holds Raft state but no node.json");
    }

    @Test
    void anotherFormatIsRefused() throws Exception {
        write("{\"cluster\":\"demo\",\"id\":\"n1\",\"level\":99,\"needs\":\"1.4.0\",\"formatVersion\":4}");
        assertThat(refusal("demo", N1))
                .isEqualTo(directory() + " is at level 99 and needs FTQueue 1.4.0 or newer; this is FTQueue "
                        + FtqNode.version());
        write("{\"cluster\":\"demo\",\"id\":\"n1\",\"level\":2,\"needs\":\"1.5.0\",\"formatVersion\":5}");
        assertThat(refusal("demo", N1)).contains("needs FTQueue 1.5.0 or newer");
        write("{\"cluster\":\"demo\",\"id\":\"n1\",\"clusterId\":\"\",\"formatVersion\":2}");
        assertThat(refusal("demo", N1)).contains("format 2, which no release wrote");
    }

    /** Nodes of the first release read format 3 and refuse every other. */
    @Test
    void theLevelIsRememberedAndKeepsEarlierVersionsOut() throws Exception {
        Files.createDirectories(directory());
        NodeIdentity founder = NodeIdentity.founder("demo", N1, List.of());
        founder.write(directory());
        assertThat(Files.readString(directory().resolve("node.json"))).contains("\"formatVersion\" : 3");

        NodeIdentity raised = founder.atLevel(Level.NEWEST);
        raised.write(directory());
        assertThat(Files.readString(directory().resolve("node.json"))).contains("\"formatVersion\" : 4");
        assertThat(NodeIdentity.read(directory())).isEqualTo(raised);
    }

    @Test
    void whateverIsWrongInTheFileIsOneLine() throws Exception {
        String good = "{\"cluster\":\"demo\",\"id\":\"n1\",\"clusterId\":\"\",\"formatVersion\":3}";
        write(good);
        assertThat(NodeIdentity.find(directory(), "demo", N1)).isPresent();
        for (int length = 0; length < good.length() - 1; length++) {
            write(good.substring(0, length));
            assertThat(refusal("demo", N1)).contains("node.json is damaged");
        }
        for (String bad : List.of(
                "[]",
                "null",
                "nonsense",
                good.replace("n1", "x"),
                good.replace("\"\"", "\"no uuid\""),
                good.replace(":3}", ":\"three\"}"),
                good.replace("\"demo\"", "{}"),
                good.replace("\"demo\"", "null"))) {
            write(bad);
            assertThat(refusal("demo", N1)).as(bad).contains(directory().toString());
        }
    }

    @Test
    void aDirectoryThatCannotBeMadeIsOneLine() throws Exception {
        Files.writeString(directory(), "a file in its place");
        assertThatThrownBy(() -> FtqNode.start(config(), N1, StartMode.BOOTSTRAP, waiting -> {}))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("cannot be used")
                .message()
                .hasLineCount(1);
    }

    /** The lock is held by another owner here, as by another process. */
    @Test
    void twoNodesOnOneDirectoryAreRefused() throws Exception {
        claimed();
        Path lock = directory().resolve(DirectoryLock.FILE);
        try (FileChannel owner = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            owner.lock();
            assertThat(refusedStart(N1)).isEqualTo("another process uses " + directory() + "; stop it first");
        }
    }

    @Test
    void aNodeThatTheConfigurationDoesNotHaveIsRefusedWithThoseItHas() {
        assertThat(refusedStart(new NodeId("n9"))).isEqualTo("the configuration has no node n9; it has n1, n2");
    }

    /** By then the directory may be another process's. */
    @Test
    void whatIsLearnedAfterTheEndIsNotWritten() throws Exception {
        OwnIdentity identity = new OwnIdentity(directory(), claimed(), true);
        assertThat(identity.learn(who -> who.met(N2))).isTrue();
        identity.close();
        assertThat(identity.learn(who -> who.withClusterId(new UUID(1, 2)))).isFalse();
        assertThat(NodeIdentity.find(directory(), "demo", N1).orElseThrow().clusterId())
                .isEmpty();
    }

    /** Its port for nodes would take anybody for a node. */
    @Test
    void aNodeDoesNotStartWithoutTlsOnceAccessControlIsOn() throws Exception {
        NodeIdentity identity = claimed().atLevel(Level.NEWEST);
        for (Optional<TlsConfig> tls :
                List.of(Optional.<TlsConfig>empty(), Optional.of(new TlsConfig(data, TlsConfig.Mode.OPTIONAL)))) {
            ClusterConfig config =
                    new ClusterConfig("demo", data, FOUNDERS, tls, RaftConfig.DEFAULT, QueueLimits.DEFAULT);
            identity.guarded(false).write(directory());
            UnguardedPort.check(config, NodeIdentity.find(directory(), "demo", N1));
            identity.guarded(true).write(directory());
            assertThatThrownBy(() -> FtqNode.start(config, N1, StartMode.REFUSE, waiting -> {}))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessage("node n1 cannot start: access control is on, and without 'tls.mode: required', any"
                            + " process that reaches this node's raft port is trusted as a node; set that mode, or"
                            + " start the node once more with it and run 'ftq access disable' first");
        }
    }
}
