package org.ftqueue.it.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without socket tables, only the proof of the user's secret lets nodes, ftq and the libraries reach a node. */
class UserSecretIT {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings("try") // The switch is only closed.
    void aClusterElectsForwardsAndSendsSnapshots(boolean grpc, @TempDir Path home) throws IOException {
        ClusterSpec spec = ClusterSpec.inThisJvm(3).withSnapshotEvery(20);
        try (NoSocketTables macOs = new NoSocketTables();
                TestCluster cluster =
                        TestCluster.start(Distribution.ofSystemProperty(), grpc ? spec.throughGrpc() : spec)) {
            InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home)
                    .with("FTQ_CONNECT", NodeAddress.join(cluster.addresses()))
                    .with("FTQ_ACCESS_KEY", Files.readString(UserSecret.file())));
            NodeId first = cluster.awaitLeader();
            ftq.done(
                    "queue",
                    "create",
                    "jobs",
                    "--only",
                    cluster.followers().get(0).value());

            cluster.terminate(first);
            ftq.done("-e", "queue push jobs x\n".repeat(100));
            cluster.restart(first);
            cluster.awaitCaughtUp(first);
            NodeId added = cluster.startOneMore();
            ftq.done(List.of("cluster", "add", cluster.address(added).toString(), "--yes"));

            assertThat(sizeInPython(cluster, UserSecret.file().resolve("../..").normalize()))
                    .isEqualTo("100\n");
            assertThat(sizeInPython(cluster, home)).contains("send the secret in " + UserSecret.file());
        }
    }

    private static String sizeInPython(TestCluster cluster, Path state) throws IOException {
        ProcessBuilder program = Python.withSources()
                .command("-c", "import ftqueue; print(ftqueue.connect().size('jobs'))")
                .redirectErrorStream(true);
        program.environment().put("XDG_STATE_HOME", state.toString());
        program.environment().put("FTQ_CONNECT", NodeAddress.join(cluster.addresses()));
        program.environment().put("FTQ_ACCESS_KEY", Files.readString(UserSecret.file()));
        return new String(program.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
