package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.lang.annotation.Target;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.command.cluster.ClusterSwitch;
import org.ftqueue.shell.command.local.LogsCommand;
import org.ftqueue.shell.command.local.SignalCommand;
import org.ftqueue.shell.command.local.StopCommand;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.local.LocalProcess.Signal;
import org.ftqueue.shell.render.Cell;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ftq sequencer local}: a group of real processes on this machine, and what can happen to them. */
@Command(
        name = "local",
        description = "Run a sequencer group on this machine, as processes that you can pause and kill.",
        footer = {
            "",
            "All these commands accept --dir. By default, 'start' uses the group in your state directory. The",
            "other commands use the current group, or else the group in your state directory."
        })
@Subcommands({
    SequencerLocalStart.class,
    SequencerLocal.Status.class,
    SequencerLocal.Pause.class,
    SequencerLocal.Resume.class,
    SequencerLocal.Kill.class,
    SequencerLocal.Logs.class,
    SequencerLocal.Stop.class
})
final class SequencerLocal extends CommandGroup implements Trait.OnThisMachine {

    /** {@code --dir}, or else the current group, or else the one in the state directory. */
    private static LocalGroup group(Invocation shell) throws IOException {
        Path usual = shell.environment().state().defaultGroup();
        Path path = shell.namedDirectory()
                .or(() -> shell.environment().state().currentDirectory())
                .orElse(usual);
        Path root = LocalGroup.resolved(path);
        boolean chosen = shell.namedDirectory().isPresent()
                || shell.environment().state().temporary().isPresent()
                || LocalGroup.existsIn(root);
        return LocalGroup.open(chosen ? root : LocalGroup.resolved(usual));
    }

    @Command(
            name = "status",
            description = {
                "Show the members and their processes: running, paused or dead.",
                "Plain output has eight columns, separated by tabs: id, phase, nextDelivered, nextOrdered, turn,",
                "waiting, missing, process."
            },
            footer = {"", "Examples:", "  ftq sequencer local status", "  ftq sequencer local status -o json"})
    static final class Status extends ReadingCommand {
        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            LocalGroup group = group(shell);
            var view = group.view();
            shell.print(MemberTable.of(group, view));
            view.hints().forEach(shell.output()::remark);
            return ExitCode.APPLIED;
        }
    }

    /** {@code MEMBER}: one of the group. */
    static final class MemberArgument {
        @Parameters(paramLabel = "MEMBER", description = "Id of the member: 0, 1, 2, …, or 'last'.")
        private String member;

        int in(LocalGroup group, Invocation shell) {
            String word = shell.state().resolveLast(member, group.root());
            List<Integer> ids = group.config().ids();
            return ids.stream()
                    .filter(id -> Integer.toString(id).equals(word))
                    .findFirst()
                    .orElseThrow(() -> Failure.usage("there is no member '" + member + "' in this group; there are "
                            + String.join(
                                    ", ", ids.stream().map(String::valueOf).toList())));
        }
    }

    /** A signal to one member. */
    abstract static class MemberSignal extends SignalCommand {
        @Mixin
        private MemberArgument member;

        MemberSignal(Signal signal) {
            super(signal);
        }

        @Override
        protected final Target target(Invocation shell) throws IOException {
            LocalGroup group = group(shell);
            int id = member.in(group, shell);
            return new Target(
                    Cell.of(id),
                    "member " + id,
                    group.root(),
                    group.process(id),
                    "'ftq sequencer local start' starts a stopped group");
        }
    }

    @Command(
            name = "pause",
            description = "Pause a member's process (SIGSTOP). The group blocks when it is that member's turn.",
            footer = {"", "Examples:", "  ftq sequencer local pause 1"})
    static final class Pause extends MemberSignal {
        Pause() {
            super(Signal.STOP);
        }
    }

    @Command(
            name = "resume",
            description = "Resume a paused member (SIGCONT), which unblocks the group.",
            footer = {"", "Examples:", "  ftq sequencer local resume 1"})
    static final class Resume extends MemberSignal {
        Resume() {
            super(Signal.CONT);
        }
    }

    @Command(
            name = "kill",
            description = {
                "Kill a member's process (SIGKILL).",
                "The group does not survive this: it blocks until you stop and restart the whole group."
            },
            footer = {"", "Examples:", "  ftq sequencer local kill 2"})
    static final class Kill extends MemberSignal {
        Kill() {
            super(Signal.KILL);
        }
    }

    @Command(
            name = "logs",
            description = "Show the end of a member's log.",
            footer = {"", "Examples:", "  ftq sequencer local logs 1", "  ftq sequencer local logs 1 -n 200"})
    static final class Logs extends LogsCommand {
        @Mixin
        private MemberArgument member;

        @Override
        protected List<String> tail(Invocation shell, int count) throws IOException {
            LocalGroup group = group(shell);
            return group.logTail(member.in(group, shell), count);
        }
    }

    @Command(
            name = "stop",
            description = {
                "Stop all members, and print those that were running.",
                "All items are lost: a sequencer group keeps its state in memory."
            },
            footer = {"", "Examples:", "  ftq sequencer local stop"})
    static final class Stop extends StopCommand {
        Stop() {
            super("member");
        }

        @Override
        protected List<Cell> stop(Invocation shell) throws IOException, InterruptedException {
            return group(shell).stop().stream().map(Cell::of).toList();
        }

        @Override
        protected void afterwards(Invocation shell) throws IOException, InterruptedException {
            new ClusterSwitch(shell).stopped(group(shell).root(), false);
        }
    }
}
