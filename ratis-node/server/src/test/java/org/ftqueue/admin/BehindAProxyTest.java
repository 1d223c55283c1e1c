package org.ftqueue.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.client.ClientFixture;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FakeNode;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.worker.Splice;
import org.ftqueue.tls.TestIdentities;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes behind one TCP proxy. At the addresses that they report, connections are accepted and nothing is said. n1 leads. */
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
class BehindAProxyTest extends ClientFixture {
    /** Longer than a test may take: a client that waits for a silent address fails the test. */
    private static final Duration NEVER = Duration.ofHours(1);

    private static final Duration DEADLINE = Duration.ofSeconds(40);

    @TempDir
    private Path directory;

    private final List<FakeNode> nodes = new ArrayList<>();
    private final List<NodeAddress> reported = new ArrayList<>();
    private Optional<Tls> identity = Optional.empty();

    private void startNodes(boolean secured) throws IOException {
        for (int i = 0; i < 3; i++) {
            ServerSocket silent = opening(new ServerSocket(0, 500, InetAddress.getLoopbackAddress()));
            reported.add(new NodeAddress("127.0.0.1", silent.getLocalPort()));
        }
        Optional<Tls> tls = secured ? Optional.of(Tls.ofClient(TestIdentities.N1.in(directory))) : Optional.empty();
        identity = secured ? Optional.of(Tls.ofClient(TestIdentities.BILLING.in(directory))) : Optional.empty();
        FakeNode.Port port = (host, number, handlers) -> {
            ServerSockets sockets = ServerSockets.forNode(1, "fake-node").with(tls);
            sockets.listen(host, number, handlers);
            return sockets::close;
        };
        Map<String, NodeAddress> inside = new HashMap<>();
        for (int i = 0; i < 3; i++) {
            FakeNode node = opening(new FakeNode(
                    Optional.of(port),
                    Optional.of(reported.get(0)),
                    (count, request) ->
                            Optional.of(new Outcome.Applied(new Position(10 + count, 0), QueueReplies.number(1)))));
            node.beNode(new NodeId("n" + (i + 1)));
            node.report(reported.toArray(NodeAddress[]::new));
            nodes.add(node);
            inside.put(reported.get(i).toString(), node.address());
        }
        Sockets plain = opening(ServerSockets.forNode(1, "fake-relay"));
        nodes.forEach(node -> node.relayWith(address -> new Splice(plain, inside.get(address.toString()))));
    }

    /** Starts a proxy that gives its connections to these nodes in turn. */
    private NodeAddress proxy(List<FakeNode> backends) throws IOException {
        ServerSockets sockets = opening(ServerSockets.forNode(1, "proxy"));
        NodeAddress address = FakeNode.freeAddress();
        AtomicInteger turn = new AtomicInteger();
        sockets.listen(
                address.host(),
                address.port(),
                () -> new Splice(
                        sockets,
                        backends.get(turn.getAndIncrement() % backends.size()).address()));
        return address.as(identity);
    }

    private FtqClient client(NodeAddress proxy) {
        return connect(ClientOptions.of(List.of(proxy)).withDeadline(DEADLINE).withAttemptTimeout(NEVER));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requestsGoThroughAFollowerWhileTheLeadersAddressIsSilent(boolean secured) throws IOException {
        startNodes(secured);
        FakeNode follower = nodes.get(1);

        pushMany(client(proxy(List.of(follower))), 20).forEach(ClientFixture::assertApplied);

        assertThat(follower.received()).hasSize(20);
        assertThat(follower.greeted()).isEqualTo(1);
    }

    @Test
    void afterABrokenConnectionTheClientReturnsToTheProxy() throws IOException {
        startNodes(false);
        FtqClient client = client(proxy(nodes));

        for (int item = 0; item < 6; item++) {
            assertApplied(push(client, item));
            nodes.get(item % 3).drop();
            nodes.get((item + 1) % 3).awaitGreeted((item + 1) / 3 + 1);
        }

        assertThat(nodes).allSatisfy(node -> assertThat(node.received()).hasSize(2));
    }

    @Test
    void aRevokedClientIsToldSoThoughOtherAddressesAreSilent() throws IOException {
        startNodes(false);
        FakeNode node = nodes.get(1);
        FtqClient client =
                connect(ClientOptions.of(List.of(proxy(List.of(node)))).withDeadline(DEADLINE));
        assertApplied(push(client, 1));

        node.deny("the key was revoked");

        assertThat(assertRejected(client.read(new QueueCommand.Query.Size(QUEUE)))
                        .reason())
                .isEqualTo(Reason.ACCESS_DENIED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProbeFindsAWayToEachNode(boolean secured) throws IOException {
        startNodes(secured);
        ClusterProbe probe = new ClusterProbe(List.of(proxy(nodes)), NEVER);
        Map<NodeAddress, NodeId> members = new LinkedHashMap<>();
        probe.ask().values().stream()
                .flatMap(answer -> answer.orElseThrow().peers().stream())
                .forEach(peer -> members.put(probe.reported(peer.endpoints().binary()), peer.id()));

        Map<NodeAddress, Optional<NodeStatus>> answers = probe.reach(members);

        assertThat(answers.values())
                .extracting(answer -> answer.orElseThrow().id().value())
                .containsExactly("n1", "n2", "n3");
        answers.forEach((address, answer) -> {
            for (int turn = 0; turn < nodes.size(); turn++) {
                assertThat(NodeProbe.status(address, NEVER).join().id())
                        .isEqualTo(answer.orElseThrow().id());
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachChangeArrivesAtTheNodeThatItIsFor(boolean secured) throws Exception {
        startNodes(secured);
        ClusterAdmin admin = new ClusterAdmin(List.of(proxy(nodes)), DEADLINE);

        Membership members = admin.members();
        admin.upgrade();
        admin.drain(members.members().get(2), true);

        assertThat(nodes.get(0).changes()).containsExactly(new ClusterChange.Upgrade());
        assertThat(nodes.get(1).changes()).isEmpty();
        assertThat(nodes.get(2).changes()).containsExactly(new ClusterChange.Drain(new NodeId("n3"), true));
    }

    /** As a node does that was just removed, until the proxy's health check notices it. */
    @Test
    void aBackendThatStopsDoesNotMakeOtherNodesLookSilent() throws IOException {
        startNodes(false);
        FakeNode stopped = nodes.get(0);
        ClusterProbe probe = new ClusterProbe(List.of(proxy(List.of(nodes.get(1), stopped, nodes.get(2)))), DEADLINE);
        probe.ask();
        stopped.close();

        Map<NodeAddress, Optional<NodeStatus>> answers = probe.reach(Map.of(reported.get(2), new NodeId("n3")));

        assertThat(answers.values()).singleElement().matches(Optional::isPresent);
    }

    @Test
    void aClientWhoseOnlyConfiguredNodeEndsGoesOnAtAReportedAddress() throws IOException {
        startNodes(false);
        FakeNode first = nodes.get(0);
        FakeNode other = nodes.get(2);
        first.report(reported.get(0), reported.get(1), other.address());
        FtqClient client = client(first.address());
        assertApplied(push(client, 1));

        first.close();

        assertApplied(push(client, 2));
        for (int item = 3; other.received().isEmpty(); item++) {
            assertApplied(push(client, item));
        }
    }
}
