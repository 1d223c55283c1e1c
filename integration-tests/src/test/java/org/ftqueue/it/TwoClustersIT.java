package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two nodes lost their disks while that of the third was not mounted, and all began a cluster again under the same name. */
@Tag("release")
class TwoClustersIT {
    private static final int NOT_ITS_CLUSTER = 7;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.ofThree().withElectionTimeout(1_000));

    /** The one that comes back has the longer log, and could win every election. */
    @Test
    void whatWasAcknowledgedInOneIsNotReplacedByTheOther() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        NodeId third = cluster.followers().get(1);
        List<NodeId> others =
                cluster.nodes().stream().filter(id -> !id.equals(third)).toList();
        await().until(() -> cluster.log(third).contains("node " + third + " belongs to cluster "));
        cluster.killAll();
        Path unmounted = Files.move(cluster.dataOf(third), cluster.directory().resolve("unmounted"));
        Files.createDirectory(cluster.dataOf(third));
        cluster.nodes().forEach(cluster::beginAnew);
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        cluster.kill(third);
        FileTree.delete(cluster.dataOf(third));
        Files.move(unmounted, cluster.dataOf(third));
        FtqClient client = SCENARIO.opening(FtqClient.connect(
                ClientOptions.of(others.stream().map(cluster::address).toList())));
        QueueRef kept = QueueRef.of(done(client.create(Label.of("kept"))));
        done(client.push(kept, List.of(Item.of("one"), Item.of("two"))));

        // It has looked around before anybody can tell it that it is a stranger now.
        others.forEach(cluster::pause);
        cluster.restart(third);
        await().until(() -> cluster.status(third).isPresent());
        others.forEach(cluster::resume);

        assertThat(cluster.awaitEnded(third)).isEqualTo(NOT_ITS_CLUSTER);
        assertThat(cluster.log(third)).contains("belongs to cluster ").contains("to another cluster of that name");
        assertThat(done(client.size(kept))).isEqualTo(2);

        cluster.startAnew(third);
        new Operator(cluster).replace(third, third);
        cluster.awaitCaughtUp(third);
    }

    private static <T> T done(CompletableFuture<T> answer) throws Exception {
        return answer.get(Waits.SECONDS, TimeUnit.SECONDS);
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInterval(Duration.ofMillis(50));
    }
}
