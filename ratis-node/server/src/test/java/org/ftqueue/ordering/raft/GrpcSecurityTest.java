package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftClientProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.impl.HeldElection;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.Slow;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.internal.tls.CallerRules;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.rpc.LogPins;
import org.ftqueue.ordering.raft.rpc.LogSpace;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.SnapshotChunks;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.TestIdentities;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Node n2 calls node n1 through Ratis' gRPC, or somebody else calls, or somebody else is called. */
@Slow
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GrpcSecurityTest {
    private static final ByteString HELLO = ByteString.copyFromUtf8("hello");
    private static final int TIMEOUT_MILLIS = Waits.MILLIS;

    @TempDir
    Path directory;

    private final List<NodeConfig> nodes = List.of(TestServer.node("n1"), TestServer.node("n2"));
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final AtomicInteger messagesReceived = new AtomicInteger();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    @Test
    void aNodeSpeaksForItselfOnly() throws IOException {
        start(0, node("n1"));
        TestServer caller = start(1, node("n2"));

        assertThat(caller.askForPreVote("n2", "n1")).isTrue();
        assertThat(send(messages("n2.58213", node("n2")))).isEqualTo(HELLO);
        assertThat(log).isEmpty();
        assertThatThrownBy(() -> caller.askForPreVote("n3", "n1")).hasMessageContaining("this is node n2, not n3");
        assertThatThrownBy(() -> send(messages("n3", node("n2")))).hasMessageContaining("this is node n2, not n3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            N3           | jobs  | n3 | false | this is node n3, not n1
            N3           | jobs  | n3 | true  | this is node n3, not n1
            OTHER_NODE   | other | n1 | false | is for cluster 'other'
            EXPIRED_NODE | jobs  | n1 | false | expired on 2021-01-01
            """)
    void onlyTheExpectedNodeIsCalled(TestIdentities there, String cluster, String id, boolean optional, String why)
            throws IOException {
        start(0, Tls.ofNode(there.in(directory), cluster, id, optional, line -> {}));
        Tls own = node("n2", optional);
        TestServer caller = start(1, own);

        assertThatThrownBy(() -> caller.askForPreVote("n2", "n1")).hasStackTraceContaining(why);
        assertThatThrownBy(() -> send(messages("n2", own))).hasStackTraceContaining(why);
        assertThat(log).anyMatch(line -> line.startsWith("node n1 at 127.0.0.1") && line.contains(why));
    }

    @Test
    void onlyMembersAreServed() throws IOException {
        Tls called = node("n1");
        called.admission()
                .enforce(
                        new CallerRules() {
                            @Override
                            public Optional<String> refusalAtRaftPort(String node) {
                                return Optional.of(Admission.noMember(node));
                            }
                        },
                        1);
        start(0, called);
        Path billing = TestIdentities.BILLING.in(directory);

        assertRefused(null, "the nodes of this cluster speak TLS, and this one does not");
        assertRefused(Tls.ofClient(billing), "client billing is not a node");
        assertRefused(
                Tls.ofClient(billing, AccessKey.of(new byte[AccessKey.RANDOM_BYTES])),
                "without a certificate is not a node");
        assertRefused(node("n2"), "node n2 is not a member");
        assertThat(messagesReceived).hasValue(0);
    }

    private void assertRefused(Tls as, String why) throws IOException {
        try (TestServer caller = start(1, as)) {
            assertThatThrownBy(() -> caller.askForPreVote("n2", "n1")).hasMessageContaining(why);
        }
        assertThatThrownBy(() -> send(messages("n2", as))).hasMessageContaining(why);
        assertThat(log).anyMatch(line -> line.startsWith("a caller at 127.0.0.1") && line.contains(why));
    }

    @Test
    void aNodeThatRequiresTlsSendsNothingWithout() throws IOException {
        start(0, null);
        TestServer caller = start(1, node("n2"));

        assertThatThrownBy(() -> caller.askForPreVote("n2", "n1")).isInstanceOf(StatusRuntimeException.class);
        assertThatThrownBy(() -> send(messages("n2", node("n2")))).isInstanceOf(IOException.class);
        assertThat(log).anyMatch(line -> line.endsWith("check that it has a certificate"));
    }

    /** Only one side knows of the revocation, and the other one would go on. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRevocationEndsOpenConnectionsUntilTheCertificateIsRenewed(boolean ofCaller) throws Exception {
        List<Tls> sides = new ArrayList<>();
        for (String id : List.of("n1", "n2")) {
            sides.add(Tls.ofNode(certify(id), "test", id, false, log::add, log::add));
        }
        RaftLog received = start(0, sides.get(0)).division().getRaftLog();
        TestServer leader = start(1, sides.get(1));
        elect(leader);
        PeerMessages messages = messages("n2", sides.get(1));
        assertThat(send(messages)).isEqualTo(HELLO);
        long before = received.getNextIndex();
        BigInteger revoked =
                sides.get(ofCaller ? 1 : 0).identity().certificate().getSerialNumber();
        Admission admission = sides.get(ofCaller ? 0 : 1).admission();

        admission.enforce(
                new CallerRules() {
                    @Override
                    public boolean isRevoked(BigInteger serialNumber) {
                        return serialNumber.equals(revoked);
                    }
                },
                1);
        admission.review();

        await().untilAsserted(() -> assertThatThrownBy(() -> send(messages)).hasStackTraceContaining("was revoked"));
        await().untilAsserted(() ->
                assertThatThrownBy(() -> leader.askForPreVote("n2", "n1")).hasStackTraceContaining("was revoked"));
        CompletableFuture<Boolean> written = leader.write("private");
        assertThatThrownBy(() -> send(messages)).hasStackTraceContaining("was revoked");
        assertThat(received.getNextIndex()).isEqualTo(before);

        certify(ofCaller ? "n2" : "n1");
        assertThat(send(messages)).isEqualTo(HELLO);
        assertCommits(leader);
        assertThat(written.get()).isTrue();
    }

    @Test
    void aLeaderInTheModeOptionalFollowsEachStepOfItsFollower() throws Exception {
        Tls optional = node("n2", true);
        TestServer leader = start(1, optional);
        PeerMessages messages = messages("n2", optional);
        for (Tls step : Arrays.asList(null, node("n1", true), node("n1"))) {
            TestServer follower = start(0, step);
            if (step == null) {
                elect(leader);
                assertThat(follower.askForPreVote("n1", "n2"))
                        .as("answered, by a leader")
                        .isFalse();
            }
            assertCommits(leader);
            assertThat(send(messages)).isEqualTo(HELLO);
            follower.close();
        }
    }

    @Test
    void noAdminOrClientCallOfRatisIsServed() throws IOException {
        start(0, null);
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        "127.0.0.1", nodes.get(0).raftPort())
                .proxyDetector(target -> null)
                .usePlaintext()
                .build();
        open.push(channel::shutdownNow);
        List<MethodDescriptor<?, ?>> methods =
                new ArrayList<>(AdminProtocolServiceGrpc.getServiceDescriptor().getMethods());
        methods.addAll(RaftClientProtocolServiceGrpc.getServiceDescriptor().getMethods());
        methods.add(RaftServerProtocolServiceGrpc.getReadIndexMethod());

        assertThat(methods)
                .allSatisfy(method -> assertThatThrownBy(() -> callEmpty(channel, method))
                        .hasMessageStartingWith("PERMISSION_DENIED: this port serves only replication"));
    }

    private static <Q> void callEmpty(ManagedChannel channel, MethodDescriptor<Q, ?> method) {
        ClientCalls.blockingUnaryCall(
                channel, method, CallOptions.DEFAULT, method.parseRequest(InputStream.nullInputStream()));
    }

    @Test
    void silentCallersAreDisconnectedAndKeepNoMemberOut() throws IOException {
        start(0, node("n1"));
        List<Socket> silent = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            silent.add(new Socket(InetAddress.getLoopbackAddress(), nodes.get(0).raftPort()));
            open.push(silent.get(i));
        }

        assertThat(send(messages("n2", node("n2")))).isEqualTo(HELLO);
        for (Socket socket : silent) {
            assertThat(socket.getInputStream().read()).isNegative();
        }
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInSameThread().atMost(Duration.ofMillis(TIMEOUT_MILLIS));
    }

    private static void elect(TestServer n2) throws IOException {
        await().ignoreExceptions().until(() -> n2.askForPreVote("n2", "n1"));
        HeldElection.timeOut(n2.division());
        n2.awaitLeading();
    }

    /** These servers send no heartbeats, so only new entries make the leader try again. */
    private static void assertCommits(TestServer leader) throws IOException {
        CompletableFuture<Boolean> first = leader.write("first");
        await().until(() -> leader.write("next").isDone() || first.isDone());
        assertThat(first.join()).isTrue();
    }

    private TlsFiles certify(String id) throws IOException {
        return TestCompany.write(directory.resolve(id), TestCompany.node(TestCompany.QUEUES, id), TestCompany.QUEUES);
    }

    private Tls node(String id) throws IOException {
        return node(id, false);
    }

    private Tls node(String id, boolean optional) throws IOException {
        Path own = Files.createTempDirectory(directory, id);
        return Tls.ofNode(TestIdentities.valueOf(id.toUpperCase(Locale.ROOT)).in(own), "jobs", id, optional, log::add);
    }

    /** @param tls null for none */
    private TestServer start(int node, Tls tls) throws IOException {
        Parameters parameters = parameters(node, tls);
        PeerServices.Answering echo = (header, message) -> {
            messagesReceived.incrementAndGet();
            return message;
        };
        new PeerServices(echo, SnapshotChunks.NONE, new LogPins(), LogSpace.UNLIMITED).addTo(parameters);
        TestServer server = TestServer.start(
                TestServer.patient(1, true),
                nodes.get(node),
                nodes,
                directory.resolve("data" + node),
                new BaseStateMachine(),
                TestServer.NEVER_MILLIS,
                parameters);
        open.push(server);
        return server;
    }

    private Parameters parameters(int node, Tls tls) {
        Parameters parameters = TestServer.parameters(nodes.get(node).id());
        new PeerSecurity(Optional.ofNullable(tls)).addTo(parameters);
        return parameters;
    }

    private PeerMessages messages(String sender, Tls tls) {
        PeerMessages messages =
                new PeerMessages(RaftPeerId.valueOf(sender), TestServer.GROUP, parameters(1, tls), true);
        open.push(messages);
        return messages;
    }

    private ByteString send(PeerMessages messages) throws IOException {
        NodeConfig n1 = nodes.get(0);
        return messages.call(RaftPeers.peer(new Member(n1.id(), 1, n1.endpoints())), HELLO, TIMEOUT_MILLIS);
    }
}
