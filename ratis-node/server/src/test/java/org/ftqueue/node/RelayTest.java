package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.admin.StateReader;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.WireWriter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node connects its clients to the other nodes of its cluster, and to nothing else. n3 does not run. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class RelayTest {
    private static final int MAX_RELAYS = 256;
    private static ThreeNodes cluster;

    @BeforeAll
    static void start(@TempDir Path data) {
        cluster = new ThreeNodes(data, 10_000).startAll();
        cluster.patientClient().read(new QueueCommand.Query.Limits()).join();
        cluster.stop(ThreeNodes.N3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static NodeAddress throughN1(NodeAddress target) {
        HostAndPort entry = HostAndPort.parse(cluster.address(ThreeNodes.N1).toString());
        return new NodeAddress(
                target.protocol(),
                target.host(),
                target.port(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new NodeAddress.Relay(entry, Optional.empty())));
    }

    private static CompletableFuture<NodeStatus> askThroughN1(NodeAddress target) {
        return NodeProbe.status(throughN1(target), Waits.TIMEOUT);
    }

    @Test
    void theOtherNodeAnswers() {
        assertThat(askThroughN1(cluster.address(ThreeNodes.N2)).join().id()).isEqualTo(ThreeNodes.N2);
    }

    @Test
    void theOtherNodeListsItsQueuesWithTheirDiagnosis() {
        cluster.patientClient().create(Label.of("jobs")).join();
        NodeAddress other = throughN1(cluster.address(ThreeNodes.N2));

        Awaitility.await()
                .untilAsserted(() -> assertThat(
                                NodeProbe.queues(other, 0, Waits.TIMEOUT).join().queues())
                        .singleElement()
                        .matches(queue -> queue.traffic().diagnosis().isPresent()));
    }

    @Test
    void aMemberThatIsDownIsNamed() {
        NodeAddress down = cluster.address(ThreeNodes.N3);

        assertThatThrownBy(askThroughN1(down)::join).hasMessageContaining("cannot connect to " + down);
    }

    /** A node that waits to be added is such a node. */
    @Test
    void aNodeOfTheClusterIsReachedAtAnAddressThatNoMemberHas() {
        NodeAddress alias =
                new NodeAddress("localhost", cluster.address(ThreeNodes.N2).port());

        assertThat(askThroughN1(alias).join().id()).isEqualTo(ThreeNodes.N2);
    }

    @Test
    void anotherServerGetsNoByteOfTheClient() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            NodeAddress address = new NodeAddress("127.0.0.1", server.getLocalPort());
            CompletableFuture<NodeStatus> asked = askThroughN1(address);
            WireWriter greeting = new WireWriter();
            FrameCodec.encode(
                    greeting,
                    new ClientFrame.Hello(
                            FrameCodec.FIRST_VERSION,
                            false,
                            cluster.status(ThreeNodes.N1).clusterId(),
                            UserSecret.read(UserSecret.file())
                                    .orElseThrow()
                                    .proof(
                                            (InetSocketAddress) server.getLocalSocketAddress(),
                                            System.currentTimeMillis())));

            try (Socket caller = server.accept()) {
                assertThat(caller.getInputStream().readAllBytes()).hasSize(greeting.length());
            }
            assertThatThrownBy(asked::join).hasMessageContaining("no node of cluster test answers at " + address);
        }
    }

    @Test
    void relaysAreLimitedAndCountNoLongerOnceClosed() {
        NodeAddress n2 = cluster.address(ThreeNodes.N2);
        List<StateReader> open = new ArrayList<>();
        try {
            Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> {
                // Without a copy the node refuses to read; that it answers shows the relay.
                StateReader reader = StateReader.connect(throughN1(n2), Waits.TIMEOUT);
                if (reader.read(0)
                        .handle((part, failure) -> String.valueOf(failure))
                        .join()
                        .contains("Rejected")) {
                    open.add(reader);
                }
                return open.size() == MAX_RELAYS;
            });

            assertThatThrownBy(askThroughN1(n2)::join).hasMessageContaining("node n1 relays at most 256 connections");
        } finally {
            open.forEach(StateReader::close);
        }
        Awaitility.await()
                .ignoreExceptions()
                .until(() -> askThroughN1(n2).join().id().equals(ThreeNodes.N2));
    }
}
