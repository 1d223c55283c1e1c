package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.certificate.TestCompany.QUEUES;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.Slow;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.api.NodeId;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.offline.Recovery;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** With TLS, only nodes that prove their ids at their own addresses stop a node or refuse its start. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class PeerAnswersTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final NodeId N9 = new NodeId("n9");
    private static final UUID OTHER_CLUSTER = new UUID(7, 7);
    private static final String MISPLACED = "to another cluster of that name";
    private static final NodeLevels CURRENT = new NodeLevels(Level.NEWEST, Level.NEWEST);
    private static final NodeLevels FUTURE = new NodeLevels(new Level(99, "9.9.9"), new Level(99, "9.9.9"));

    private final Logger logger = (Logger) LoggerFactory.getLogger("org.ftqueue.node");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };
    private final List<PosingNode> posing = new ArrayList<>();

    @TempDir
    Path directory;

    private SecuredNodes cluster;

    @BeforeEach
    void listen() {
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(appender);
        stopPosing();
        cluster.close();
    }

    @Test
    void aRunningNodeEndsOnlyForMembersAtTheirOwnAddresses() throws Exception {
        foundAndStop(3);
        FtqNode node = cluster.start(N1, StartMode.REFUSE);

        pose(N2, N9, CURRENT);
        pose(N3, N9, CURRENT);
        awaitNamed(N2, N9);
        awaitNamed(N3, N9);
        assertThat(lines).as("no member").noneMatch(line -> line.contains(MISPLACED));

        stopPosing();
        pose(N2, N2, CURRENT);
        pose(N3, N2, CURRENT);
        awaitNamed(N2, N2);
        awaitNamed(N3, N2);
        assertThat(lines).as("one member at two addresses").noneMatch(line -> line.contains(MISPLACED));

        stopPosing();
        pose(N2, N2, CURRENT);
        pose(N3, N3, CURRENT);
        assertThatThrownBy(node::awaitStopped).hasMessageContaining(MISPLACED);
    }

    /** A log from another time does not know the members; one node that was removed or lost must not have that power. */
    @Test
    @Tag("hunt")
    void nodesThatOnlyTheConfigurationListsRefuseNoStartAndStopANodeOnlyAsItsMajority() throws Exception {
        foundAndStop(1);
        cluster.configureAnother();
        cluster.configureAnother();
        pose(N2, N2, CURRENT);
        pose(N3, N3, FUTURE);
        assertThat(checkAtStart(N1, stored(N1))).containsExactly(N2, N3);
        stopPosing();

        FtqNode node = cluster.start(N1, StartMode.REFUSE);
        pose(N2, N2, CURRENT);
        awaitNamed(N2, N2);
        assertThat(lines).noneMatch(line -> line.contains(MISPLACED));

        pose(N3, N3, CURRENT);
        assertThatThrownBy(node::awaitStopped).hasMessageContaining(MISPLACED);
    }

    @Test
    void onlyAMemberWithAValidCertificateRefusesAStart() throws Exception {
        foundAndStop(2);
        NodeIdentity us = stored(N1);

        pose(N2, N9, FUTURE);
        assertThat(checkAtStart(N1, us)).containsExactly(N2);

        stopPosing();
        pose(N2, N2, FUTURE);
        assertThatThrownBy(() -> checkAtStart(N1, us)).hasMessageContaining("9.9.9");

        stopPosing();
        String serialNumber =
                pose(N2, N2, CURRENT).certificate().getSerialNumber().toString(16);
        assertThatThrownBy(() -> checkAtStart(N1, us)).hasMessageContaining(MISPLACED);
        assertThat(checkAtStart(N1, us.withRevoked(Set.of(serialNumber)))).isEmpty();

        NodeIdentity joining = NodeIdentity.newcomer(
                N1,
                7,
                new NodeInfo(N2, "test", us.clusterId(), CURRENT, new Membership(new UUID(8, 8), 0, false, List.of())));
        assertThatThrownBy(() -> checkAtStart(N1, joining))
                .as("a node without a log believes its configuration")
                .hasMessageContaining(MISPLACED);
    }

    @Test
    void afterARecoveryTheLostNodeIsRefusedAndTheSurvivorIsNot() throws Exception {
        foundAndStop(2);
        try (Recovery recovery = Recovery.of(List.of(cluster.config().dataOf(N1)))) {
            recovery.apply(new UUID(1, 1));
        }

        cluster.start(N2, StartMode.REFUSE);
        assertThat(checkAtStart(N1, stored(N1))).containsExactly(N2);

        cluster.stop(N2);
        cluster.start(N1, StartMode.REFUSE);
        assertThatThrownBy(() -> checkAtStart(N2, stored(N2))).hasMessageContaining(MISPLACED);
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInSameThread().atMost(SecuredNodes.DEADLINE);
    }

    private void foundAndStop(int nodes) throws IOException {
        cluster = new SecuredNodes(directory, nodes);
        for (NodeId id : cluster.ids()) {
            cluster.certify(id);
        }
        cluster.startAll();
        for (NodeId id : cluster.ids()) {
            await().until(() -> stored(id).clusterId().isPresent());
        }
        cluster.ids().forEach(cluster::stop);
    }

    private NodeIdentity stored(NodeId id) throws IOException {
        return NodeIdentity.read(cluster.config().dataOf(id));
    }

    /** Answers at the address of one node, with a certificate for {@code as}, for another cluster of this name that counts on n1. */
    private CertifiedKey pose(NodeId at, NodeId as, NodeLevels levels) throws IOException {
        CertifiedKey certificate = TestCompany.node(QUEUES, as.value());
        TlsFiles files = TestCompany.write(directory.resolve("posing-" + at), certificate, QUEUES);
        List<Member> members = cluster.config().nodes().stream()
                .map(node -> new Member(node.id(), 1, node.endpoints()))
                .toList();
        NodeInfo answer = new NodeInfo(
                as,
                "test",
                Optional.of(OTHER_CLUSTER),
                levels,
                new Membership(stored(N1).group(), 0, false, members));
        posing.add(new PosingNode(cluster.node(at), Optional.of(tls(files, as)), answer));
        return certificate;
    }

    private static Tls tls(TlsFiles files, NodeId id) throws IOException {
        return Tls.ofNode(files, "test", id.value(), false, line -> {}, line -> {});
    }

    private void stopPosing() {
        posing.forEach(PosingNode::close);
        posing.clear();
    }

    /** A node logs this line after it has decided whether to end. */
    private void awaitNamed(NodeId at, NodeId as) {
        String named = "the address of " + at + ", another node answers: " + as + " of another cluster";
        await().until(() -> lines.stream().anyMatch(line -> line.contains(named)));
    }

    /**
     * Runs the check of a stopped node's start, but waits for the answers, which a start does not.
     *
     * @return the nodes at whose addresses there was an answer
     */
    private Set<NodeId> checkAtStart(NodeId id, NodeIdentity us) throws IOException {
        ClusterConfig config = cluster.config();
        Tls tls = tls(config.tls().orElseThrow().filesOf(id), id);
        CertificateGuard.refuseRevoked(tls, us);
        try (ServerSockets sockets = ServerSockets.portable(1, "check").with(Optional.of(tls))) {
            PeerDiscovery discovery = PeerDiscovery.of(config, id, sockets);
            PeerDiscovery.Answers answers = await().until(
                            () -> discovery.askUntil(soFar -> false),
                            all -> all.silent().values().stream().allMatch(why -> why.contains("was revoked")));
            new StartupMembershipCheck(config, cluster.node(id), discovery, answers, Clock.system(), line -> {})
                    .requireSameCluster(us, new Storage(config.dataOf(id), us));
            return answers.known().keySet();
        }
    }
}
