package org.ftqueue.ordering.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.ftqueue.Slow;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.tcp.PeerClient;
import org.ftqueue.tls.TestIdentities;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Node n2 calls node n1, or somebody else calls, or somebody else is called. */
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
class PeerSecurityTest {
    private static final int PATIENCE_MILLIS = Waits.MILLIS;
    private static final TermIndexProto ANSWER =
            TermIndexProto.newBuilder().setTerm(3).setIndex(7).build();

    @TempDir
    Path directory;

    private final List<String> logOfCalled = new CopyOnWriteArrayList<>();
    private final List<String> logOfCaller = new CopyOnWriteArrayList<>();
    private ServerSocket port;

    @BeforeEach
    void listen() throws IOException {
        port = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        port.close();
    }

    private static PeerSecurity plain() {
        return new PeerSecurity(Optional.empty());
    }

    private PeerSecurity node(TestIdentities identity, String id, boolean optional, List<String> log)
            throws IOException {
        return new PeerSecurity(Optional.of(Tls.ofNode(identity.in(directory), "jobs", id, optional, log::add)));
    }

    private PeerSecurity called() throws IOException {
        return node(TestIdentities.N1, "n1", false, logOfCalled);
    }

    private PeerSecurity caller() throws IOException {
        return node(TestIdentities.N2, "n2", false, logOfCaller);
    }

    /** A call of node {@code sender} to n1. */
    private TermIndexProto call(PeerSecurity from, String sender, PeerSecurity to) throws IOException {
        CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> answer(to));
        RaftPeer peer = RaftPeer.newBuilder()
                .setId("n1")
                .setAddress("127.0.0.1:" + port.getLocalPort())
                .build();
        RaftRpcRequestProto request = RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf(sender).toByteString())
                .build();
        try (PeerClient client = new PeerClient(peer, from, PATIENCE_MILLIS)) {
            return client.send(Frames.LAST, request, TermIndexProto.parser(), PATIENCE_MILLIS);
        } finally {
            port.close();
            answered.handle((nothing, failure) -> nothing).join();
        }
    }

    /** As a node does, for callers one after the other. */
    private void answer(PeerSecurity security) {
        while (true) {
            try (Socket socket = port.accept()) {
                PeerSecurity.Admitted caller = security.admit(socket);
                try {
                    caller.requireOwn(
                            RaftRpcRequestProto.parseFrom(caller.frames().read().content()));
                    caller.frames().write(Frames.LAST, ANSWER);
                } catch (IOException e) {
                    caller.frames().refuse(e.getMessage());
                }
            } catch (IOException e) {
                if (port.isClosed()) {
                    throw new CompletionException(e);
                }
            }
        }
    }

    @Test
    void nodesOfOneClusterTalk() throws IOException {
        assertThat(call(caller(), "n2", called())).isEqualTo(ANSWER);
        assertThat(logOfCaller).isEmpty();
        assertThat(logOfCalled).isEmpty();
    }

    /** The one that replaces it has its certificate. */
    @Test
    void aNodeSpeaksForItselfOnly() throws IOException {
        PeerSecurity caller = caller();
        PeerSecurity called = called();
        assertThat(call(caller, "n2.58213", called)).isEqualTo(ANSWER);
        listen();
        assertThatThrownBy(() -> call(caller, "n3", called)).hasMessageContaining("this is node n2, not n3");
    }

    @Test
    void aNodeWithoutTlsIsToldWhatItLacks() throws IOException {
        assertThatThrownBy(() -> call(plain(), "n2", called()))
                .hasMessageContaining("the nodes of this cluster speak TLS, and this one does not");
        assertThat(logOfCalled).singleElement().asString().contains("speak TLS");
    }

    @Test
    void aNodeWithTlsSaysThatTheOtherHasNone() throws IOException {
        assertThatThrownBy(() -> call(caller(), "n2", plain()))
                .hasMessageContaining("there is no TLS handshake with it");
        assertThat(logOfCaller)
                .singleElement()
                .asString()
                .contains("node n1 at 127.0.0.1", "check that it has a certificate");
    }

    @Test
    void inModeOptionalBothAreServed() throws IOException {
        assertThat(call(plain(), "n2", node(TestIdentities.N1, "n1", true, logOfCalled)))
                .isEqualTo(ANSWER);
        listen();
        assertThat(call(node(TestIdentities.N2, "n2", true, logOfCaller), "n2", plain()))
                .isEqualTo(ANSWER);
        listen();
        assertThat(call(node(TestIdentities.N2, "n2", true, logOfCaller), "n2", called()))
                .isEqualTo(ANSWER);
    }

    @Test
    void anotherNodeAtThatAddressIsNotTrusted() throws IOException {
        PeerSecurity n3 = node(TestIdentities.N3, "n3", false, logOfCalled);
        assertThatThrownBy(() -> call(caller(), "n2", n3)).hasMessageContaining("this is node n3, not n1");
        assertThat(logOfCaller).singleElement().asString().contains("this is node n3, not n1");
    }

    @Test
    void inModeOptionalAnotherNodeIsNotCalledWithoutTls() throws IOException {
        PeerSecurity n3 = node(TestIdentities.N3, "n3", true, logOfCalled);
        assertThatThrownBy(() -> call(node(TestIdentities.N2, "n2", true, logOfCaller), "n2", n3))
                .hasMessageContaining("this is node n3, not n1");
    }

    @Test
    void nodesOfAnotherAuthorityTakeNoPart() throws IOException {
        PeerSecurity other = new PeerSecurity(Optional.of(
                Tls.ofNode(TestIdentities.OTHER_NODE.in(directory), "other", "n1", false, logOfCalled::add)));
        assertThatThrownBy(() -> call(caller(), "n2", other)).hasMessageContaining("for cluster 'other'");
    }

    @Test
    void aClientIsNoNode() throws Exception {
        PeerSecurity called = called();
        CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> answer(called));
        Tls client = Tls.ofClient(TestIdentities.BILLING.in(directory));
        try (Socket socket = client.clientSocket(new Socket(port.getInetAddress(), port.getLocalPort()))) {
            Frames.Frame answer = new Frames(socket).read();
            assertThat(answer.kind()).isEqualTo(Frames.NOT_ADMITTED);
            assertThat(answer.text()).contains("client billing is not a node");
        } finally {
            port.close();
            answered.handle((nothing, failure) -> nothing).join();
        }
        assertThat(logOfCalled).singleElement().asString().contains("client billing is not a node");
    }

    /** As a port scan does. */
    @Test
    void whoHangsUpInTheHandshakeIsNoNews() throws Exception {
        PeerSecurity called = called();
        try (Socket caller = new Socket(port.getInetAddress(), port.getLocalPort());
                Socket accepted = port.accept()) {
            caller.getOutputStream().write(new byte[] {0x16, 3, 1, 0, 100, 1});
            caller.shutdownOutput();
            assertThatThrownBy(() -> called.admit(accepted)).isInstanceOf(IOException.class);
        }
        assertThat(logOfCalled).isEmpty();
    }
}
