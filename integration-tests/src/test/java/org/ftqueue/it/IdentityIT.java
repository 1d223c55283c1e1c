package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A disk is lost, nodes move: what a node must not find out by itself is asked of its operator. */
@Tag("release")
class IdentityIT {
    private static final int QUEUE = 1;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.onThreeNodes();

    @TempDir
    Path home;

    private Ended ftq(String command, NodeId node, String... more) {
        List<String> words = new ArrayList<>(List.of("node", command));
        words.addAll(List.of("--config", SCENARIO.cluster().file().toString(), "--id", node.value()));
        words.addAll(List.of(more));
        UserEnvironment user = UserEnvironment.at(home);
        return command.equals("start")
                ? FtqCommand.in(user).run(words.toArray(String[]::new))
                : new InProcessFtq(user).run(words);
    }

    private static void push() {
        RecordingClient client = SCENARIO.recordingClient();
        client.perform(new Operation.Create("kept")).join();
        client.perform(new Operation.Push(QUEUE, List.of(client.nextValue()))).join();
    }

    @Test
    void aNodeThatLostItsDiskIsRefusedAndComesBackAsAnother() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        push();
        NodeId lost = cluster.followers().get(0);
        assertThat(ftq("start", lost))
                .isEqualTo(new Ended(7, "", "ftq: another process uses " + cluster.dataOf(lost) + "; stop it first\n"));

        cluster.loseDisk(lost);
        assertThat(ftq("start", lost).err())
                .startsWith(
                        "ftq: " + cluster.dataOf(lost) + " is empty; start " + lost + " with --bootstrap to create");
        Ended refused = ftq("start", lost, "--bootstrap");
        assertThat(refused.code()).isEqualTo(7);
        assertThat(refused.err())
                .startsWith("ftq: " + lost + " belongs to cluster it already, and " + cluster.dataOf(lost)
                        + " is empty: its disk was lost or is not mounted; if it is lost, start " + lost
                        + " with --join, then 'ftq cluster replace " + lost + " " + cluster.address(lost) + "'; ")
                .contains("'ftq recover'")
                .hasLineCount(1);

        cluster.startAnew(lost);
        new Operator(cluster).replace(lost, lost);
        push();
        SCENARIO.conclude();
    }

    /** Two nodes that differ in {@code raft.throughGrpc} would otherwise only fail to find a leader. */
    @Test
    void whoeverDoesNotSpeakAsNodesDoIsNamedInTheLog() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        NodeId node = cluster.awaitLeader();
        NodeConfig config = ClusterConfigFile.read(cluster.file()).node(node).orElseThrow();
        try (Socket socket = new Socket(config.host(), config.raftPort())) {
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().read()).as("the end").isNegative();
        }
        Awaitility.await()
                .untilAsserted(() -> assertThat(cluster.log(node))
                        .contains("node " + node + ": 127.0.0.1 connected to the Raft port with another protocol"));
        SCENARIO.conclude();
    }

    @Test
    @Tag("hunt")
    void allNodesMoveWithEverythingTheyHave() {
        TestCluster cluster = SCENARIO.cluster();
        push();
        String before = cluster.address(new NodeId("n1")).toString();
        cluster.killAll();
        cluster.move();

        Ended refused = ftq("start", new NodeId("n1"));
        assertThat(refused.code()).isEqualTo(7);
        assertThat(refused.err())
                .contains(
                        "n1 is at ",
                        before + " in the log, but at ",
                        cluster.address(new NodeId("n1")).toString())
                .contains("'ftq node readdress --config FILE --id n1'")
                .hasLineCount(1);
        Ended shown = ftq("readdress", new NodeId("n1"));
        assertThat(shown.err()).startsWith("nothing was changed");
        for (NodeId node : cluster.nodes()) {
            Ended moved = ftq("readdress", node, "--yes");
            assertThat(moved.code()).isZero();
            assertThat(moved.out().lines()).as("five ports of three nodes").hasSize(15);
        }

        cluster.nodes().forEach(cluster::restart);
        push();
        SCENARIO.conclude();
    }
}
