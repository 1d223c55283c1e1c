package org.ftqueue.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.observe.RaftFigures.LogSync;
import org.ftqueue.report.MemoryFigures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthTest {
    private static final Duration PATIENCE = Duration.ofMillis(1_800);
    private static final String N1 = "n1";
    private static final String NOBODY = "";

    /** Node n1 of as many nodes as there are times, and when it last heard each of them. */
    static NodeState standing(String state, String leader, long behind, long... lastHeardMillis) {
        List<NodeStatus.Peer> peers = new ArrayList<>();
        for (long millis : lastHeardMillis) {
            NodeId id = new NodeId("n" + (peers.size() + 1));
            peers.add(new NodeStatus.Peer(
                    id, new Endpoints("r", "b", Optional.empty(), Optional.empty(), Optional.empty()), millis));
        }
        Optional<NodeId> led = leader.isEmpty() ? Optional.empty() : Optional.of(new NodeId(leader));
        NodeStatus status = new NodeStatus(
                "c",
                Optional.empty(),
                new NodeId(N1),
                1,
                "0",
                state,
                "r",
                7,
                led,
                5_000 - behind,
                0,
                -1,
                0,
                0,
                0,
                0,
                0,
                peers,
                NodeLevels.FIRST);
        return new NodeState(
                status,
                new RaftFigures(5_000, Map.of(), LogSync.NONE),
                true,
                Optional.empty(),
                new MemoryFigures(0, 0, 0, 0));
    }

    @Test
    void lostChunksAndStalledQueuesAreNamedAndLeaveTheNodeReady() {
        NodeState well = standing("running", N1, 0, 0, 0, 0);
        NodeState lacking = new NodeState(
                well.status(),
                well.raft(),
                true,
                well.shortage(),
                well.memory(),
                new ChunkFigures(9, 0, 0, 5, List.of("1-0a", "2-0b"), 0, 0),
                new BacklogFigures(0, 0, 1, List.of("jobs waits"), 0),
                Progress.OK,
                well.space(),
                well.disk());

        assertThat(Health.of(well, PATIENCE).backlog()).isEmpty();
        assertThat(unready(lacking)).isEmpty();
        assertThat(failures(Health.of(lacking, PATIENCE).backlog()))
                .containsExactly(
                        "chunks: damaged or missing here, and requested from the other nodes: 1-0a, 2-0b, and 3 more",
                        "queues: jobs waits");
    }

    private static List<String> unready(NodeState nodeState) {
        return failures(Health.of(nodeState, PATIENCE).ready());
    }

    private static List<String> dead(NodeState nodeState) {
        return failures(Health.of(nodeState, PATIENCE).live());
    }

    private static List<String> failures(List<Health.Check> checks) {
        assertThat(Health.passed(checks))
                .isEqualTo(checks.stream().allMatch(check -> check.failure().isEmpty()));
        return checks.stream()
                .flatMap(check -> check.failure().map(why -> check.name() + ": " + why).stream())
                .toList();
    }

    @Test
    void aFollowerThatHearsItsLeaderIsReady() {
        assertThat(unready(standing("running", "n2", 0, 0, 1_800, -1))).isEmpty();
    }

    @Test
    void aLeaderThatOrdersNothingIsNotReady() {
        NodeState leads = standing("running", N1, 0, 0, 5, 5);
        assertThat(unready(leads)).isEmpty();
        assertThat(unready(new NodeState(leads.status(), leads.raft(), false, leads.shortage(), leads.memory())))
                .containsExactly(
                        "leader: this node leads, but accepts no requests while it takes over or transfers the leadership");
    }

    @Test
    void aFollowerNeedsToHearNobodyButItsLeader() {
        assertThat(unready(standing("running", "n2", 0, 0, 1_801, 10)))
                .containsExactly("leader: the leader n2 was last heard 1801 ms ago, more than 1800");
        assertThat(unready(standing("running", "n2", 0, 0, -1, 10)))
                .containsExactly("leader: the leader n2 has not been heard from yet");
        assertThat(unready(standing("running", "n9", 0, 0, 1, 1)))
                .containsExactly("leader: the leader n9 has not been heard from yet");
    }

    @ParameterizedTest(name = "heard {0} and {1} ms ago: {2}")
    @CsvSource({"10, -1, true", "1800, 9999, true", "1801, -1, false", "-1, -1, false"})
    void aLeaderIsReadyWhileItHearsAMajority(long second, long third, boolean ready) {
        List<String> unready = unready(standing("running", N1, 0, 0, second, third));
        if (ready) {
            assertThat(unready).isEmpty();
        } else {
            assertThat(unready)
                    .containsExactly("leader: this node leads, but in the last 1800 ms it heard from only 1 of 3 nodes,"
                            + " itself included");
        }
    }

    @Test
    void halfOfTheNodesAreNoMajority() {
        assertThat(unready(standing("running", N1, 0, 0, 10, -1, -1)))
                .singleElement()
                .asString()
                .contains("2 of 4");
        assertThat(unready(standing("running", N1, 0, 0))).isEmpty();
    }

    @Test
    void withoutALeaderANodeIsAliveAndNotReady() {
        NodeState alone = standing("electing", NOBODY, 0, 0, 10, 10);
        assertThat(unready(alone))
                .containsExactly("leader: no leader is known in term 7: no quorum, or an election is in progress");
        assertThat(dead(alone)).isEmpty();
    }

    @Test
    void aNodeThatStartsOrInstallsASnapshotIsAliveAndNotReady() {
        NodeState starting = standing("starting", NOBODY, 0, 0);
        assertThat(unready(starting)).first().isEqualTo("started: the node is starting");
        assertThat(dead(starting)).isEmpty();
        NodeState installing = standing("installing-snapshot", "n2", 0, 0, 1);
        assertThat(unready(installing)).containsExactly("started: the node is installing a snapshot of its leader");
        assertThat(dead(installing)).isEmpty();
    }

    @Test
    void aNodeThatMakesNoProgressIsAliveAndNotReady() {
        NodeState well = standing("running", "n2", 0, 0, 1);
        NodeState stalled = new NodeState(
                well.status(),
                well.raft(),
                false,
                well.shortage(),
                well.memory(),
                well.chunks(),
                well.backlog(),
                new Progress(3_000, true, Optional.of("its disk hangs")),
                well.space(),
                well.disk());

        assertThat(unready(stalled)).containsExactly("progress: its disk hangs");
        assertThat(dead(stalled)).isEmpty();
    }

    @Test
    void aNodeThatIsFarBehindIsAliveAndNotReady() {
        assertThat(unready(standing("running", "n2", Health.FEW_ENTRIES, 0, 1))).isEmpty();
        NodeState behind = standing("running", "n2", 1_001, 0, 1);
        assertThat(unready(behind))
                .containsExactly("applied: applied through entry 3999, 1001 entries behind what is committed");
        assertThat(dead(behind)).isEmpty();
    }

    @Test
    void onlyANodeWhoseRaftIsClosedIsDead() {
        NodeState closed = standing("closed", NOBODY, 0, 0);
        assertThat(dead(closed)).containsExactly("raft: Raft is closed on this node; restart the process");
        assertThat(unready(closed))
                .hasSize(2)
                .first()
                .isEqualTo("raft: Raft is closed on this node; restart the process");
    }
}
