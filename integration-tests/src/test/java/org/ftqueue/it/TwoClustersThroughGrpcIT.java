package org.ftqueue.it;

import org.ftqueue.it.process.ClusterSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** As {@link TwoClustersIT}, where the nodes talk to each other through Ratis' gRPC. */
@Tag("full")
class TwoClustersThroughGrpcIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.ofThree().throughGrpc());

    @Test
    void whatWasAcknowledgedInOneIsNotReplacedByTheOther() throws Exception {
        TwoClustersIT.meet(SCENARIO);
    }
}
