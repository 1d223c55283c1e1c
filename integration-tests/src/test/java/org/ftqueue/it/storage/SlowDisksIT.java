package org.ftqueue.it.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.cluster.Roles;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.SlowFsyncs;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with the default configuration, whose fsyncs are delayed. {@code SlowVotesTest} and {@code SlowLeaderTest} are the quick variants. */
class SlowDisksIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.ofThree().with(Own.SLOW_FSYNCS));

    @AfterEach
    void conclude() {
        delay(SCENARIO.cluster().nodes(), Duration.ZERO);
        SCENARIO.conclude();
    }

    @Test
    @Tag("hunt")
    void aLeaderIsElectedAndCommitsWithFsyncsOfTwoSeconds() {
        TestCluster cluster = SCENARIO.cluster();
        Roles roles = Roles.of(cluster);
        delay(cluster.nodes(), Duration.ofSeconds(2));
        cluster.pause(roles.leader());

        NodeAddress[] others = roles.followers().stream().map(cluster::address).toArray(NodeAddress[]::new);
        Ending created = SCENARIO.recordingClient(SCENARIO.options(others).withDeadline(TIMEOUT))
                .perform(new Operation.Create("jobs"))
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();

        assertThat(created).isInstanceOf(Ending.Answered.class);
    }

    @Test
    @Tag("hunt")
    void aSlowLeaderIsNamedAndHandsOver(@TempDir Path home) {
        TestCluster cluster = SCENARIO.cluster();
        NodeId slow = cluster.awaitLeader();
        FtqCommand ftq =
                FtqCommand.in(UserEnvironment.at(home).with("FTQ_CONNECT", NodeAddress.join(cluster.addresses())));
        delay(List.of(slow), Duration.ofSeconds(1));

        Awaitility.await().atMost(TIMEOUT).until(() -> !cluster.awaitLeader().equals(slow));

        Awaitility.await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(ftq.run("cluster", "health").out())
                        .contains("healthy: ", "; the disk is slow on: " + slow + " (fsync 1"));
        assertThat(cluster.log(slow)).contains(slow + " has a slow disk", "to lead, since its own disk is slow");
    }

    private static void delay(List<NodeId> nodes, Duration delay) {
        nodes.forEach(node -> SlowFsyncs.set(SCENARIO.cluster(), node, delay));
    }
}
