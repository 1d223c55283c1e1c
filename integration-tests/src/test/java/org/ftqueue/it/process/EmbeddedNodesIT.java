package org.ftqueue.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.node.FtqNode;
import org.junit.jupiter.api.Test;

class EmbeddedNodesIT {
    @Test
    void aHaltingNodeEndsWithItsCodeAndTheJvmGoesOn() throws IOException {
        try (TestCluster cluster = TestCluster.start(
                Distribution.ofSystemProperty(), ClusterSpec.inThisJvm(1).withItemMemory(16))) {
            NodeId node = cluster.awaitLeader();
            FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()));
            try {
                QueueRef queue = QueueRef.of(client.create(Label.of("jobs")).join());
                try (Stream<Path> groups = Files.list(cluster.dataOf(node).resolve("raft"))) {
                    Path chunks = groups.filter(Files::isDirectory)
                            .findFirst()
                            .orElseThrow()
                            .resolve("chunks");
                    Files.deleteIfExists(chunks);
                    Files.createFile(chunks);
                }
                // The halt ends its thread with an exception.
                await().dontCatchUncaughtExceptions().until(() -> {
                    var unused = client.push(queue, List.of(new byte[16_384]));
                    return cluster.hasExited(node);
                });
            } finally {
                client.abort();
            }
            assertThatIllegalStateException().isThrownBy(cluster::assertNoneDied);
            assertThat(cluster.awaitEnded(node)).isEqualTo(FtqNode.EXIT_HALTED);
        }
    }

    @Test
    void anOrderlyStopNeverPassesForAKill() {
        TestCluster cluster = SharedCluster.ONE_NODE.take();
        NodeId node = cluster.awaitLeader();
        assertThatIllegalStateException()
                .isThrownBy(() -> cluster.kill(node))
                .withMessageContaining("cluster of processes");
        assertThatIllegalStateException().isThrownBy(() -> cluster.pid(node));
        assertThatIllegalStateException().isThrownBy(() -> cluster.log(node));
        assertThat(cluster.status(node)).isPresent();
    }

    @Test
    void aSharedClusterStopsOnlyIfItStaysIdle() {
        SharedCluster shared = SharedCluster.ONE_NODE;
        Queue<Runnable> timers = new ArrayDeque<>();
        TestCluster cluster = shared.take();
        NodeId node = cluster.awaitLeader();

        shared.release(timers::add);
        assertThat(shared.take()).isSameAs(cluster);
        timers.remove().run();
        assertThat(cluster.hasExited(node)).isFalse();

        shared.release(timers::add);
        timers.remove().run();
        assertThat(cluster.hasExited(node)).isTrue();
    }
}
