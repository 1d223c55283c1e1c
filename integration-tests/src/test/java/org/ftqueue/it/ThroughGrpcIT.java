package org.ftqueue.it;

import java.util.List;
import org.ftqueue.Tier;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The guarantees hold as well where the nodes talk to each other through Ratis' gRPC. */
class ThroughGrpcIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.ofThree().throughGrpc());

    @Test
    void theDeathOfEachNodeIsSurvived() {
        TestCluster cluster = SCENARIO.cluster();
        Load load = SCENARIO.load();
        for (NodeId node : Tier.sized(List.of(cluster.awaitLeader()), cluster.nodes())) {
            SCENARIO.recorder().awaitFurtherAnswers(100);
            Fault fault = new Fault.KillNode(cluster, node);
            SCENARIO.faults().inject(fault);
            SCENARIO.recorder().awaitFurtherAnswers(100);
            SCENARIO.faults().heal(fault);
        }
        load.finish();
        SCENARIO.conclude();
    }
}
