package org.ftqueue.shell.command.cluster;

import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq cluster}: the nodes and how they are. */
@Command(
        name = "cluster",
        description = "Show and manage a cluster's health, membership and leader.",
        footer = {
            "",
            "To monitor a cluster, use 'ftq status' for a summary, 'cluster status' for each node,",
            "'cluster health' for scripts and alerts, 'ftq top' for a live view, and 'ftq doctor' to diagnose",
            "problems."
        })
@Subcommands({
    ClusterCommands.Status.class,
    ClusterHealth.class,
    ClusterVerify.class,
    ClusterMembers.class,
    MemberCommands.Add.class,
    MemberCommands.Remove.class,
    MemberCommands.Replace.class,
    LeaderCommands.Transfer.class,
    LeaderCommands.StepDown.class,
    LeaderCommands.Drain.class,
    ClusterUpgrade.class
})
public final class ClusterCommands extends CommandGroup {
    @Command(
            name = "status",
            description = {
                "Show the status of every node, including unreachable nodes. Exit code 4 if none answers.",
                "Plain output has four columns, separated by tabs: id, role, state, term.",
                "'last index' and 'last term' name the last entry in a node's log, committed or not. They differ from",
                "the leader's while that log is behind or has diverged.",
                "A narrow terminal shows fewer columns; -o json and -o csv have all of them."
            },
            footer = {"", "Examples:", "  ftq cluster status", "  ftq cluster status -o json --connect 127.0.0.1:7201"})
    static final class Status extends ReadingCommand {
        @Override
        protected ExitCode run(Invocation shell) {
            shell.clusterFor("'cluster status'");
            ClusterView view = shell.view();
            shell.print(NodeTable.ask(view));
            StatusRemarks.cutOff(Health.of(view), shell.output());
            StatusRemarks.transport(view, shell);
            return view.answering().isEmpty() ? ExitCode.UNAVAILABLE : ExitCode.APPLIED;
        }
    }
}
