package org.ftqueue.shell.command;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Invocation.InputUse;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.repl.LineRunner;

/** The demo's story: commands as a person would type them, with their answers and what they show. */
final class DemoTour {
    private static final String LABEL = "jobs";

    private final Invocation shell;
    private final LocalCluster cluster;
    private final LineRunner lines;

    DemoTour(Invocation shell, LocalCluster cluster) {
        this.shell = shell;
        this.cluster = cluster;
        this.lines = FtqRoot.lines(shell, InputUse.SCRIPT);
    }

    ExitCode run() throws IOException, InterruptedException {
        step("Three nodes on this machine, each a process of its own:");
        runs("local", "start");

        step("A queue with three items; one is taken out again:");
        runs("queue", "create", LABEL);
        runs("queue", "push", LABEL, "first", "second", "third");
        runs("queue", "pop", LABEL);

        NodeStatus leader = cluster.view()
                .leader()
                .orElseThrow(() -> new Failure(ExitCode.UNAVAILABLE, "the cluster has lost its leader by itself"));
        step(leader.id() + " leads. Kill it with kill -9, in the middle of everything:");
        runs("local", "kill", leader.id().value());
        long killedNanos = System.nanoTime();
        runs("queue", "size", LABEL);
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNanos);
        tell("That was answered " + millis + " ms after the kill. " + whoLeads(leader.id()));

        step("Nothing is lost, and the order is the same:");
        runs("queue", "pop", LABEL, "--count", "10");

        step(leader.id() + " comes back and catches up:");
        runs("local", "restart", leader.id().value());

        partition(leader.id().value());
        tell("");
        return ExitCode.APPLIED;
    }

    private void partition(String node) {
        step("Cut " + node + " off from the other two. They are a majority and go on:");
        runs("local", "isolate", node);
        runs("queue", "push", LABEL, "fourth");

        step(node + " alone is no majority. Clients still reach it, and it acknowledges nothing:");
        isNotAcknowledged("queue", "push", LABEL, "fifth", "--only", node, "--deadline", "1s");

        step("Heal the links; all nodes have the same state:");
        runs("local", "heal");
        runs("cluster", "verify");

        step("Let a program do the work. An item is removed when its program succeeds, and redelivered if not:");
        runs("work", LABEL, "--until-empty", "--", "tr", "a-z", "A-Z");
    }

    private String whoLeads(NodeId killed) {
        return cluster.view()
                .leader()
                .map(now -> now.id() + " leads now, in term " + now.term() + "; " + killed + " is dead.")
                .orElse("The survivors are electing again.");
    }

    private void step(String text) {
        tell("");
        tell("# " + text);
    }

    private void runs(String... words) {
        endsWith(Set.of(ExitCode.APPLIED), words);
    }

    /** It may have passed the item on to its leader, just before it noticed that it hears nobody. */
    private void isNotAcknowledged(String... words) {
        endsWith(Set.of(ExitCode.UNAVAILABLE, ExitCode.UNKNOWN), words);
    }

    private void endsWith(Set<ExitCode> expected, String... words) {
        List<String> command = List.of(words);
        tell("$ ftq " + String.join(" ", command));
        int code = lines.run(command);
        if (expected.stream().noneMatch(each -> each.code() == code)) {
            throw new Failure(
                    code == 0 ? ExitCode.REJECTED : ExitCode.ofNode(code),
                    "the demo stops here, because that command exited with code " + code);
        }
    }

    private void tell(String line) {
        shell.output().tell(line);
    }
}
