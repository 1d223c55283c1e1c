package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.command.local.LocalTree;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.targets.Target;
import picocli.CommandLine.Command;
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
    LocalTree.Status.class,
    LocalTree.Pause.class,
    LocalTree.Resume.class,
    LocalTree.Kill.class,
    NetworkCommands.Disturb.class,
    NetworkCommands.Heal.class,
    LocalTree.Logs.class,
    LocalTree.Stop.class
})
final class LocalGroupCommands extends LocalTree {
    @SuppressWarnings("NullAway.Init") // Picocli sets the field.
    static final class IdArgument implements MemberArgument {
        @Parameters(paramLabel = "MEMBER", description = "Id of the member: 0, 1, 2, …, or 'last'.")
        private String id;

        @Override
        public String word() {
            return id;
        }
    }

    @Override
    protected Target<?> target(Invocation shell) throws IOException {
        return group(shell);
    }

    /** Returns the group of {@code --dir}, or else the current group, or else the group in the state directory. */
    static LocalGroup group(Invocation shell) throws IOException {
        Path usual = shell.environment().state().defaultGroup();
        Path path = shell.namedDirectory()
                .or(() -> shell.environment().state().currentDirectory())
                .orElseGet(() -> shell.environment().state().unlessTest(usual));
        Path root = LocalGroup.resolved(path);
        boolean chosen = shell.namedDirectory().isPresent()
                || shell.environment().state().temporary().isPresent()
                || TargetKind.GROUP.isIn(root);
        return LocalGroup.open(
                chosen ? root : LocalGroup.resolved(shell.environment().state().unlessTest(usual)));
    }

    @Override
    protected MemberArgument memberArgument() {
        return new IdArgument();
    }

    @Override
    protected List<Help> help() {
        return List.of(
                Help.of(
                                "status",
                                "Show the members and their processes: running, paused or dead.",
                                "Plain output has eight columns, separated by tabs: id, phase, nextDelivered, nextOrdered, turn,",
                                "waiting, missing, process.")
                        .examples("ftq sequencer local status", "ftq sequencer local status -o json"),
                Help.of("pause", "Pause a member's process (SIGSTOP). The group blocks when it is that member's turn.")
                        .examples("ftq sequencer local pause 1"),
                Help.of("resume", "Resume a paused member (SIGCONT), which unblocks the group.")
                        .examples("ftq sequencer local resume 1"),
                Help.of(
                                "kill",
                                "Kill a member's process (SIGKILL).",
                                "The group does not survive this: it blocks until you stop and restart the whole group.")
                        .examples("ftq sequencer local kill 2"),
                Help.of("logs", "Show the end of a member's log.")
                        .examples("ftq sequencer local logs 1", "ftq sequencer local logs 1 -n 200"),
                Help.of(
                                "stop",
                                "Stop all members, and print those that were running.",
                                "All items are lost: a sequencer group keeps its state in memory.")
                        .examples("ftq sequencer local stop"));
    }
}
