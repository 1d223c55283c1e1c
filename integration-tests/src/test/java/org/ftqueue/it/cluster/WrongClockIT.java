package org.ftqueue.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.fault.DatedJobs;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.NodeClock;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node's process has a wrong time of day. The kind of fault {@code wrong-clock} has further cases. */
@Tag("release")
class WrongClockIT {
    private static final ClusterSpec SPEC =
            ClusterSpec.ofThree().withElectionTimeout(1_500).with(Own.CLOCK);

    @Test
    void aLeaderThatJumpsReleasesNothingAndIsNamed(@TempDir Path home) throws IOException {
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), SPEC);
                DatedJobs jobs = new DatedJobs(cluster)) {
            FtqCommand ftq =
                    FtqCommand.in(UserEnvironment.at(home).with("FTQ_CONNECT", NodeAddress.join(cluster.addresses())));
            cluster.nodes().forEach(cluster::awaitCaughtUp);
            NodeId wrong = cluster.awaitLeader();

            NodeClock.set(cluster, wrong, Duration.ofDays(60));

            jobs.requireOnTime("after the jump");
            awaitLine(cluster, wrong, "the clock of node " + wrong + " is 60.0 days ahead");
            assertThat(offsetSeconds(cluster, wrong)).isCloseTo(60 * 86_400.0, within(5.0));
            assertThat(ftq.run("doctor", "--deadline", "60s").out())
                    .contains("time\t" + wrong + "\tfailed\tits clock is 60.0 days ahead");

            NodeClock.set(cluster, wrong, Duration.ZERO);

            awaitLine(cluster, wrong, "the clock of node " + wrong + " is right again");
            assertThat(offsetSeconds(cluster, wrong)).isCloseTo(0, within(2.0));
            jobs.requireOnTime("after the correction");
        }
    }

    private static void awaitLine(TestCluster cluster, NodeId node, String line) {
        Awaitility.await().untilAsserted(() -> assertThat(cluster.log(node)).contains(line));
    }

    private static double offsetSeconds(TestCluster cluster, NodeId node) throws IOException {
        String name = "ftqueue_clock_offset_seconds ";
        try (InputStream page = URI.create("http://" + cluster.httpAddress(node) + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name))
                    .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
