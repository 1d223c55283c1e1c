package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientFixture;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FakeNode;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.worker.Splice;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** n1 leads in term 1, and answers no command. The test says when that silence is suspicious; it never reaches the timeout. */
class SilentLeaderTest extends ClientFixture {
    private FakeNode silent;
    private FakeNode other;
    private FtqClient client;

    @BeforeEach
    void startNodes() throws IOException {
        silent = opening(new FakeNode(Optional.empty(), (count, request) -> Optional.empty()));
        other = opening(new FakeNode(
                Optional.empty(),
                (count, request) -> Optional.of(new Outcome.Applied(new Position(10, 0), new byte[8]))));
        other.beNode(new NodeId("n2"));
        silent.report(silent.address(), other.address());
    }

    private CompletableFuture<Answer> pushThrough(NodeAddress address) {
        client = connect(
                ClientOptions.of(List.of(address)).withFollowLeader(false).withAttemptTimeout(Duration.ofHours(1)));
        CompletableFuture<Answer> pushed = push(client, 1);
        Awaitility.await().until(() -> !silent.received().isEmpty());
        return pushed;
    }

    private void seekUntil(Callable<Boolean> done) {
        Dispatcher dispatcher = client.dispatcher();
        Awaitility.await().pollInterval(Duration.ofMillis(20)).until(() -> {
            CompletableFuture.runAsync(() -> dispatcher.route().seekNewerLeader(true), dispatcher.thread())
                    .join();
            return done.call();
        });
    }

    private void assertThatTheClientStays() {
        AtomicInteger looks = new AtomicInteger();
        seekUntil(() -> other.greeted() > 0 && looks.incrementAndGet() > 10);
        assertThat(other.received()).isEmpty();
        assertThat(silent.greeted()).isEqualTo(1);
    }

    @Test
    void theClientMovesOnlyWhenAnotherNodeNamesALeaderOfALaterTerm() {
        CompletableFuture<Answer> pushed = pushThrough(silent.address());
        assertThatTheClientStays();
        other.push(new NodeFrame.Leader(2, Optional.empty(), ""));
        assertThatTheClientStays();

        other.beInTerm(2);
        other.push(new NodeFrame.Leader(
                2, Optional.of(new NodeId("n2")), other.address().toString()));
        seekUntil(pushed::isDone);
        assertApplied(pushed);
        assertThat(other.received().get(0).number())
                .isEqualTo(silent.received().get(0).number());
    }

    @Test
    void theTermOfAnotherClusterMeansNothing() {
        other.belongTo(FakeNode.CLUSTER, Optional.of(new UUID(8, 8)));
        other.beInTerm(2);
        var unused = pushThrough(silent.address());
        assertThatTheClientStays();
    }

    @Test
    void behindALoadBalancerTheClientKeepsTheOneConnectionThatLeadsToAnotherNode() throws IOException {
        other.beInTerm(2);
        silent.report(FakeNode.freeAddress(), FakeNode.freeAddress());
        ServerSockets sockets = opening(ServerSockets.forNode(1, "proxy"));
        NodeAddress proxy = FakeNode.freeAddress();
        AtomicInteger turn = new AtomicInteger();
        sockets.listen(
                proxy.host(),
                proxy.port(),
                () -> new Splice(sockets, (turn.incrementAndGet() == 3 ? other : silent).address()));

        CompletableFuture<Answer> pushed = pushThrough(proxy);
        seekUntil(pushed::isDone);
        assertApplied(pushed);
    }
}
