package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.node.ThreeNodes.N1;

import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that was killed before its {@code node.json} had the id of its cluster still has it in its log. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class OwnIdentityTest {

    @TempDir
    Path data;

    @Test
    void theIdComesFromTheLogAndIsCertainOnceItsEntryIsCommitted() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000).startAll()) {
            UUID founded = Awaitility.await()
                    .until(() -> known(cluster.config()), Optional::isPresent)
                    .orElseThrow();
            cluster.stopAll();

            OwnIdentity first = forgetful(cluster.config(), N1);
            assertThat(first.loggedClusterId()).contains(founded);
            assertThat(first.get().clusterId())
                    .as("the entry may have been alone in one log")
                    .isEmpty();

            cluster.startAll();
            cluster.client().create(Label.of("jobs")).get(Waits.SECONDS, TimeUnit.SECONDS);
            cluster.stopAll();
            long certain = 0;
            for (NodeConfig node : cluster.config().nodes()) {
                certain += forgetful(cluster.config(), node.id()).get().clusterId().stream()
                        .filter(founded::equals)
                        .count();
            }
            assertThat(certain)
                    .as("a majority has a request that a later leader took behind it")
                    .isGreaterThanOrEqualTo(2);
        }
    }

    private static Optional<UUID> known(ClusterConfig config) {
        return NodeIdentity.find(config.dataOf(N1), config.name(), N1).flatMap(NodeIdentity::clusterId);
    }

    /** A node as it was when it began, with the log that it has now. */
    private static OwnIdentity forgetful(ClusterConfig config, NodeId id) throws Exception {
        NodeIdentity began = NodeIdentity.founder(config.name(), id, config.nodes());
        OwnIdentity identity = new OwnIdentity(config.dataOf(id), began, true);
        try (Storage storage = new Storage(config.dataOf(id), began)) {
            identity.recall(storage.stopped());
        }
        return identity;
    }
}
