package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.certificate.TestCompany.QUEUES;
import static org.ftqueue.certificate.TestCompany.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.Slow;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Rights;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.offline.Recovery;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Members and revocations, in clusters with access control under a company's intermediate CA. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class CertificateGuardTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private final Map<NodeId, CertifiedKey> certificates = new HashMap<>();

    @TempDir
    Path directory;

    private SecuredNodes cluster;
    private Tls ann;
    private FtqClient admin;

    private void start(int nodes) throws IOException {
        start(nodes, false);
    }

    private void start(int nodes, boolean throughGrpc) throws IOException {
        cluster = new SecuredNodes(directory, nodes, throughGrpc);
        for (NodeId id : cluster.ids()) {
            certificates.put(id, cluster.certify(id));
        }
        cluster.startAll();
        SecuredNodes.grant(cluster.client(cluster.admin()), "ann", "admin");
        ann = cluster.as(client(QUEUES, "ann"));
        admin = cluster.client(ann);
        admin.create(Label.of("jobs")).join();
        admin.push(JOBS, List.of(Item.of("private"))).join();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInSameThread().atMost(SecuredNodes.DEADLINE);
    }

    private void awaitApplied(NodeId node, long index) {
        await().until(() -> cluster.status(node, ann).appliedIndex() >= index);
    }

    private Outcome staleTop(NodeId node, Tls as, Duration deadline) {
        ClientOptions options = ClientOptions.of(List.of(cluster.address(node, as)));
        try (FtqClient client = FtqClient.connect(options.withOnlyThese().withDeadline(deadline))) {
            return client.staleRead(new QueueCommand.Query.Top(JOBS, false))
                    .join()
                    .outcome();
        }
    }

    /** The Raft port says nothing to a node that it admits, so it has to be one that it refuses. */
    private String raftRefusal(NodeId node, Tls as) throws IOException {
        try (OpenConnection raft = new OpenConnection(cluster.node(node).raftPort(), as)) {
            return raft.read();
        }
    }

    @Test
    void revokingClosesTheConnectionsOfThatCertificateOnly() throws IOException {
        start(1);
        SecuredNodes.grant(admin, "bob", "read");
        CertifiedKey lost = client(QUEUES, "bob");
        Tls laptop = cluster.as(lost);
        NodeConfig node = cluster.node(N1);
        FtqClient thief = cluster.client(laptop);
        assertThat(thief.size(JOBS).join()).isOne();
        try (OpenConnection line = new OpenConnection(node.linePort().getAsInt(), laptop);
                OpenConnection grpc = new OpenConnection(node.grpcPort().getAsInt(), laptop);
                OpenConnection desktop =
                        new OpenConnection(node.linePort().getAsInt(), cluster.as(client(QUEUES, "bob")))) {
            assertThat(line.ask("HELP")).isNotEmpty();
            grpc.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0");
            assertThat(grpc.read()).as("its settings").isNotEmpty();

            SecuredNodes.revoke(admin, lost);

            await().until(() -> line.isClosedByPeer() && grpc.isClosedByPeer());
            assertThatThrownBy(() -> thief.size(JOBS).join()).hasMessageContaining("was revoked");
            assertThat(desktop.isClosedByPeer()).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aRevokedNodeGetsNoEntriesUntilItHasANewCertificate(boolean throughGrpc) throws Exception {
        start(3, throughGrpc);
        NodeId leader = new ClusterAdmin(cluster.addresses(ann), SecuredNodes.DEADLINE).handOver(Optional.empty());
        NodeId stolen = cluster.ids().stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();

        SecuredNodes.revoke(admin, certificates.get(stolen));

        await().until(() -> cluster.status(stolen, ann).leader().isEmpty());
        if (!throughGrpc) {
            assertThat(raftRefusal(leader, cluster.as(certificates.get(stolen))))
                    .contains("was revoked");
        }
        long index = SecuredNodes.change(admin, new AccessCommand.Enable());
        assertThat(cluster.status(stolen, ann).appliedIndex()).isLessThan(index);

        cluster.certify(stolen);
        awaitApplied(stolen, index);
    }

    /** The node that was down has to follow a leader that its own log does not name; n2 and n3 vouch for it. */
    @Test
    void aNodeHasTheRightsOfOneOnlyWhileItIsAMember() throws Exception {
        start(3);
        ClusterAdmin members = new ClusterAdmin(cluster.addresses(ann), SecuredNodes.DEADLINE);
        Membership three = members.members();
        NodeId n4 = cluster.configureAnother();
        Tls fourth = cluster.as(cluster.certify(n4));
        FtqClient asFourth = cluster.client(fourth);
        assertThatThrownBy(() -> asFourth.size(JOBS).join()).hasMessageContaining("'n4 (not a member)' needs");

        cluster.stop(N1);
        FtqNode joined = cluster.start(n4, StartMode.JOIN);
        Member newcomer = members.waitingAt(cluster.address(n4, ann), three);
        Membership four = members.change(three, Optional.empty(), Optional.of(newcomer), true);
        assertThat(members.handOver(Optional.of(n4))).isEqualTo(n4);
        cluster.start(N1, StartMode.REFUSE);
        awaitApplied(N1, SecuredNodes.change(admin, new AccessCommand.Enable()));
        FtqClient asMember = cluster.client(
                ClientOptions.of(List.of(cluster.address(N1, fourth))).withOnlyThese());
        assertThat(asMember.size(JOBS).join()).isOne();

        members.change(four, Optional.of(newcomer), Optional.empty(), false);
        assertThatThrownBy(joined::awaitStopped).hasMessageContaining("n4 was removed");
        await().untilAsserted(() -> assertThatThrownBy(() -> asMember.size(JOBS).join())
                .hasMessageContaining("was revoked, because " + newcomer.name() + " was removed from the cluster"));
        Tls unseen = cluster.as(TestCompany.node(QUEUES, "n4"));
        assertThat(raftRefusal(N1, unseen)).contains("node n4 is not a member of this cluster");

        addingItAgainNamesTheCertificateAndTheRemedy(n4);

        cluster.stop(N2);
        cluster.stop(N3);
        await().until(() -> cluster.status(N1, ann).leader().isEmpty());
        assertThat(raftRefusal(N1, unseen)).contains("node n4 is not a member of this cluster");
    }

    private void addingItAgainNamesTheCertificateAndTheRemedy(NodeId removed) throws Exception {
        cluster.loseDisk(removed);
        CompletableFuture<FtqNode> starting = CompletableFuture.supplyAsync(
                () -> cluster.start(removed, StartMode.JOIN), task -> new Thread(task, "start-again").start());
        Membership now = members().members();
        assertThatThrownBy(() -> members().waitingAt(cluster.address(removed, ann), now))
                .isInstanceOf(RejectedException.class)
                .hasMessageContainingAll(
                        "cannot be added: the certificate of node n4", "was revoked", "ftq cert node", "reinstate");

        CertifiedKey renewed = cluster.certify(removed);
        starting.join();
        Member waiting = members().waitingAt(cluster.address(removed, ann), now);
        SecuredNodes.revoke(admin, renewed);
        assertThatThrownBy(() -> members().change(now, Optional.empty(), Optional.of(waiting), false))
                .hasMessageContainingAll("n4 cannot be added", "was revoked", "ftq cert node");
        cluster.stop(removed);
    }

    private ClusterAdmin members() {
        return new ClusterAdmin(cluster.addresses(ann), SecuredNodes.DEADLINE);
    }

    private List<String> revoked() {
        Outcome list =
                admin.read(new AccessCommand.Query.RevokedCertificates()).join().outcome();
        return AccessCodec.decodeRevokedCertificates(((Outcome.Applied) list).reply()).stream()
                .map(RevokedCertificate::serialNumber)
                .toList();
    }

    private static String serialNumber(CertifiedKey holder) {
        return holder.certificate().getSerialNumber().toString(16);
    }

    private void replaceN3() throws InterruptedException {
        cluster.loseDisk(N3);
        cluster.start(N3, StartMode.JOIN);
        Membership before = members().members();
        Member successor = members().waitingAt(cluster.address(N3, ann), before);
        members().change(before, before.member(N3), Optional.of(successor), false);
    }

    /** No running node has seen a certificate of the first n3, which renewed one while nobody connected to it. */
    @Test
    void aReplacedMachineLosesEachCertificateThatItsSuccessorLacks() throws Exception {
        start(3);
        members().handOver(Optional.of(N1));
        CertifiedKey renewed = cluster.certify(N3);
        await().until(() -> cluster.hasLogged(N2, serialNumber(renewed)));
        cluster.ids().forEach(cluster::stop);
        cluster.start(N1, StartMode.REFUSE);
        cluster.start(N2, StartMode.REFUSE);

        replaceN3();

        assertThat(revoked()).containsExactly(serialNumber(certificates.get(N3)));
        awaitApplied(N3, SecuredNodes.change(admin, new AccessCommand.Enable()));

        cluster.stop(N3);
        cluster.certify(N3);
        replaceN3();

        assertThat(revoked()).containsExactlyInAnyOrder(serialNumber(certificates.get(N3)), serialNumber(renewed));
        awaitApplied(N3, SecuredNodes.change(admin, new AccessCommand.Enable()));
        assertThat(staleTop(N3, cluster.as(renewed), SecuredNodes.DEADLINE).toString())
                .contains("was revoked");
        assertThat(raftRefusal(N3, cluster.as(renewed))).contains("was revoked");

        aMachineThatWasRemovedWhileDownEnds();
    }

    private void aMachineThatWasRemovedWhileDownEnds() throws InterruptedException {
        await().until(() -> NodeIdentity.read(directory.resolve("data/n3")).member());
        cluster.stop(N3);
        Membership before = members().members();
        members().change(before, before.member(N3), Optional.empty(), false);
        assertThat(revoked()).hasSize(3);
        awaitApplied(N1, SecuredNodes.change(admin, new AccessCommand.Enable()));
        awaitApplied(N2, SecuredNodes.change(admin, new AccessCommand.Enable()));

        assertThatThrownBy(cluster.start(N3, StartMode.REFUSE)::awaitStopped).hasMessageContaining("n3 was removed");
    }

    /** A full list interrupts the replacement between its steps, where the old machine must not get the id back. */
    @Test
    @Tag("hunt")
    void anInterruptedReplacementAddsNobodyUntilTheOldCertificateIsRevoked() throws Exception {
        start(3);
        IntStream.range(0, RevokedCertificate.MAX_COUNT)
                .mapToObj(number -> new AccessCommand.RevokeCertificate(new RevokedCertificate("f" + number, "")))
                .map(admin::submit)
                .toList()
                .forEach(CompletableFuture::join);
        cluster.stop(N3);
        cluster.certify(N3);

        assertThatThrownBy(this::replaceN3).hasMessageContainingAll("reinstate-certificate", "n3 was removed already");

        Membership half = members().members();
        assertThat(half.member(N3)).isEmpty();
        members().handOver(Optional.empty());
        SecuredNodes.change(admin, new AccessCommand.ReinstateCertificate("f0"));
        Member successor = members().waitingAt(cluster.address(N3, ann), half);
        awaitApplied(
                N3,
                members()
                        .change(half, Optional.empty(), Optional.of(successor), false)
                        .index());
        assertThat(revoked()).contains(serialNumber(certificates.get(N3)));
    }

    /** n4 and n5 replace n2 and n3 while n1 is down, so n1 knows no node that runs. */
    @Test
    void theOperatorAdmitsALeaderForWhichNobodyCanVouch() throws Exception {
        start(3);
        cluster.stop(N1);
        for (NodeId leaving : List.of(N2, N3)) {
            NodeId id = cluster.configureAnother();
            certificates.put(id, cluster.certify(id));
            ClusterAdmin members = new ClusterAdmin(cluster.addresses(ann), SecuredNodes.DEADLINE);
            Membership before = members.members();
            cluster.start(id, StartMode.JOIN);
            Member newcomer = members.waitingAt(cluster.address(id, ann), before);
            members.change(before, before.member(leaving), Optional.of(newcomer), true);
            cluster.stop(leaving);
        }
        long index = SecuredNodes.change(cluster.client(ann), new AccessCommand.Enable());
        NodeId n4 = new NodeId("n4");
        assertThat(new ClusterAdmin(cluster.addresses(ann), SecuredNodes.DEADLINE).handOver(Optional.of(n4)))
                .isEqualTo(n4);
        cluster.start(N1, StartMode.REFUSE);

        Path file = directory.resolve("data/n1/admit-n4");
        assertThat(raftRefusal(N1, cluster.as(certificates.get(n4)))).contains("run on its machine: touch " + file);
        Files.createFile(file);

        awaitApplied(N1, index);
        await().until(() -> Files.notExists(file));
        assertThat(raftRefusal(N1, cluster.as(certificates.get(N3)))).contains("because n3 was removed");
    }

    @Test
    @Tag("hunt")
    void aRecoveredClusterRefusesItsLostNodeAndTakesANewOne() throws Exception {
        start(2);
        Path survivor = directory.resolve("data/n1");
        awaitApplied(N1, SecuredNodes.change(admin, new AccessCommand.Enable()));
        await().until(() -> NodeIdentity.read(survivor).clusterId().isPresent());
        cluster.ids().forEach(cluster::stop);
        try (Recovery recovery = Recovery.of(List.of(survivor))) {
            recovery.apply(new UUID(1, 1));
        }

        cluster.start(N1, StartMode.REFUSE);

        assertThat(raftRefusal(N1, cluster.as(certificates.get(N2)))).contains("node n2 is not a member");
        ClusterAdmin members = new ClusterAdmin(cluster.addresses(ann), SecuredNodes.DEADLINE);
        Membership alone = members.members();
        cluster.certify(cluster.configureAnother());
        cluster.start(N3, StartMode.JOIN);
        assertThat(raftRefusal(N3, cluster.as(certificates.get(N2)))).contains("node n2 is not a member");
        Member newcomer = members.waitingAt(cluster.address(N3, ann), alone);
        awaitApplied(
                N3,
                members.change(alone, Optional.empty(), Optional.of(newcomer), true)
                        .index());
    }

    @Test
    @Tag("hunt")
    void aNodeThatMissedAReinstatementFollowsTheLeaderWithThatCertificate() throws Exception {
        start(3);
        ClusterAdmin members = new ClusterAdmin(cluster.addresses(ann), SecuredNodes.DEADLINE);
        CertifiedKey mistaken = TestCompany.node(QUEUES, "n2");
        awaitApplied(N1, SecuredNodes.revoke(admin, mistaken));
        String serialNumber = serialNumber(mistaken);
        await().until(() ->
                NodeIdentity.read(directory.resolve("data/n1")).revoked().contains(serialNumber));
        cluster.stop(N1);
        long index = SecuredNodes.change(admin, new AccessCommand.ReinstateCertificate(serialNumber));
        awaitApplied(N3, index);
        TestCompany.write(cluster.certificates().resolve("n2"), mistaken, QUEUES);
        assertThat(members.handOver(Optional.of(N2))).isEqualTo(N2);

        cluster.start(N1, StartMode.REFUSE);

        awaitApplied(N1, index);
    }

    /** Nothing of this is in a snapshot, and one node of two cannot commit its log. */
    @Test
    void aRestartedNodeWithoutALeaderForgetsNoRevocation() throws IOException {
        start(2);
        AccessKey key = AccessKey.of(Randomness.system().bytes(AccessKey.RANDOM_BYTES));
        SecuredNodes.change(admin, new AccessCommand.AddKey(key.id(), "ann", key.hash(), 0, 0));
        SecuredNodes.grant(admin, "bob", "read");
        cluster.snapshot(N1, admin, ann);
        CertifiedKey lost = client(QUEUES, "ann");
        CertifiedKey stolen = certificates.get(N1);
        CertifiedKey member = cluster.certify(N1);
        SecuredNodes.change(admin, new AccessCommand.RevokeKey(key.id()));
        SecuredNodes.change(admin, new AccessCommand.Revoke("bob", Rights.ALL, Optional.empty()));
        SecuredNodes.revoke(admin, stolen);
        awaitApplied(N1, SecuredNodes.revoke(admin, lost));
        cluster.ids().forEach(cluster::stop);

        cluster.start(N1, StartMode.REFUSE);

        Duration brief = Duration.ofSeconds(3);
        Tls bob = cluster.as(client(QUEUES, "bob"));
        assertThat(staleTop(N1, cluster.as(member), SecuredNodes.DEADLINE)).isInstanceOf(Outcome.Applied.class);
        assertThat(staleTop(N1, cluster.as(lost), SecuredNodes.DEADLINE).toString())
                .contains("was revoked");
        assertThat(raftRefusal(N1, cluster.as(stolen))).contains("was revoked");
        assertThat(staleTop(N1, bob, brief)).isNotInstanceOf(Outcome.Applied.class);
        assertThat(staleTop(N1, Tls.ofClient(ann.files(), key), brief)).isNotInstanceOf(Outcome.Applied.class);

        cluster.startAll();
        await().until(() -> staleTop(N1, ann, SecuredNodes.DEADLINE) instanceof Outcome.Applied);
        assertThat(staleTop(N1, bob, SecuredNodes.DEADLINE).toString()).contains("'bob' needs the right 'read'");
    }
}
