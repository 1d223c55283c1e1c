package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes come, go and take over; what was refused changed nothing. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class MembersTest {
    private static final NodeId N4 = new NodeId("n4");

    @TempDir
    Path data;

    /** The leader still counts it among those that it hears, and would keep all requests waiting for it. */
    @Test
    void nobodyHandsOverToANodeThatHasJustDied() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000).startAll()) {
            var queue = cluster.client().queue();
            int id = queue.qCreate(7);
            ClusterAdmin admin = new ClusterAdmin(cluster.addresses(), Duration.ofSeconds(60));
            NodeId leader = admin.handOver(Optional.empty());
            NodeId dead = cluster.config().nodes().stream()
                    .map(NodeConfig::id)
                    .filter(node -> !node.equals(leader))
                    .findFirst()
                    .orElseThrow();
            cluster.stop(dead);

            // It began at that level, so nothing has to be asked of anybody.
            assertThat(admin.upgrade()).isEqualTo(Level.NEWEST);
            assertThatThrownBy(() -> admin.handOver(Optional.of(dead)))
                    .isInstanceOfSatisfying(
                            RejectedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.QUORUM_AT_RISK))
                    .hasMessageContaining(dead + " does not answer; ");
            queue.qPush(id, 42);
            assertThat(admin.handOver(Optional.empty())).isNotEqualTo(dead);
            assertThat(queue.qPop(id)).isEqualTo(42);
        }
    }

    @Test
    void aNodeIsAddedAndTheLeaderRemoved() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000).startAll()) {
            var queue = cluster.client().queue();
            int id = queue.qCreate(7);
            queue.qPush(id, 42);
            ClusterAdmin admin = new ClusterAdmin(cluster.addresses(), Duration.ofSeconds(60));
            Membership three = admin.members();
            assertThat(three.members()).hasSize(3);

            List<NodeConfig> nodes = new ArrayList<>(cluster.config().nodes());
            List<Integer> ports = FreePorts.take(2);
            NodeConfig fourth = new NodeConfig(N4, "127.0.0.1", ports.get(0), ports.get(1));
            nodes.add(fourth);
            ClusterConfig config = new ClusterConfig(
                    "test",
                    data,
                    nodes,
                    cluster.config().raft(),
                    cluster.config().limits());
            try (FtqNode node = FtqNode.start(config, N4, StartMode.JOIN, waiting -> {})) {
                Member newcomer = admin.waitingAt(new NodeAddress("127.0.0.1", fourth.binaryPort()), three);
                Membership now = admin.change(three, Optional.empty(), Optional.of(newcomer), false);
                assertThat(now.members()).hasSize(4);
                assertThatThrownBy(() -> admin.change(three, Optional.empty(), Optional.of(newcomer), false))
                        .isInstanceOfSatisfying(
                                RejectedException.class,
                                e -> assertThat(e.reason()).isEqualTo(Reason.MEMBERS_DIFFER));
                assertThat(admin.handOver(Optional.of(N4))).isEqualTo(N4);
                assertThat(queue.qTop(id)).isEqualTo(42);
                Membership again = admin.change(now, Optional.of(newcomer), Optional.empty(), false);
                assertThat(again.members()).isEqualTo(three.members());
                assertThatThrownBy(node::awaitStopped).hasMessageContaining("n4 was removed from cluster test");
                assertThat(queue.qPop(id)).isEqualTo(42);
            }
        }
    }
}
