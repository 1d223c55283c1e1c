package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.LifeCycle;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.observe.RaftFigures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ratis can close what orders the requests while its server, and the process, live on. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class ClosedDivisionTest {
    private static final NodeId N1 = new NodeId("n1");

    @TempDir
    Path directory;

    @Test
    void isSeenAlthoughTheServerRuns() throws Exception {
        NodeConfig node = TestServer.node("n1");
        try (TestServer server = TestServer.start(
                RaftConfig.DEFAULT, node, List.of(node), directory, new BaseStateMachine(), TestServer.SOON_MILLIS)) {
            Awaitility.await().untilAsserted(() -> {
                assertThat(status(server).state()).isEqualTo("running");
                assertThat(status(server).role()).isEqualTo("leader");
                assertThat(RatisFigures.of(server.ratis(), TestServer.GROUP)
                                .logSync()
                                .count())
                        .isPositive();
            });

            server.division().close();

            assertThat(server.ratis().getLifeCycleState()).isEqualTo(LifeCycle.State.RUNNING);
            assertThat(status(server).state()).isEqualTo("closed");
            assertThat(RatisFigures.of(server.ratis(), TestServer.GROUP)).isEqualTo(RaftFigures.NONE);
        }
    }

    /** The process would live on, refuse everything and look healthy. */
    @Test
    void endsTheNode() throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(directory)) {
            NodeId follower = cluster.others(cluster.leader()).get(0);

            cluster.engine(follower).division().orElseThrow().close();

            Awaitility.await().untilAsserted(() -> assertThat(cluster.halted).containsOnlyKeys(follower));
            assertThat(cluster.halted.get(follower)).startsWith("Ratis closed its log unexpectedly");
        }
    }

    /** Ratis closes it after that, and tells nobody. */
    @Test
    void aSnapshotThatCannotBeLoadedEndsTheNodeAndIsNamed() throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(directory)) {
            NodeId follower = cluster.others(cluster.leader()).get(0);
            StateMachine machine =
                    cluster.engine(follower).division().orElseThrow().getStateMachine();
            SimpleStateMachineStorage snapshots = (SimpleStateMachineStorage) machine.getStateMachineStorage();
            Files.writeString(snapshots.getSnapshotFile(1, 99).toPath(), "this is no snapshot");

            assertThatThrownBy(machine::reinitialize).hasMessageContaining("snapshot.1_99");
            assertThat(cluster.halted).containsExactly(entry(follower, "the snapshot of the leader cannot be loaded"));
        }
    }

    /** Whoever closes it for that says so when it is closed. */
    @Test
    void aNodeThatIsBeingRemovedHasItsTime() {
        ClosedDivision division = new ClosedDivision();
        assertThat(IntStream.range(0, 99)).noneMatch(look -> division.look(LifeCycle.State.CLOSING));
        assertThat(division.look(LifeCycle.State.RUNNING)).isFalse();
        assertThat(IntStream.range(0, 9)).noneMatch(look -> division.look(LifeCycle.State.CLOSED));
        assertThat(division.look(LifeCycle.State.CLOSED)).isTrue();
    }

    private static RaftStatus status(TestServer server) {
        return RaftStatus.of(server.ratis(), TestServer.GROUP, N1, -1);
    }
}
