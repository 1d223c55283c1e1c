package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole node also learns of founders by its probes, which can hide that Raft's own messages tell it nothing. Engines have no probes. */
@Slow
class SeenFoundersTest {
    @Test
    void aFounderIsSeenOnceItHasTakenPartInACommit(@TempDir Path data) throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data)) {
            cluster.stop(cluster.all().get(2));
            List<NodeId> majority = cluster.all();
            cluster.awaitServing(majority);

            for (NodeId node : majority) {
                assertThat(cluster.engine(node)
                                .hasSeenFounder(cluster.others(node).get(0)))
                        .isTrue();
                assertThat(cluster.engine(node).hasSeenFounder(new NodeId("n4")))
                        .isFalse();
            }
        }
    }
}
