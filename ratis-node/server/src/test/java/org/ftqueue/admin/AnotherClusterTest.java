package org.ftqueue.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.ClientFixture;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FakeNode;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Through a tunnel, the addresses that a node reports can lead to another cluster. That cluster gets no request. */
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AnotherClusterTest extends ClientFixture {
    private static final Optional<UUID> OTHER_ID = Optional.of(new UUID(8, 8));
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private FakeNode node(Optional<FakeNode> leader) throws IOException {
        return opening(new FakeNode(
                leader.map(FakeNode::address),
                (count, request) ->
                        Optional.of(new Outcome.Applied(new Position(10 + count, 0), QueueReplies.number(1)))));
    }

    private FakeNode stranger() throws IOException {
        FakeNode stranger = node(Optional.empty());
        stranger.belongTo("laptop", OTHER_ID);
        return stranger;
    }

    private FtqClient client(FakeNode node) {
        // The tests count connections, and a short silence would add one.
        return connect(ClientOptions.of(List.of(node.address()))
                .withDeadline(TIMEOUT)
                .withAttemptTimeout(Duration.ofHours(1)));
    }

    @Test
    void aClientStaysWithTheNodeThatItCanReach() throws IOException {
        FakeNode stranger = stranger();
        FakeNode tunnel = node(Optional.of(stranger));
        FakeNode member = stranger();
        tunnel.report(stranger.address(), member.address(), FakeNode.freeAddress());
        FtqClient client = client(tunnel);
        assertApplied(push(client, 1));
        assertApplied(push(client, 2));
        assertThat(stranger.received()).isEmpty();

        // It knows all members by now, and looks for each of them when its connection breaks.
        tunnel.drop();
        tunnel.awaitGreeted(2);
        member.awaitGreeted(1);
        assertApplied(push(client, 3));

        assertThat(member.received()).isEmpty();
        assertThat(stranger.received()).isEmpty();
    }

    @Test
    void noReportedAddressIsUsedBeforeTheClusterIsFounded() throws IOException {
        FakeNode leader = node(Optional.empty());
        FakeNode follower = node(Optional.of(leader));
        follower.belongTo(FakeNode.CLUSTER, Optional.empty());
        FtqClient client = client(follower);
        assertApplied(push(client, 1));
        assertThat(leader.greeted()).isZero();

        follower.belongTo(FakeNode.CLUSTER, FakeNode.CLUSTER_ID);
        for (int item = 2; leader.received().isEmpty(); item++) {
            assertApplied(push(client, item));
        }
    }

    @Test
    void anotherClusterAtTheConfiguredAddressIsRefusedByName() throws IOException {
        FakeNode node = node(Optional.empty());
        FtqClient client = client(node);
        assertApplied(push(client, 1));

        node.belongTo("laptop", OTHER_ID);
        node.drop();
        node.awaitGreeted(2);

        Outcome.Rejected refusal = assertRejected(push(client, 2));
        assertThat(refusal.reason()).isEqualTo(Reason.WRONG_CLUSTER);
        assertThat(refusal.hint())
                .startsWith(node.address() + " belongs to cluster laptop " + OTHER_ID.orElseThrow() + ", not to "
                        + FakeNode.CLUSTER_ID.orElseThrow() + " (fake), which this client reached first");
        assertThat(node.received()).hasSize(1);
    }

    @Test
    void aRestoredClusterAtTheConfiguredAddressIsUsedWithAWarning() throws IOException {
        FakeNode node = node(Optional.empty());
        node.report(node.address(), FakeNode.freeAddress(), FakeNode.freeAddress());
        FtqClient client = client(node);
        assertApplied(push(client, 1));
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(FtqClient.class.getName());
        log.setFilter(line -> !warnings.add(line.getMessage()));
        opening(() -> log.setFilter(null));

        node.belongTo(FakeNode.CLUSTER, OTHER_ID);
        node.drop();
        node.awaitGreeted(2);

        assertApplied(push(client, 2));
        assertThat(warnings).singleElement().asString().contains(OTHER_ID.orElseThrow() + " instead of", "restored");
        assertThat(node.received().get(1).number())
                .as("the first request of a new session")
                .isEqualTo(1);
    }

    @Test
    void aClusterOfTheSameNameAtAReportedAddressIsNeverUsed() throws IOException {
        FakeNode namesake = node(Optional.empty());
        namesake.belongTo(FakeNode.CLUSTER, OTHER_ID);
        FakeNode tunnel = node(Optional.empty());
        tunnel.report(namesake.address());
        FtqClient client = client(tunnel);
        assertApplied(push(client, 1));

        tunnel.close();
        namesake.awaitGreeted(1);
        var unsent = push(client, 2);
        namesake.awaitGreeted(4);

        assertThat(unsent).isNotDone();
        assertThat(namesake.received()).isEmpty();
    }

    private static void refuseToRelay(FakeNode tunnel) {
        tunnel.override(frame -> frame instanceof ClientFrame.Relay relay
                ? Optional.of(new NodeFrame.Answer(
                        relay.correlation(), Outcome.rejected(Reason.MALFORMED, "it does not relay")))
                : Optional.empty());
    }

    @Test
    void aProbeTakesNoAnswerFromAnotherCluster() throws IOException {
        FakeNode tunnel = node(Optional.empty());
        FakeNode peer = node(Optional.empty());
        FakeNode stranger = stranger();
        ClusterProbe probe = new ClusterProbe(List.of(tunnel.address()), TIMEOUT);
        tunnel.beNode(new NodeId("n2"));
        refuseToRelay(tunnel);
        NodeId leader = new NodeId("n1");

        assertThat(probe.ask().get(tunnel.address())).isPresent();
        assertThat(probe.reach(Map.of(stranger.address(), leader, peer.address(), leader)))
                .containsEntry(stranger.address(), Optional.empty())
                .hasEntrySatisfying(peer.address(), answer -> assertThat(answer).isPresent());
    }

    @Test
    void anAdminReachesTheLeaderThroughTheTunnel() throws Exception {
        FakeNode stranger = stranger();
        FakeNode tunnel = node(Optional.empty());
        tunnel.report(stranger.address());

        new ClusterAdmin(List.of(tunnel.address()), TIMEOUT).upgrade();

        assertThat(tunnel.changes()).hasSize(1);
        assertThat(stranger.changes()).isEmpty();
    }

    @Test
    void anAdminChangesNothingInAnotherCluster() throws IOException {
        FakeNode stranger = stranger();
        FakeNode tunnel = node(Optional.empty());
        tunnel.report(stranger.address(), FakeNode.freeAddress());
        tunnel.beNode(new NodeId("n2"));
        refuseToRelay(tunnel);

        assertThatThrownBy(new ClusterAdmin(List.of(tunnel.address()), Duration.ofMillis(500))::upgrade)
                .isInstanceOf(UnavailableException.class);
        ClusterChange change = new ClusterChange.Upgrade();
        assertThat(ChangeRequest.send(stranger.address().inCluster(FakeNode.CLUSTER_ID), change, TIMEOUT)
                        .join())
                .asString()
                .contains("belongs to cluster laptop");
        assertThat(stranger.changes()).isEmpty();
    }
}
