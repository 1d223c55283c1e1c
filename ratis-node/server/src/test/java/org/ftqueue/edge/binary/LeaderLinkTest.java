package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.FakeNode;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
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

    /** It would only call the command malformed. */
    @Test
    void aLeaderWithALowerNewestLevelGetsNothingThatItDoesNotKnow() throws Exception {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        RequestId request = new RequestId(new SessionId(new Position(1, 0)), 1);
        byte[] pause = QueueOps.encode(new QueueCommand.PauseSchedule("nightly"));
        links.forward(STOPPED, Envelope.command(Machine.QUEUE, request, 0, pause), answer::complete);
        try (Socket link = silent.accept()) {
            NodeLevels levels = new NodeLevels(Level.SIXTH, Level.SIXTH);
            send(link, new NodeFrame.Welcome(FrameCodec.VERSION, STOPPED, Optional.empty(), "demo", levels));
            assertThat(answer.get(Waits.SECONDS, TimeUnit.SECONDS))
                    .isEqualTo(Outcome.rejected(
                            Reason.NOT_YET,
                            "'pause-schedule' begins at level 8, and the leader, n2, runs FTQueue 0.6.0;"
                                    + " upgrade all nodes, then run 'ftq cluster upgrade'"));
        }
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
