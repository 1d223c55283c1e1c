package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.ftqueue.FreePorts;
import org.ftqueue.NeedsRoot;
import org.ftqueue.OtherUser;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.AllowedUsers;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.StatusRequest;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What another user of the machine gets at each port of a node that does not require TLS. */
@NeedsRoot
class OtherUserTest {
    private static final String HOST = "127.0.0.1";
    private static final NodeId N1 = new NodeId("n1");
    private static final String WHY = "without TLS, node n1 serves only its own user and root, not the user with id "
            + OtherUser.ID + "; start node n1 with --allow-user " + OtherUser.ID;

    private final OtherUser other = new OtherUser();
    private final List<Integer> ports = FreePorts.take(6);
    private final NodeConfig self = new NodeConfig(N1, HOST, ports.get(0), ports.get(1))
            .withGrpc(ports.get(2))
            .withLine(ports.get(3))
            .withHttp(ports.get(4))
            .withSqs(ports.get(5));
    private Optional<FtqNode> node = Optional.empty();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        other.close();
        node.ifPresent(FtqNode::close);
    }

    private void start(Optional<TlsConfig> tls, boolean throughGrpc, AllowedUsers users) {
        node.ifPresent(FtqNode::close);
        RaftConfig raft = new RaftConfig(300, 600, 1, 400_000, 64, 3_600, 64, throughGrpc);
        ClusterConfig config = new ClusterConfig("test", directory, List.of(self), tls, raft, QueueLimits.DEFAULT);
        node = Optional.of(FtqNode.start(config.allowing(users), N1, StartMode.BOOTSTRAP, waiting -> {}));
        create(self.binaryPort());
    }

    /** Also at a node that is changing to TLS, where the other user's certificate counts. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyPortSaysWhyItRefusesAndOnlyTheHealthChecksAnswer(boolean throughGrpc) throws Exception {
        start(Optional.empty(), throughGrpc, AllowedUsers.NONE);
        assertRefusedEverywhere(throughGrpc);

        TlsFiles own = TestCompany.write(
                directory.resolve("own"), TestCompany.node(TestCompany.QUEUES, "n1"), TestCompany.QUEUES);
        start(Optional.of(new TlsConfig(own, TlsConfig.Mode.OPTIONAL)), throughGrpc, AllowedUsers.NONE);
        assertRefusedEverywhere(throughGrpc);

        Tls shop = Tls.ofClient(TestCompany.write(
                directory.resolve("shop"), TestCompany.client(TestCompany.QUEUES, "shop"), TestCompany.QUEUES));
        NodeAddress certified = new NodeAddress(HOST, other.at(self.binaryPort())).as(Optional.of(shop));
        assertThat(NodeProbe.status(certified, Waits.TIMEOUT).join().id()).isEqualTo(N1);
    }

    private void assertRefusedEverywhere(boolean throughGrpc) throws IOException {
        int raft = other.at(self.raftPort());
        if (throughGrpc) {
            assertThatThrownBy(() -> vote(raft)).hasMessageContaining("UNAUTHENTICATED: " + WHY);
        } else {
            assertThat(talk(raft, "\0\0\0\1\1")).contains(WHY);
        }

        int binary = other.at(self.binaryPort());
        assertThatThrownBy(() -> create(binary))
                .cause()
                .hasMessageContaining(WHY)
                .isInstanceOfSatisfying(
                        RejectedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.ACCESS_DENIED));
        assertThatThrownBy(() -> new ClusterAdmin(List.of(new NodeAddress(HOST, binary)), Waits.TIMEOUT).members())
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining(WHY);

        assertThatThrownBy(() -> grpcStatus(other.at(ports.get(2)))).hasMessageContaining("UNAUTHENTICATED: " + WHY);
        assertThat(talk(other.at(ports.get(3)), "1|eve\n")).contains("ACCESS_DENIED", WHY);

        int http = other.at(ports.get(4));
        for (String path : List.of("/", "/metrics", "/console.json", "/history.json", "/items.json")) {
            assertThat(get(http, path)).startsWith("HTTP/1.1 403").contains(WHY);
        }
        assertThat(get(http, "/livez")).startsWith("HTTP/1.1 200");
        assertThat(get(http, "/readyz")).startsWith("HTTP/1.1 200");
        assertThat(talk(http, "GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n" + request("/metrics")))
                .startsWith("HTTP/1.1 200")
                .contains("HTTP/1.1 403");

        int sqs = other.at(ports.get(5));
        assertThat(get(sqs, "/livez?Action=ListQueues"))
                .startsWith("HTTP/1.1 403")
                .contains("<Code>AccessDenied</Code>", WHY);
        assertThat(get(sqs, "/v1/queues/payroll/jobs/1-0"))
                .startsWith("HTTP/1.1 403")
                .contains("\"reason\":\"ACCESS_DENIED\"", WHY);
        assertThat(talk(sqs, "POST /v1/queues/payroll/jobs HTTP/1.1\r\nHost: localhost\r\nContent-Length: 99\r\n\r\n"))
                .as("refused before its body")
                .startsWith("HTTP/1.1 403");
    }

    @Test
    void anAllowedUserIsServedAndWithInsecureEverybodyIs() throws IOException {
        for (AllowedUsers users :
                List.of(AllowedUsers.parse("root, " + OtherUser.ID), new AllowedUsers(List.of(), true))) {
            start(Optional.empty(), false, users);

            create(other.at(self.binaryPort()));
            assertThat(grpcStatus(other.at(ports.get(2)))).isEqualTo("n1");
            assertThat(talk(other.at(ports.get(3)), "\n")).startsWith("ok");
            assertThat(get(other.at(ports.get(4)), "/metrics")).startsWith("HTTP/1.1 200");
            assertThat(get(other.at(ports.get(5)), "/?Action=ListQueues")).contains("payroll");
        }
    }

    @Test
    void theSecretServesAnotherUserButOnlyInTheRequestThatHasIt() throws IOException {
        start(Optional.empty(), false, AllowedUsers.NONE);
        String secret = Files.readString(UserSecret.file()).strip();
        String signed =
                "GET /?Action=ListQueues HTTP/1.1\r\nHost: localhost\r\nAuthorization: AWS4-HMAC-SHA256 Credential="
                        + secret + "/20260101/us-east-1/sqs/aws4_request\r\n\r\n";

        assertThat(talk(other.at(ports.get(5)), signed + request("/?Action=ListQueues")))
                .containsSubsequence("HTTP/1.1 200", "payroll", "HTTP/1.1 403", WHY);
        assertThat(talk(other.at(ports.get(3)), "key|" + secret + "\n\n")).matches("ok.*\nok.*\n");
    }

    @Test
    void framesThatFollowAHelloWaitForTheCheckOfTheirUser() throws IOException {
        start(Optional.empty(), false, AllowedUsers.NONE);
        WireWriter out = new WireWriter();
        FrameCodec.encode(out, new ClientFrame.Hello(FrameCodec.VERSION, false, Optional.empty(), "eager"));
        FrameCodec.encode(out, new ClientFrame.AskMembers(1));
        FrameCodec.encode(out, new ClientFrame.Hello(FrameCodec.VERSION, false, Optional.empty(), "again"));

        for (boolean own : List.of(true, false)) {
            try (Socket socket = new Socket(HOST, own ? self.binaryPort() : other.at(self.binaryPort()))) {
                socket.setSoTimeout(Waits.MILLIS);
                socket.getOutputStream().write(out.array(), 0, out.length());
                String answers = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

                assertThat(answers).contains(own ? "a second hello" : WHY);
                assertThat(answers.contains(self.raftAddress()))
                        .as("the members")
                        .isEqualTo(own);
            }
        }
    }

    private static void create(int port) {
        ClientOptions options = ClientOptions.of(List.of(new NodeAddress(HOST, port)));
        try (FtqClient client = FtqClient.connect(options.withDeadline(Waits.TIMEOUT))) {
            assertThat(client.create(Label.of("payroll")).join()).isNotNull();
        }
    }

    private static String grpcStatus(int port) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(HOST, port, InsecureChannelCredentials.create())
                .build();
        try {
            return QueuesGrpc.newBlockingStub(channel)
                    .status(StatusRequest.getDefaultInstance())
                    .getNode();
        } finally {
            channel.shutdownNow();
        }
    }

    private static void vote(int port) {
        var channel = NettyChannelBuilder.forAddress(HOST, port).usePlaintext().build();
        try {
            var unused = RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                    .requestVote(RequestVoteRequestProto.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
    }

    private static String get(int port, String path) throws IOException {
        return talk(port, request(path));
    }

    private static String request(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    }

    /** Returns all that the node sends. A line ends the input at once, as {@code printf … | nc} does. */
    private static String talk(int port, String text) throws IOException {
        try (Socket socket = new Socket(HOST, port)) {
            socket.setSoTimeout(Waits.MILLIS);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            if (!text.contains("HTTP")) {
                socket.shutdownOutput();
            }
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
