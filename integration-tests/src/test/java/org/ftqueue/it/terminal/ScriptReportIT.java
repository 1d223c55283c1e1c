package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ftq test --report} on a cluster without sessions, whose log does not grow by itself. */
class ScriptReportIT {
    @Test
    void recordingAddsNothingToTheLog(@TempDir Path home) throws IOException {
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), ClusterSpec.inThisJvm(1))) {
            cluster.awaitLeader();
            InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home));
            String nodes = NodeAddress.join(cluster.addresses());
            ftq.done("--connect", nodes, "queue", "list");
            String before = ftq.done("--connect", nodes, "cluster", "status", "-o", "json")
                    .replaceAll("(?s).*\"lastIndex\":(\\d+).*", "$1");
            Path script = Files.write(
                    home.resolve("idle.ftq"),
                    List.of(
                            "sleep 300ms; sleep 300ms",
                            "expect " + before + " --field nodes[0].lastIndex -- cluster status"));

            ftq.done("--connect", nodes, "test", script.toString(), "--report", home.toString());

            assertThat(home.resolve("idle.html")).content().contains("s: leader, term ", "jobs: 0 finished");
        }
    }
}
