package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.Slow;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.NodeStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower that returns to a quiet cluster, in the same term, replays a log that is larger than its heap. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
final class ReplayHeapTest {
    private static final int HEAP_MEBIBYTES = 96;
    private static final int ITEM_BYTES = 256 << 10;
    private static final int ITEMS = 480;

    /** The test needs one term, also on a busy machine, and no snapshot. */
    private static final RaftConfig RAFT = new RaftConfig(3_000, 4_000, 1, 100_000, 1_024, 3_600, 64, false);

    @TempDir
    Path data;

    @Test
    void theReplayedLogNeedNotFitInTheHeap() throws Exception {
        ClusterConfig usual = new ThreeNodes(data, 1).config();
        ClusterConfig config = new ClusterConfig(usual.name(), data, usual.nodes(), RAFT, usual.limits());
        try (ThreeNodes cluster = new ThreeNodes(config).startAll()) {
            FtqClient client = cluster.patientClient();
            QueueRef queue = QueueRef.of(client.create(Label.of("jobs")).get());
            for (int i = 0; i < ITEMS; i++) {
                client.push(queue, List.of(new byte[ITEM_BYTES])).get();
                client.purge(queue).get();
            }
            NodeId leader = cluster.status(ThreeNodes.N1).leader().orElseThrow();
            NodeId follower = leader.equals(ThreeNodes.N1) ? ThreeNodes.N2 : ThreeNodes.N1;
            NodeStatus goal = cluster.status(leader);
            await().until(() -> cluster.status(follower).appliedIndex() >= goal.appliedIndex());
            cluster.stop(follower);

            Path output = data.resolve("follower.log");
            Process process = startWithSmallHeap(config, follower, output);
            try {
                await().ignoreExceptions()
                        .until(() ->
                                !process.isAlive() || cluster.status(follower).appliedIndex() >= goal.appliedIndex());
                assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
                NodeStatus replayed = cluster.status(follower);
                assertThat(replayed.snapshotIndex()).as("all came from the log").isEqualTo(-1);
                assertThat(replayed.term()).as("no new term closed a segment").isEqualTo(goal.term());
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90));
    }

    private Process startWithSmallHeap(ClusterConfig config, NodeId node, Path output) throws IOException {
        Path file = Files.writeString(data.resolve("cluster.yaml"), ClusterConfigFile.write(config));
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + HEAP_MEBIBYTES + "m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OneNode.class.getName(),
                        file.toString(),
                        node.value())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Runs a node until its standard input ends, so that it does not outlive a test JVM that is killed. */
    static final class OneNode {
        private OneNode() {}

        public static void main(String[] arguments) throws IOException {
            ClusterConfig config = ClusterConfigFile.read(Path.of(arguments[0]));
            FtqNode.start(config, new NodeId(arguments[1]), StartMode.REFUSE, line -> {});
            System.in.readAllBytes();
            Runtime.getRuntime().halt(0);
        }
    }
}
