package org.ftqueue.shell.command.cluster;

import java.util.Optional;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.health.Problem;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.targets.LabView;
import org.ftqueue.shell.targets.RaftView;
import org.ftqueue.shell.targets.TargetView;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description = {
            "Show a summary of the cluster: its leader, nodes and queues. Exit code 4 if there is no leader.",
            "This is the status that the nodes report; 'ftq cluster health' tests whether they have a quorum.",
            "A node that is cut off from the leader is named on standard error, or as 'unheard' in JSON.",
            "If queues are stuck, a last line below the table counts them, also on standard error.",
            "Plain output has seven columns, separated by tabs: cluster, leader, term, answering, nodes, queues,",
            "items. For a sequencer group they are group, standing, turn, answering, members, queues, items;",
            "exit code 4 unless all of its members take part."
        },
        footer = {"", "Examples:", "  ftq status", "  ftq watch 1 status"})
public final class StatusCommand extends ReadingCommand {

    @Override
    protected ExitCode run(Invocation shell) {
        ClusterChoice cluster = shell.cluster();
        TargetView answers = TargetView.of(shell);
        if (answers instanceof LabView lab) {
            lab.printSummary(shell);
            return lab.isRunning() ? ExitCode.APPLIED : ExitCode.UNAVAILABLE;
        }
        ClusterView view = ((RaftView) answers).nodes();
        Health health = Health.of(view);
        Optional<String> transport =
                shell.output().format().isData() ? StatusRemarks.askTransport(view, shell) : Optional.empty();
        shell.print(result(health, view.name().or(() -> cluster.config().map(config -> config.name())), transport));
        StatusRemarks.cutOff(health, shell.output());
        StatusRemarks.transport(view, shell);
        StuckQueueCount.remark(view, shell);
        return view.leader().isPresent() ? ExitCode.APPLIED : ExitCode.UNAVAILABLE;
    }

    static Result result(Health health, Optional<String> cluster, Optional<String> transport) {
        ClusterView view = health.view();
        Optional<NodeStatus> best = view.leaderOrFurthest();
        return Result.one(
                Field.everywhere("cluster", cluster),
                Field.everywhere("leader", view.leader().map(NodeStatus::id)),
                Field.everywhere("term", best.map(NodeStatus::term)),
                Field.everywhere("answering", view.answering().size()),
                Field.everywhere("nodes", view.members().size()),
                Field.everywhere("queues", best.map(NodeStatus::queues)),
                Field.everywhere("items", best.map(NodeStatus::items)),
                Field.notPlain("silent", new Cell.Names(health.names(Problem.SILENT))),
                Field.onlyData("transport", transport),
                Field.onlyData("unheard", new Cell.Names(health.cutOff())));
    }
}
