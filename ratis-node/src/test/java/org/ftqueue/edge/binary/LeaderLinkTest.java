package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Level;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.NodeLevels;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.FakeNode;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.harness.Waits;
import org.ftqueue.wire.ClientFrame;
import org.ftqueue.wire.FrameCodec;
import org.ftqueue.wire.NodeFrame;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;
import org.ftqueue.wire.queue.QueueOps;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leader is a process that was stopped: the system accepts connections for it, and it says nothing. */
@Timeout(Waits.TEST_SECONDS)
class LeaderLinkTest {
    private static final NodeId STOPPED = new NodeId("n2");

    private final ServerSockets sockets = ServerSockets.forNode(1, "link-test");
    private ServerSocket silent;
    private LeaderLinks links;

    @BeforeEach
    void listen() throws IOException {
        silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        HostAndPort listener = new HostAndPort(silent.getInetAddress().getHostAddress(), silent.getLocalPort());
        links = new LeaderLinks(sockets, node -> Optional.of(listener), new FakeNode());
    }

    @AfterEach
    void close() throws IOException {
        silent.close();
        sockets.close();
    }

    private CompletableFuture<Outcome> forward() {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        links.forward(STOPPED, Envelope.open(), answer::complete);
        return answer;
    }

    @Test
    void whatWasForwardedWhileTheLinkWasBeingMadeIsAnsweredWhenAnotherLeads() throws Exception {
        CompletableFuture<Outcome> answer = forward();
        links.abandon(STOPPED);
        assertThat(answer.get(Waits.SECONDS, TimeUnit.SECONDS))
                .isEqualTo(Outcome.rejected(Reason.NO_LEADER, "the leader n2 cannot be reached"));
    }

    @Test
    void whyTheLeaderHungUpIsSaid() throws Exception {
        CompletableFuture<Outcome> answer = forward();
        try (Socket link = silent.accept()) {
            hangUp(link, Reason.WRONG_CLUSTER, "node n2 belongs to another cluster");
        }
        assertThat(answer.get(Waits.SECONDS, TimeUnit.SECONDS))
                .isEqualTo(Outcome.rejected(
                        Reason.NO_LEADER,
                        "the leader n2 has closed the connection: node n2 belongs to another cluster"));
    }

    private static void hangUp(Socket link, Reason reason, String hint) throws IOException {
        send(link, new NodeFrame.Goodbye(reason, hint));
        // Closed before all is read, it would be reset, and what was said lost.
        link.shutdownOutput();
        link.getInputStream().readAllBytes();
    }

    private static void send(Socket link, NodeFrame frame) throws IOException {
        WireWriter out = new WireWriter();
        FrameCodec.encode(out, frame);
        link.getOutputStream().write(out.toByteArray());
    }

    /** It would order a command that it does not know, and its replica would call that malformed. */
    @Test
    void aLeaderOfTheFirstReleaseIsSpokenToInItsVersionAndGetsNothingThatItDoesNotKnow() throws Exception {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        RequestId request = new RequestId(new SessionId(new Position(1, 0)), 1);
        QueueCommand move = new QueueCommand.Move(QueueRef.of(1), QueueRef.of(2), 1);
        links.forward(STOPPED, Envelope.command(Machine.QUEUE, request, 0, QueueOps.encode(move)), answer::complete);
        try (Socket first = silent.accept()) {
            hangUp(first, Reason.UNSUPPORTED_VERSION, "this node speaks protocol version 1, not 2");
        }
        try (Socket second = silent.accept()) {
            send(second, new NodeFrame.Welcome(1, STOPPED, Optional.empty(), "demo", NodeLevels.FIRST));
            assertThat(answer.get(Waits.SECONDS, TimeUnit.SECONDS))
                    .isEqualTo(Outcome.rejected(
                            Reason.NOT_YET,
                            "'move' begins at level 2, and the leader, n2, runs FTQueue " + Level.FIRST.since()));
        }
    }

    /** Its replicas could not read them. */
    @Test
    void aLeaderOfTheFirstReleaseHearsNoNames() throws Exception {
        Envelope named = Envelope.open().by(Optional.of(Identity.client("billing")));
        links.forward(STOPPED, named, outcome -> {});
        try (Socket link = silent.accept()) {
            send(link, new NodeFrame.Welcome(1, STOPPED, Optional.empty(), "demo", NodeLevels.FIRST));
            assertThat(nextFrame(link)).isInstanceOf(ClientFrame.Hello.class);
            assertThat(nextFrame(link))
                    .isInstanceOfSatisfying(
                            ClientFrame.Forward.class,
                            forward -> assertThat(forward.envelope().caller()).isEmpty());
        }
    }

    private static ClientFrame nextFrame(Socket link) throws IOException {
        DataInputStream in = new DataInputStream(link.getInputStream());
        byte[] frame = in.readNBytes(in.readInt());
        return FrameCodec.decodeClient(new WireReader(frame, Integer.BYTES, frame.length - Integer.BYTES));
    }

    @Test
    void aNodeThatIsNotKnownGetsNothing() throws Exception {
        LeaderLinks nowhere = new LeaderLinks(sockets, node -> Optional.empty(), new FakeNode());
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        nowhere.forward(STOPPED, Envelope.open(), answer::complete);
        assertThat(answer.get(Waits.SECONDS, TimeUnit.SECONDS))
                .isEqualTo(Outcome.rejected(Reason.NO_LEADER, "node n2 is not a member"));
    }
}
