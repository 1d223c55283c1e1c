package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Followers that would wait five seconds for a silent leader do not wait for one whose process is gone. */
@Alone // Under load, an election can outlast its turn, and the followers split the votes.
@Tag("release")
class LeaderFailureDetectorIT {
    private static final int PATIENCE_MILLIS = 5_000;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.ofThree().withElectionTimeout(PATIENCE_MILLIS));

    @Test
    void aDeadLeaderIsNoticedByItsClosedConnections() {
        TestCluster cluster = SCENARIO.cluster();
        Load load = SCENARIO.load();
        SCENARIO.recorder().awaitFurtherAnswers(100);
        NodeId dead = cluster.awaitLeader();
        Fault fault = new Fault.KillNode(cluster, dead);

        SCENARIO.faults().inject(fault);

        Awaitility.await("another leader")
                .atMost(Duration.ofMillis(PATIENCE_MILLIS))
                .until(() -> cluster.nodes().stream()
                        .filter(node -> !node.equals(dead))
                        .flatMap(node -> cluster.status(node).stream())
                        .flatMap(status -> status.leader().stream())
                        .anyMatch(leader -> !leader.equals(dead)));
        assertThat(cluster.awaitLeader()).isNotEqualTo(dead);
        SCENARIO.recorder().awaitFurtherAnswers(100);
        SCENARIO.faults().heal(fault);
        load.finish();
        SCENARIO.conclude();
    }
}
