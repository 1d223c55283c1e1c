package org.ftqueue.shell.command.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.report.NodeDisk;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.health.NodeHealth;
import org.ftqueue.shell.health.Problem;
import org.ftqueue.shell.health.StuckElection;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;

@Command(
        name = "health",
        description = {
            "Print the health of the cluster in one line.",
            "Exit code 0: healthy; 1: degraded (available, but a node is missing or stalled); 4: no quorum.",
            "A node is missing if it does not answer, or if it and the leader have lost contact for 3 s (or two",
            "election timeouts, if longer). Just after a fault, the command waits that long for its verdict.",
            "A slow disk is named, and does not change the exit code.",
            "The quorum is tested with a linearizable read, not taken from the status that nodes report."
        },
        footer = {"", "Examples:", "  ftq cluster health", "  ftq cluster health --deadline 2s || echo unhealthy"})
final class ClusterHealth extends ReadingCommand {
    private static final Duration BETWEEN_VIEWS = Duration.ofMillis(100);

    /** Added to the silence limit, so that the last view shows a silence beyond the limit. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        shell.clusterFor("'cluster health'");
        long startNanos = System.nanoTime();
        boolean quorum = strictReadWorks(shell);
        Health health = quorum ? settled(shell, startNanos) : Health.of(shell.view());
        ClusterView view = health.view();
        shell.print(result(health, quorum, slowDisks(view), quorum ? Optional.empty() : stuckElection(view)));
        return !quorum ? ExitCode.UNAVAILABLE : health.isHealthy() ? ExitCode.APPLIED : ExitCode.REJECTED;
    }

    /** @param stuck why no leader is elected, if a change of members is the cause */
    static Result result(Health health, boolean quorum, Map<String, NodeDisk> slow, Optional<String> stuck) {
        ClusterView view = health.view();
        String verdict = !quorum ? "no quorum" : health.isHealthy() ? "healthy" : "degraded";
        String leader = view.leader()
                .map(status -> status.id() + " leads in term " + status.term())
                .orElse("none of them leads");
        List<String> stalled = health.names(Problem.STALLED);
        List<String> fsyncs = slow.entrySet().stream()
                .map(node -> node.getKey() + " (fsync " + node.getValue().fsyncMillis() + " ms)")
                .toList();
        String summary = Stream.of(
                        Optional.of(verdict + ": " + view.countOfAnswering() + ", " + leader),
                        clause("not answering: ", view.notAnswering()),
                        health.describeCutOff(),
                        clause("the disk hangs on: ", stalled),
                        clause("the disk is slow on: ", fsyncs),
                        stuck)
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
        return Result.one(
                Field.everywhere("summary", summary),
                Field.onlyData("health", verdict),
                Field.onlyData("nodes", view.members().size()),
                Field.onlyData("answering", view.answering().size()),
                Field.onlyData("leader", view.leader().map(NodeStatus::id)),
                Field.onlyData("silent", new Cell.Names(view.notAnswering())),
                Field.onlyData("stalled", new Cell.Names(stalled)),
                Field.onlyData("slow", new Cell.Names(List.copyOf(slow.keySet()))),
                Field.onlyData("unheard", new Cell.Names(health.cutOff())));
    }

    private static Optional<String> clause(String title, List<String> nodes) {
        return nodes.isEmpty() ? Optional.empty() : Optional.of(title + String.join(", ", nodes));
    }

    /**
     * Asks the nodes until their answers allow a verdict; in a healthy cluster, the first answers usually do. Blocks for at most a
     * second more than the silence limit, and starts no view after the command's deadline.
     */
    private static Health settled(Invocation shell, long startNanos) throws InterruptedException {
        long waitingSinceNanos = System.nanoTime();
        while (true) {
            // Before the view, or a member that was last heard just before the start could count as heard since.
            Duration sinceStart = Duration.ofNanos(System.nanoTime() - startNanos);
            Health health = Health.of(shell.view());
            Duration longest = NodeHealth.silenceLimit(health.view()).plus(MARGIN);
            if (health.isSettled(sinceStart)
                    || System.nanoTime() - waitingSinceNanos > longest.toNanos()
                    || sinceStart.compareTo(shell.deadline()) > 0) {
                return health;
            }
            TimeUnit.NANOSECONDS.sleep(BETWEEN_VIEWS.toNanos());
        }
    }

    private static Map<String, NodeDisk> slowDisks(ClusterView view) {
        Map<String, NodeDisk> disks = view.ask(node -> NodeProbe.disk(node, Invocation.NODE_PATIENCE));
        disks.values().removeIf(disk -> !disk.slow());
        return disks;
    }

    private static Optional<String> stuckElection(ClusterView view) {
        boolean changing = view.ask(node -> NodeProbe.membership(node, Invocation.NODE_PATIENCE)).values().stream()
                .anyMatch(members -> members.changing());
        boolean secured = view.members().stream()
                .anyMatch(member -> member.address().tls().isPresent());
        return StuckElection.explain(view, changing, secured);
    }

    private static boolean strictReadWorks(Invocation shell) {
        try {
            new Operations(shell).readNow(new QueueCommand.Query.Limits());
            return true;
        } catch (Failure failure) {
            if (failure.code() == ExitCode.UNAVAILABLE) {
                return false;
            }
            throw failure;
        }
    }
}
