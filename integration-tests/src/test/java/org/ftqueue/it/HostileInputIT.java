package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.NeedsRoot;
import org.ftqueue.Tier;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.protocol.ChatMessage;
import org.ftqueue.it.protocol.ChatReceiver;
import org.ftqueue.it.protocol.ChatServers;
import org.ftqueue.it.protocol.ChatUser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Malformed input costs whoever sends it an error, and nobody else anything. */
@NeedsRoot
@Timeout(Waits.TEST_SECONDS)
@Tag("release")
class HostileInputIT {
    private static final int INPUTS = Tier.sized(200, 5_000);
    private static final int INPUTS_BETWEEN_MESSAGES = 200;
    private static final double MEMORY_BYTES_FOR_GOOD = 16 << 20;
    private static final Watcher.Answer OK = new Watcher.Answer(200, "ok\n");

    /** On loopback, the check of its user delays each of thousands of connections by a reading of all sockets. Hosts have no such check. */
    @RegisterExtension
    static final Scenario SCENARIO = Tier.sized(false, true)
            ? Scenario.on(ClusterSpec.ofThree().withElectionTimeout(1_000).with(ClusterSpec.Own.HOST))
            : Scenario.on(SharedCluster.PROCESSES);

    private static int tests;

    private TestCluster cluster;
    private Watcher watcher;
    private NodeId node;

    /** Which one is on its way, told if the test fails. */
    private int input;

    @BeforeEach
    void chooseANode() {
        cluster = SCENARIO.cluster();
        watcher = Watcher.of(cluster);
        node = cluster.followers().get(0);
    }

    @Test
    @Tag("hunt")
    void framesThatAreNone() {
        withstand(new HostileFrames(cluster.address(node)), ChatServers.BINARY);
    }

    @Test
    void linesThatAreNone() throws IOException {
        withstand(new HostileLines(NodeAddress.parse(cluster.lineAddress(node))), ChatServers.LINE);
    }

    @Test
    @Tag("hunt")
    void callsThatAreNone() {
        withstand(new HostileCalls(NodeAddress.parse(cluster.grpcAddress(node))), ChatServers.GRPC);
    }

    @Test
    @Tag("hunt")
    void streamsThatAreNone() {
        withstand(new HostileStreams(NodeAddress.parse(cluster.grpcAddress(node))), ChatServers.GRPC);
    }

    /** Nobody chats through this server; whether it still serves others is asked at every message. */
    @Test
    void requestsThatAreNone() {
        withstand(new HostileRequests(NodeAddress.parse(cluster.httpAddress(node))), ChatServers.BINARY);
    }

    @Test
    void framesThatDoNotEnd() throws IOException {
        withstand(StalledPeers.inFrames(cluster.address(node)));
    }

    @Test
    @Tag("hunt")
    void linesThatDoNotEnd() throws IOException {
        withstand(StalledPeers.inLines(NodeAddress.parse(cluster.lineAddress(node))));
    }

    @Test
    @Tag("hunt")
    void callsThatDoNotEnd() throws IOException {
        withstand(StalledPeers.inCalls(NodeAddress.parse(cluster.grpcAddress(node))));
    }

    /** When there is no memory for more, the one that stopped first is told so, and a slow client goes on. */
    private void withstand(StalledPeers peers) throws IOException {
        try (peers;
                SlowClient slow = new SlowClient(cluster.address(node))) {
            StringBuilder told = new StringBuilder();
            Awaitility.await("the first peer to be cut off")
                    .pollInSameThread()
                    .pollInterval(5, TimeUnit.MILLISECONDS)
                    .until(() -> {
                        peers.addUnlessEnough();
                        slow.sendPart();
                        return told.append(peers.toldToFirst()).indexOf("incomplete messages exceed") >= 0;
                    });
            assertThat(slow.finish().outcome())
                    .isInstanceOfSatisfying(
                            Outcome.Rejected.class,
                            refusal -> assertThat(refusal.reason()).isEqualTo(Reason.SESSION_EXPIRED));
            assertThat(watcher.ask(node, "/livez")).isEqualTo(OK);
        }
        cluster.assertNoneDied();
    }

    private void withstand(HostilePeer peer, ChatServers server) {
        long seed = SCENARIO.seed();
        String attack = peer.getClass().getSimpleName() + ", seed " + seed;
        try (peer) {
            withstand(peer, server, new Random(seed));
        } catch (Exception | AssertionError e) {
            // Also when the time of the test is over, as whatever waits is interrupted then.
            throw new AssertionError(attack + ", input " + input, e);
        }
        cluster.assertNoneDied();
        System.out.println(attack + ": " + input + " malformed inputs, " + INPUTS + " of them by chance");
    }

    /** Somebody chats through the same server of the same node, all the time. */
    private void withstand(HostilePeer peer, ChatServers server, Random random) throws IOException {
        String name = "calm" + ++tests;
        try (ChatUser sender = server.of(cluster).enter(node)) {
            sender.create(name, Optional.empty()).value();
            try (ChatReceiver receiver = server.of(cluster).receive(node, name, Optional.empty());
                    ChatUser other = server.of(cluster).enter(node)) {
                String from = "other" + tests;
                other.create(from, Optional.empty()).value();
                other.logIn(from, Optional.empty()).value();
                double connections = connections();
                double memoryBytes = memoryBytesInUse();
                long id = 0;
                List<HostilePeer.Input> inputs = new ArrayList<>(peer.listed());
                for (int i = 0; i < INPUTS; i++) {
                    inputs.add(() -> peer.send(random));
                }
                for (input = 0; input < inputs.size(); input++) {
                    inputs.get(input).send();
                    if (input % INPUTS_BETWEEN_MESSAGES == 0) {
                        assertThat(other.send(name, "still here").value()).isEqualTo(++id);
                        assertThat(receiver.awaitMessage()).isEqualTo(new ChatMessage(id, from, false, "still here"));
                        assertThat(watcher.ask(node, "/livez")).isEqualTo(OK);
                    }
                }
                peer.close();
                assertThat(watcher.ask(node, "/livez")).isEqualTo(OK);
                watcher.awaitReady(node, 200);
                Awaitility.await("connections are closed").until(() -> connections() <= connections);
                // A connection that was closed early is remembered until its time to say hello is over.
                Awaitility.await("memory is free again")
                        .until(() -> memoryBytesInUse() - memoryBytes < MEMORY_BYTES_FOR_GOOD);
            }
        }
    }

    private double connections() {
        return sum("ftqueue_connections{");
    }

    /** After a collection, as what is in use before one says nothing. */
    private double memoryBytesInUse() {
        long pid = cluster.pid(node);
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        try {
            Process collecting = new ProcessBuilder(jcmd.toString(), Long.toString(pid), "GC.run")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            assertThat(collecting.waitFor(Waits.SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(collecting.exitValue()).isZero();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("no collection", e);
        }
        return sum("jvm_memory_used_bytes{area=\"heap\"") + sum("jvm_buffer_memory_used_bytes{id=\"direct\"");
    }

    private double sum(String sample) {
        Map<String, Double> samples = new TreeMap<>(watcher.metrics(node).samples());
        samples.keySet().removeIf(name -> !name.startsWith(sample));
        assertThat(samples).isNotEmpty();
        return samples.values().stream().mapToDouble(Double::doubleValue).sum();
    }
}
