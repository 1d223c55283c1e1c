package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.OnProcesses;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Somebody in front of a {@link SharedCluster}, which is whole before each test, with a home directory that is new for each. */
final class Desk implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback {
    static final String XTERM = "xterm-256color";

    private final Deque<TerminalSession> opened = new ArrayDeque<>();
    private final SharedCluster usual;
    private SharedCluster nodes;
    private TestCluster cluster;
    private Path home;

    Desk() {
        this(SharedCluster.ONE_NODE);
    }

    Desk(SharedCluster usual) {
        this.usual = usual;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        nodes = usual;
        nodes.destroyQueues();
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        home = Files.createTempDirectory("ftq-home-");
        SharedCluster wanted = context.getRequiredTestMethod().isAnnotationPresent(OnProcesses.class)
                ? SharedCluster.PROCESSES
                : usual;
        if (wanted != nodes) {
            nodes = wanted;
            nodes.destroyQueues();
        }
        cluster = nodes.take();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        while (!opened.isEmpty()) {
            try (TerminalSession session = opened.pop()) {
                if (context.getExecutionException().isPresent()) {
                    System.out.println(
                            "the screen at the end of " + context.getDisplayName() + ":\n" + session.screen());
                }
            }
        }
        FileTree.delete(home);
        if (context.getExecutionException().isPresent()) {
            nodes.discard();
        }
    }

    TestCluster cluster() {
        return cluster;
    }

    Path home() {
        return home;
    }

    /** The cluster is the one that {@code FTQ_CONNECT} names. */
    UserEnvironment environment() {
        return UserEnvironment.at(home).with("FTQ_CONNECT", NodeAddress.join(cluster.addresses()));
    }

    /** For what a test needs and does not prove, and for commands whose process does not matter. */
    InProcessFtq inProcess() {
        return new InProcessFtq(environment());
    }

    FtqCommand ftq() {
        return FtqCommand.in(environment());
    }

    /** The shell, on a usual terminal, closed after the test. */
    TerminalSession shell() {
        return terminal(80, 24, XTERM, environment());
    }

    TerminalSession terminal(int columns, int rows, String type, UserEnvironment environment, String... arguments) {
        TerminalSession session = TerminalSession.open(columns, rows, type, environment, ftq().program(), arguments);
        opened.push(session);
        return session;
    }

    /** Waits for the prompt of this cluster, whichever node leads: a busy machine can cause an election at any moment. */
    void awaitPrompt(TerminalSession shell) {
        awaitPrompt(shell, "it");
    }

    /** The same for the cluster with this name. */
    void awaitPrompt(TerminalSession shell, String name) {
        // A dumb terminal keeps a prompt that was printed during an election.
        shell.await(
                "the prompt of " + name,
                screen -> screen.beforeCursor()
                        .matches(".*ftq:" + name + " (n\\d\\* t\\d+( \\(degraded\\))?|\\(no leader\\))> "));
    }

    /** Waits until the prompt names the leader and term of this moment, and is followed by the typed text. */
    void awaitCurrentPrompt(TerminalSession shell, String typed) {
        Awaitility.await().pollDelay(Duration.ZERO).untilAsserted(() -> {
            NodeId leader = cluster.awaitLeader();
            assertThat(shell.screen().beforeCursor().replace(" (degraded)", ""))
                    .endsWith("ftq:it " + leader + "* t" + status(leader).term() + "> " + typed);
        });
    }

    NodeStatus status(NodeId node) {
        return cluster.status(node).orElseThrow(() -> new AssertionError(node + " does not answer"));
    }

    long sessions() {
        return status(cluster.awaitLeader()).sessions();
    }

    /** Waits until a command that changes something has begun: it opens a session. */
    void awaitMoreSessionsThan(long before) {
        Awaitility.await().until(() -> sessions() > before);
    }
}
