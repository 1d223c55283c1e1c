package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntFunction;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(Waits.TEST_SECONDS)
@Slow
class FailedStartTest {
    private static final NodeId N1 = new NodeId("n1");

    @TempDir
    Path data;

    @ParameterizedTest
    @ValueSource(strings = {"raft", "binary", "grpc", "line", "http"})
    void aNodeWhosePortIsTakenSaysWhichAndLeavesNothingBehind(String which) throws Exception {
        ClusterConfig config;
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ToIntFunction<String> port = name -> name.equals(which) ? taken.getLocalPort() : FreePorts.take();
            NodeConfig node = new NodeConfig(N1, "127.0.0.1", port.applyAsInt("raft"), port.applyAsInt("binary"))
                    .withGrpc(port.applyAsInt("grpc"))
                    .withLine(port.applyAsInt("line"))
                    .withHttp(port.applyAsInt("http"));
            config = new ClusterConfig("demo", data, List.of(node), RaftConfig.DEFAULT, QueueLimits.DEFAULT);
            assertThatThrownBy(() -> start(config))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessage("node n1 cannot start: cannot listen on 127.0.0.1:" + taken.getLocalPort()
                            + ": Address already in use");
        }
        start(config).close();
    }

    private static FtqNode start(ClusterConfig config) {
        return FtqNode.start(config, N1, StartMode.BOOTSTRAP, waiting -> {});
    }
}
