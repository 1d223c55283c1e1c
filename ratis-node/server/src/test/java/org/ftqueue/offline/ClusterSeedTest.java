package org.ftqueue.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.ftqueue.Slow;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.node.ThreeNodes;
import org.ftqueue.statemachine.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ratis starts on a snapshot without a log, and the new cluster is another one with the same content. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class ClusterSeedTest {
    private static final UUID ORIGIN = UUID.fromString("0f1e2d3c-4b5a-4978-8796-a5b4c3d2e1f0");

    @TempDir
    Path data;

    /** One queue "jobs" with the item 42, and session 300-0 that has sent three requests. */
    private static Replica state() throws IOException {
        Replica replica = new Replica(task -> {});
        replica.restore(new ByteArrayInputStream(Golden.bytes("snapshot")));
        replica.raiseRestored();
        return replica;
    }

    private static ClusterSeed inheritance(ClusterConfig config) throws IOException {
        List<Member> members = config.nodes().stream()
                .map(node -> new Member(node.id(), 1, node.endpoints()))
                .toList();
        return new ClusterSeed(config.name(), ORIGIN, members, state(), directories -> {});
    }

    @Test
    void nodesThatNeverSpokeStartAsOneCluster() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000)) {
            byte[] content = state().freeze().contentDigest();
            for (NodeConfig node : cluster.config().nodes()) {
                // Each by itself, as on machines of their own.
                ClusterSeed own = inheritance(cluster.config());
                own.writeTo(cluster.config().dataOf(node.id()), node.id());
                assertThat(own.index()).isEqualTo(1_000_000_000_000L);
            }
            assertThat(state().freeze().contentDigest()).isEqualTo(content);
            FtqClient client = cluster.startAll().patientClient();

            assertThat(client.push(QueueRef.of(Label.of("jobs")), List.of(Item.of(43)))
                            .get())
                    .isEqualTo(2);
            int created = client.create(Label.of("another")).get();
            assertThat(created).as("ids jump").isGreaterThan(1_000);
            UUID clusterId = inheritance(cluster.config()).clusterId();
            for (NodeConfig node : cluster.config().nodes()) {
                assertThat(cluster.status(node.id()).clusterId()).contains(clusterId);
            }

            cluster.stopAll();
            cluster.startAll();
            assertThat(client.size(QueueRef.of(Label.of("jobs"))).get()).isEqualTo(2);
        }
    }

    /** What a client is told that held a session of the old cluster. */
    @Test
    void sessionsOfTheOldClusterGoOnOrAreRefusedForGood() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000)) {
            for (NodeConfig node : cluster.config().nodes()) {
                inheritance(cluster.config()).writeTo(cluster.config().dataOf(node.id()), node.id());
            }
            FtqClient client = cluster.startAll().patientClient();
            SessionId known = new SessionId(new Position(300, 0));
            QueueCommand pop = new QueueCommand.Pop(QueueRef.of(9), 1, false);
            QueueCommand push = new QueueCommand.Push(QueueRef.of(1), List.of(Item.of("again")));

            // Before the backup: the first answer again. It was given at 302-0 of the old cluster.
            assertThat(reason(client.ask(new RequestId(known, 3), pop).get())).isEqualTo(Reason.NO_SUCH_QUEUE);
            // The next one: nobody has done it here.
            assertThat(client.ask(new RequestId(known, 4), push).get().outcome())
                    .isInstanceOf(Outcome.Applied.class);
            // One whose predecessor was lost with the old cluster.
            assertThat(reason(client.ask(new RequestId(known, 7), push).get())).isEqualTo(Reason.OUT_OF_ORDER);
            // A session that was opened after the backup, at positions that the old cluster used.
            for (long index = 304; index < 320; index++) {
                SessionId later = new SessionId(new Position(index, 0));
                assertThat(reason(client.ask(new RequestId(later, 1), push).get()))
                        .isEqualTo(Reason.SESSION_EXPIRED);
            }
            assertThat(client.size(QueueRef.of(1)).get()).isEqualTo(2);
        }
    }

    private static Reason reason(Answer answer) {
        return ((Outcome.Rejected) answer.outcome()).reason();
    }

    @Test
    void onlyAnEmptyDirectoryIsTaken() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000)) {
            NodeConfig node = cluster.config().nodes().get(0);
            Path own = Files.createDirectories(cluster.config().dataOf(node.id()));
            Files.writeString(own.resolve("notes.txt"), "mine");
            assertThatThrownBy(() -> inheritance(cluster.config()).writeTo(own, node.id()))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageStartingWith(own + " is not empty");
            assertThat(own).isDirectoryContaining(file -> file.endsWith("notes.txt"));
        }
    }
}
