package org.ftqueue.shell.command.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.report.NodeDisk;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Unheard;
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
            "A node is missing if it does not answer, or if the leader has not heard it for 3 s (or two election",
            "timeouts, if that is longer). Just after a fault, the command waits that long for its verdict.",
            "A slow disk is named, and does not change the exit code.",
            "The quorum is tested with a linearizable read, not taken from the status that nodes report."
        },
        footer = {"", "Examples:", "  ftq cluster health", "  ftq cluster health --deadline 2s || echo unhealthy"})
final class ClusterHealth extends ReadingCommand {

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        shell.raftCluster("'cluster health'");
        long startNanos = System.nanoTime();
        boolean quorum = strictReadWorks(shell);
        ClusterView view = quorum ? SettledView.await(shell, startNanos) : shell.view();
        Unheard unheard = Unheard.of(view);
        List<String> silent = view.notAnswering();
        List<String> stalled = view.answering().stream()
                .filter(status -> status.state().equals(NodeStatus.STALLED))
                .map(status -> status.id().value())
                .toList();
        boolean complete = view.leader().isPresent() && silent.isEmpty() && unheard.isEmpty() && stalled.isEmpty();
        String cutOff = unheard.describe().map(text -> "; " + text).orElse("");
        String hanging = stalled.isEmpty() ? "" : "; the disk hangs on: " + String.join(", ", stalled);
        Map<String, NodeDisk> slow = slowDisks(view);
        String health = !quorum ? "no quorum" : complete ? "healthy" : "degraded";
        String stuck = quorum
                ? ""
                : stuckElection(view).map(line -> "; " + line).orElse("");
        shell.print(Result.one(
                Field.everywhere(
                        "summary", health + ": " + details(view, silent) + cutOff + hanging + clause(slow) + stuck),
                Field.onlyData("health", health),
                Field.onlyData("nodes", view.members().size()),
                Field.onlyData("answering", view.answering().size()),
                Field.onlyData("leader", view.leader().map(leader -> leader.id())),
                Field.onlyData("silent", new Cell.Names(silent)),
                Field.onlyData("stalled", new Cell.Names(stalled)),
                Field.onlyData("slow", new Cell.Names(List.copyOf(slow.keySet()))),
                Field.onlyData("unheard", new Cell.Names(unheard.names()))));
        return !quorum ? ExitCode.UNAVAILABLE : complete ? ExitCode.APPLIED : ExitCode.REJECTED;
    }

    private static String details(ClusterView view, List<String> silent) {
        String leader = view.leader()
                .map(status -> ", " + status.id() + " leads in term " + status.term())
                .orElse(", none of them leads");
        String missing = silent.stream().collect(Collectors.joining(", ", "; not answering: ", ""));
        return view.countOfAnswering() + leader + (silent.isEmpty() ? "" : missing);
    }

    private static String clause(Map<String, NodeDisk> slow) {
        return slow.isEmpty()
                ? ""
                : slow.entrySet().stream()
                        .map(node -> node.getKey() + " (fsync " + node.getValue().fsyncMillis() + " ms)")
                        .collect(Collectors.joining(", ", "; the disk is slow on: ", ""));
    }

    private static Map<String, NodeDisk> slowDisks(ClusterView view) {
        Map<String, NodeDisk> disks = view.ask(node -> NodeProbe.disk(node, Invocation.NODE_PATIENCE));
        disks.values().removeIf(disk -> !disk.slow());
        return disks;
    }

    private static Optional<String> stuckElection(ClusterView view) {
        boolean changing = view.ask(node -> NodeProbe.membership(node, Invocation.NODE_PATIENCE)).values().stream()
                .anyMatch(members -> members.changing());
        boolean secured = view.members().stream().anyMatch(member -> member.address().tls().isPresent());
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
