package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.util.List;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.targets.Target;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ftq local}: a cluster of real processes on this machine, and what can happen to them. */
@Command(
        name = "local",
        description = "Run a cluster on this machine, as processes that you can kill and pause.",
        footer = {
            "",
            "All these commands accept --dir. By default, 'start' uses the cluster in your state directory, and",
            "the other commands use the current cluster, which 'ftq use' shows."
        })
@Subcommands({
    LocalStart.class,
    LocalTree.Status.class,
    LocalTree.Kill.class,
    LocalTree.Pause.class,
    LocalTree.Resume.class,
    LocalTree.Restart.class,
    LocalLinkCommands.Between.class,
    LocalLinkCommands.Isolate.class,
    LocalLinkCommands.Heal.class,
    LocalTree.Stop.class,
    LocalMembers.Add.class,
    LocalMembers.Remove.class,
    LocalTree.Logs.class
})
public final class LocalCommands extends LocalTree {
    /** {@code NODE}: a node of the local cluster. */
    static final class NodeArgument implements MemberArgument {
        @Parameters(paramLabel = "NODE", description = NodeName.HELP)
        private NodeName node;

        @Override
        public String word() {
            return node.toString();
        }
    }

    @Override
    protected Target<?> target(Invocation shell) throws IOException {
        return new ClusterTarget(shell.localCluster());
    }

    @Override
    protected MemberArgument memberArgument() {
        return new NodeArgument();
    }

    @Override
    protected List<Help> help() {
        return List.of(
                Help.of(
                                "status",
                                "Show the nodes and their processes: running, paused or dead.",
                                "Plain output has five columns, separated by tabs: id, role, state, term, process.",
                                "A narrow terminal shows fewer columns; -o json and -o csv have all of them.")
                        .examples("ftq local status", "ftq local status -o json"),
                Help.of("kill", "Kill a node's process, as a crash would (SIGKILL).")
                        .examples("ftq local kill 2", "ftq local kill leader", "ftq local kill follower"),
                Help.of("pause", "Pause a node's process (SIGSTOP). It keeps its memory and connections.")
                        .examples("ftq local pause leader", "ftq local pause 2"),
                Help.of("resume", "Resume a paused node (SIGCONT).")
                        .examples("ftq local resume 2", "ftq -e 'local pause leader; sleep 2; local resume last'"),
                Help.of("restart", "Restart a node, whether it is running or dead. Returns when it has caught up.")
                        .examples("ftq local restart 2"),
                Help.of("stop", "Stop all nodes, and print those that were running. Their data is kept.")
                        .examples("ftq local stop", "ftq local stop --dir /var/lib/ftq"),
                Help.of("logs", "Show the end of a node's log.")
                        .examples("ftq local logs 2", "ftq local logs leader -n 200"));
    }
}
