package org.ftqueue.it;

import static org.ftqueue.Tier.sized;

import java.time.Duration;
import java.util.List;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Packets of the leader vanish, to its clients and to the other nodes. No connection breaks, so everybody finds out by
 * silence, and afterwards TCP waits longer and longer before it tries again.
 */
@NeedsRoot
@Tag("hunt")
class UnpluggedHostIT {
    private static final List<Duration> ABSENCES = sized(
            List.of(Duration.ofSeconds(10)),
            List.of(Duration.ofSeconds(2), Duration.ofSeconds(10), Duration.ofMinutes(2)));

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.ofThree().with(ClusterSpec.Own.HOST));

    @Test
    void othersGoOnAndItCatchesUpWhenItIsBack() {
        TestCluster cluster = SCENARIO.cluster();
        Load load = SCENARIO.load();
        for (Duration absence : ABSENCES) {
            SCENARIO.recorder().awaitFurtherAnswers(200);
            NodeId leader = cluster.awaitLeader();
            SCENARIO.faults()
                    .injectFor(new Fault.Unplug(cluster, leader), absence)
                    .join();
        }
        load.finish();
        SCENARIO.conclude();
    }
}
