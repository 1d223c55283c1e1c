package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.RaftConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The MD5 beside a snapshot is not read at a start, so the file can be wrong without harm to anybody. */
@Timeout(120)
@Slow
class SentSnapshotTest {
    private static final NodeId LATE = N3;
    private static final int SNAPSHOT_EVERY = 10;

    @TempDir
    Path data;

    @Test
    void aFollowerGetsASnapshotWhoseMd5IsWrongOnTheLeadersDisk() throws Exception {
        ClusterConfig config;
        try (ThreeNodes cluster = new ThreeNodes(data, SNAPSHOT_EVERY).startAll()) {
            config = cluster.config();
            FtqClient client = cluster.client();
            QueueRef queue = QueueRef.of(client.create(Label.of("jobs")).get());
            cluster.stop(LATE);
            push(client, queue);
            // Only closed segments are purged, and a restart closes them.
            cluster.stop(N1);
            cluster.stop(N2);
            cluster.startAll(List.of(N1, N2));
            push(client, queue);
        }
        assertThat(falsify()).isPositive();

        // No node writes another one, whose MD5 would be right.
        try (ThreeNodes cluster = new ThreeNodes(withoutSnapshots(config)).startAll()) {
            long goal = cluster.status(N1).committedIndex();
            Awaitility.await("the late node to have everything")
                    .atMost(Duration.ofSeconds(40))
                    .until(() -> cluster.status(LATE).appliedIndex() >= goal);
            assertThat(cluster.status(LATE).snapshotIndex()).isGreaterThan(SNAPSHOT_EVERY);
        }
    }

    private static ClusterConfig withoutSnapshots(ClusterConfig config) {
        return new ClusterConfig(config.name(), config.data(), config.nodes(), RaftConfig.DEFAULT, config.limits());
    }

    private static void push(FtqClient client, QueueRef queue) {
        for (int i = 0; i < 4 * SNAPSHOT_EVERY; i++) {
            client.push(queue, List.of(Item.of(i))).join();
        }
    }

    /** Returns how many were changed. */
    private int falsify() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            List<Path> digests =
                    files.filter(file -> file.toString().endsWith(".md5")).toList();
            for (Path digest : digests) {
                Files.writeString(
                        digest, "0".repeat(32) + Files.readString(digest).substring(32));
            }
            return digests.size();
        }
    }
}
