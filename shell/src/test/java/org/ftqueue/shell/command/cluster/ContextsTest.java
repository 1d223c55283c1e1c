package org.ftqueue.shell.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FakeNode;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.shell.environment.Terminal;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Remembered contexts of clusters that answer: their names, their members, and who reaches them. */
class ContextsTest {
    private final Path directory;
    private final TestEnvironment world;
    private final List<FakeNode> open = new ArrayList<>();

    ContextsTest(@TempDir Path directory) {
        this.directory = directory;
        this.world = new TestEnvironment(directory);
    }

    @AfterEach
    void closeNodes() {
        open.forEach(FakeNode::close);
    }

    @Test
    void aLookAtProductionChangesNothingForOthers() throws IOException {
        FakeNode prod = node("prod", 1);
        FakeNode staging = node("staging", 1);
        done("use", prod.address().toString());
        done("use", staging.address().toString());

        done("--context", "prod", "qPush", "1", "5");
        done("-e", "use prod; qPush 1 5");
        done("qPush", "1", "5");

        assertThat(prod.received()).hasSize(2);
        assertThat(staging.received()).hasSize(1);
        assertThatThrownBy(() -> ClientOptions.fromEnvironment(Map.of("XDG_STATE_HOME", directory.toString())))
                .hasMessageContaining("the current context of ftq is staging")
                .hasMessageContaining("set FTQ_CONTEXT");
        assertThat(addressesOf("prod")).containsExactly(prod.address().toString());
    }

    @Test
    void aContextWorksWhileAnyMemberAnswersAndKeepsItsName() throws IOException {
        FakeNode first = node("prod", 1);
        FakeNode second = node("prod", 2);
        report(first, second);
        done("use", first.address().toString());
        done("use", second.address().toString());
        close(first);
        done("qPush", "1", "5");
        assertThat(second.received()).hasSize(1);

        // An ordinary command learns of the replacement.
        FakeNode heir = node("prod", 1);
        report(heir, second);
        done("qPush", "1", "5");
        assertThat(addressesOf("prod"))
                .containsExactlyInAnyOrder(
                        heir.address().toString(), second.address().toString());
        close(second);
        done("qPush", "1", "5");
        assertThat(heir.received()).isNotEmpty();

        close(heir);
        done("use", "prod");
        done("use");
        assertThat(world.out().lines().filter(line -> line.contains("\t")))
                .singleElement()
                .asString()
                .startsWith("prod\tyes\tunreachable\t");
    }

    /** Through a tunnel, the address that production reports is that of a local cluster. */
    @Test
    void membersThatLeadElsewhereAreNotUsed() throws IOException {
        FakeNode tunnel = node("prod", 1);
        FakeNode local = node("mine", 1);
        tunnel.report(local.address());
        done("use", tunnel.address().toString());
        assertThat(addressesOf("prod")).containsExactly(tunnel.address().toString());

        done("use", local.address().toString());
        assertThat(world.err()).endsWith("commands now go to mine (" + local.address() + ")\n");
    }

    @Test
    void anotherClusterAtALearnedAddressGetsNothing() throws IOException {
        FakeNode first = node("prod", 1);
        FakeNode second = node("prod", 2);
        report(first, second);
        done("use", first.address().toString());
        close(first);
        second.belongTo("prod", Optional.of(new UUID(9, 9)));

        assertThat(world.run("--deadline", "500ms", "qPush", "1", "5")).isEqualTo(4);
        assertThat(second.received()).isEmpty();
        done("use", second.address().toString());
        assertThat(world.err()).endsWith("commands now go to prod-2 (" + second.address() + ")\n");
    }

    @Test
    void aStoppedLocalClusterIsNeverFollowedByARemoteOne() throws IOException {
        FakeNode prod = node("prod", 1);
        Path local = Files.createDirectory(directory.resolve("mine")).toRealPath();
        Files.writeString(local.resolve("cluster.yaml"), "cluster: mine\nnodes: [{id: n1, raft: 1, binary: 2}]\n");
        done("use", prod.address().toString());
        done("use", local.toString());

        done("local", "stop");

        assertThat(world.build().state().current()).contains("mine");
        assertThat(world.run("--context", "prod", "local", "stop")).isEqualTo(2);
    }

    @Test
    void theQuestionBeforeARemovalNamesTheCluster() throws IOException {
        FakeNode prod = node("prod", 1);
        done("use", prod.address().toString());
        world.terminal(new Terminal(true, true, true)).input("n\n");

        assertThat(world.run("queue", "skip-lost", "jobs")).isEqualTo(1);

        assertThat(world.err()).contains("In the cluster prod (" + prod.address() + "), this will ");
        assertThat(prod.received()).isEmpty();
    }

    @Test
    void aContextFileIsNotChangedByWhatACommandLearns() throws IOException {
        FakeNode prod = node("prod", 1);
        Path file = directory.resolve("prod.context");
        ContextFile.of(List.of(prod.address())).write(file);
        String before = Files.readString(file);
        world.variable("FTQ_CONTEXT", file.toString()).variable("FTQ_CERTIFICATE", "of-another-cluster.pem");

        done("qPush", "1", "5");

        assertThat(prod.received()).hasSize(1);
        assertThat(Files.readString(file)).isEqualTo(before);
    }

    private void done(String... words) {
        assertThat(world.run(words)).as(world.err()).isZero();
    }

    private List<String> addressesOf(String context) {
        return ClientOptions.fromEnvironment(Map.of("XDG_STATE_HOME", directory.toString(), "FTQ_CONTEXT", context))
                .nodes()
                .stream()
                .map(NodeAddress::toString)
                .toList();
    }

    private FakeNode node(String cluster, int number) throws IOException {
        FakeNode node = new FakeNode(
                Optional.empty(),
                (count, request) ->
                        Optional.of(new Outcome.Applied(new Position(10L + count, 0), QueueReplies.number(1))));
        open.add(node);
        node.belongTo(cluster, Optional.of(new UUID(1, cluster.hashCode())));
        node.beNode(new NodeId("n" + number));
        node.report(node.address());
        return node;
    }

    private static void report(FakeNode first, FakeNode second) {
        first.report(first.address(), second.address());
        second.report(first.address(), second.address());
    }

    private void close(FakeNode node) {
        open.remove(node);
        node.close();
    }
}
