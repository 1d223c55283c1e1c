package org.ftqueue.shell.training;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.command.FtqRoot;
import org.ftqueue.shell.command.cert.LocalCertificates;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Terminal;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.NewCluster;
import org.jline.terminal.Size;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.impl.LineDisciplineTerminal;

/**
 * Loads the classes that nodes and commands need, for {@code lib/make-class-archive}. The nodes run in this JVM, which has a time
 * limit, so a killed script leaves no server behind.
 */
final class ArchiveTraining {
    private static final int LIMIT_MINUTES = 5;

    /** Some fail on purpose. */
    private static final String COMMANDS = """
            version; status; use; timing on; cluster status; cluster health -o table; local status; access show;
            queue create jobs; queue push jobs x y z; queue size jobs; queue size jobs -o json; queue list -o table;
            queue list -o csv; queue show jobs; queue top jobs; queue items jobs; queue take jobs; queue ack jobs 1-0-1;
            queue release jobs 1-0-1; queue pop jobs; work jobs --until-empty -- true; queue pop jobs;
            queue pop jobs --wait 1ms; queue purge jobs --yes; queue limits; cluster step-down; queue push jobs x; queue pop jobs;
            cluster verify; backup create backup.ftqb; queue destroy jobs;
            qCreate 7; qPush 2 1; qTop 2; qSize 2; qId 7; qPop 2; qDestroy 2;
            chat create ann; chat send ann hello --as ann; chat read --as ann; chat list
            """;

    /** A tab completes the word. */
    private static final String TYPED = "queue pus\tsingle x\nqueue list\nquit\n";

    private ArchiveTraining() {}

    /** Writes two clusters into the current directory. Exits with 0 if both have served, and otherwise with 1. */
    public static void main(String[] ignored) throws IOException, InterruptedException {
        Runtime jvm = Runtime.getRuntime();
        CompletableFuture.delayedExecutor(LIMIT_MINUTES, TimeUnit.MINUTES).execute(() -> jvm.halt(1));
        int code = 1;
        try {
            train(create("plain", 3), COMMANDS);
            pushInOwnProcess();
            typeAtPrompt();
            LocalCluster secured = create("secured", 1).withTls();
            LocalCertificates.complete(secured);
            train(secured, "queue list");
            code = 0;
        } finally {
            jvm.halt(code);
        }
    }

    private static LocalCluster create(String name, int nodes) throws IOException {
        return new NewCluster(name, nodes).writeTo(LocalDirectory.create(Path.of(name)));
    }

    private static void train(LocalCluster cluster, String commands) throws IOException, InterruptedException {
        String file = cluster.directory().clusterFile().toString();
        for (NodeId id : cluster.ids()) {
            new Thread(() -> runNode(file, id)).start();
        }
        // Without the deadline of 'ftq local': this JVM may get little of a busy machine.
        while (cluster.view().leader().flatMap(NodeStatus::clusterId).isEmpty()) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        cluster.awaitLeader(Map.of());
        ftq("--dir", cluster.directory().root().toString(), "--keep-going", "-e", commands);
    }

    /** A command loads other classes than a node's JVM does: it has other options, and finds the current cluster. */
    private static void pushInOwnProcess() throws IOException, InterruptedException {
        Path script = Files.write(Path.of("single.ftq"), List.of("queue create single"));
        ftq("use", "./plain");
        ftq("-f", script.toString());
        String launcher = System.getProperty("ftq.home") + "/bin/ftq";
        ProcessBuilder push = ChildProcesses.builder(List.of(launcher, "queue", "push", "single", "x"));
        push.environment().put("FTQ_CDS", "off");
        push.inheritIO().start().waitFor();
    }

    /** Types at a terminal in memory, since this process has no other. */
    @SuppressWarnings("deprecation") // JLine has no other way to replace the terminal of the process.
    private static void typeAtPrompt() throws IOException {
        Environment process = Environment.ofProcess();
        Map<String, String> variables = new HashMap<>(process.variables());
        variables.put("TERM", "xterm");
        Environment person = new Environment(
                process.in(),
                process.lines(),
                process.out(),
                process.err(),
                new Terminal(true, true, true),
                variables,
                process.home());
        LineDisciplineTerminal terminal = new LineDisciplineTerminal(
                "training", "xterm", OutputStream.nullOutputStream(), StandardCharsets.UTF_8);
        terminal.setSize(new Size(80, 24));
        terminal.processInputBytes(TYPED.getBytes(StandardCharsets.UTF_8));
        TerminalBuilder.setTerminalOverride(terminal);
        FtqRoot.run(person, List.of());
    }

    private static void runNode(String file, NodeId id) {
        try {
            ftq("node", "start", "--config", file, "--id", id.value(), "--bootstrap");
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static void ftq(String... words) {
        FtqRoot.run(Environment.ofProcess(), List.of(words));
    }
}
