package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.LinkFault;
import org.ftqueue.shell.command.cluster.ClusterSwitch;
import org.ftqueue.shell.command.cluster.NodeTable;
import org.ftqueue.shell.command.cluster.StatusRemarks;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalLinks;
import org.ftqueue.shell.local.LocalProcess.Signal;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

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
    LocalCommands.Status.class,
    LocalCommands.Kill.class,
    LocalCommands.Pause.class,
    LocalCommands.Resume.class,
    LocalCommands.Restart.class,
    LocalLinkCommands.Between.class,
    LocalLinkCommands.Isolate.class,
    LocalLinkCommands.Heal.class,
    LocalCommands.Stop.class,
    LocalMembers.Add.class,
    LocalMembers.Remove.class,
    LocalCommands.Logs.class
})
public final class LocalCommands extends CommandGroup implements Trait.OnThisMachine {
    @Command(
            name = "status",
            description = {
                "Show the nodes and their processes: running, paused or dead.",
                "Plain output has five columns, separated by tabs: id, role, state, term, process.",
                "A narrow terminal shows fewer columns; -o json and -o csv have all of them."
            },
            footer = {"", "Examples:", "  ftq local status", "  ftq local status -o json"})
    static final class Status extends ReadingCommand {
        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            LocalCluster cluster = shell.localCluster();
            ClusterView view = cluster.view();
            shell.print(NodeTable.of(cluster, view));
            StatusRemarks.transport(view, shell);
            StatusRemarks.cutOff(Health.of(view), shell.output());
            StandingFaults.remark(cluster, shell);
            return ExitCode.APPLIED;
        }
    }

    /** A signal to one node. */
    abstract static class NodeSignal extends SignalCommand {
        @Mixin
        private LocalArguments.NodeArgument node;

        NodeSignal(Signal signal) {
            super(signal);
        }

        @Override
        protected final Target target(Invocation shell) throws IOException {
            LocalCluster cluster = shell.localCluster();
            NodeId id = node.in(cluster, shell);
            return new Target(
                    Cell.of(id.value()),
                    id.value(),
                    cluster.root(),
                    cluster.process(id),
                    "'ftq local restart " + id + "' starts it");
        }
    }

    @Command(
            name = "kill",
            description = "Kill a node's process, as a crash would (SIGKILL).",
            footer = {"", "Examples:", "  ftq local kill 2", "  ftq local kill leader", "  ftq local kill follower"})
    static final class Kill extends NodeSignal {
        Kill() {
            super(Signal.KILL);
        }
    }

    @Command(
            name = "pause",
            description = "Pause a node's process (SIGSTOP). It keeps its memory and connections.",
            footer = {"", "Examples:", "  ftq local pause leader", "  ftq local pause 2"})
    static final class Pause extends NodeSignal {
        Pause() {
            super(Signal.STOP);
        }
    }

    @Command(
            name = "resume",
            description = "Resume a paused node (SIGCONT).",
            footer = {
                "",
                "Examples:",
                "  ftq local resume 2",
                "  ftq -e 'local pause leader; sleep 2; local resume last'"
            })
    static final class Resume extends NodeSignal {
        Resume() {
            super(Signal.CONT);
        }
    }

    @Command(
            name = "restart",
            description = "Restart a node, whether it is running or dead. Returns when it has caught up.",
            footer = {"", "Examples:", "  ftq local restart 2"})
    static final class Restart extends ShellCommand {
        @Mixin
        private LocalArguments.NodeArgument node;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            LocalCluster cluster = shell.localCluster();
            NodeId id = node.in(cluster, shell);
            shell.state().beforeFault("restart " + id);
            cluster.stop(List.of(id));
            Process process =
                    cluster.startDead(List.of(id), shell.environment()).get(id);
            if (process == null) {
                throw new Failure(ExitCode.REJECTED, id + " was started by another command at the same time");
            }
            Optional<NodeStatus> status =
                    LocalLinks.in(cluster.directory()).isolated().contains(id)
                            ? Optional.empty()
                            : Optional.of(cluster.awaitCaughtUp(id, process));
            shell.print(Result.one(
                    Field.everywhere("id", id.value()),
                    Field.notPlain("pid", process.pid()),
                    Field.notPlain("role", status.map(NodeStatus::role)),
                    Field.notPlain("appliedIndex", status.map(NodeStatus::appliedIndex))));
            if (status.isEmpty()) {
                shell.output().remark(id + " is cut off and cannot catch up; 'ftq local heal' restores its links");
            }
            return ExitCode.APPLIED;
        }
    }

    @Command(
            name = "stop",
            description = "Stop all nodes, and print those that were running. Their data is kept.",
            footer = {"", "Examples:", "  ftq local stop", "  ftq local stop --dir /var/lib/ftq"})
    static final class Stop extends StopCommand {
        Stop() {
            super("node");
        }

        @Override
        protected List<Cell> stop(Invocation shell) throws IOException, InterruptedException {
            LocalCluster cluster = shell.localCluster();
            shell.state().beforeFault("stop");
            List<NodeId> stopped = cluster.stop();
            LocalLinks links = LocalLinks.in(cluster.directory());
            links.set(links.all().keySet(), LinkFault.NONE);
            return stopped.stream().map(id -> Cell.of(id.value())).toList();
        }

        @Override
        protected void afterwards(Invocation shell) throws IOException, InterruptedException {
            new ClusterSwitch(shell).stopped(shell.localCluster().root(), false);
        }
    }

    @Command(
            name = "logs",
            description = "Show the end of a node's log.",
            footer = {"", "Examples:", "  ftq local logs 2", "  ftq local logs leader -n 200"})
    static final class Logs extends LogsCommand {
        @Mixin
        private LocalArguments.NodeArgument node;

        @Override
        protected List<String> tail(Invocation shell, int count) throws IOException {
            LocalCluster cluster = shell.localCluster();
            return cluster.logTail(node.in(cluster, shell), count);
        }
    }
}
