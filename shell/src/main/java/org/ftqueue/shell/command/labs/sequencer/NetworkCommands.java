package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that change the datagram faults of a running local group. */
final class NetworkCommands {
    private NetworkCommands() {}

    /** {@code MEMBER…}: some members of the group, or all. */
    static final class Members {
        @Parameters(
                arity = "0..*",
                paramLabel = "MEMBER",
                description = "Id of a member: 0, 1, 2, …, or 'last' (default: all members).")
        private List<String> words = new ArrayList<>();

        List<Integer> in(LocalGroup group, Invocation shell) {
            return words.isEmpty()
                    ? group.ids()
                    : words.stream()
                            .map(word -> group.member(word, shell))
                            .distinct()
                            .toList();
        }
    }

    @Command(
            name = "disturb",
            description = {
                "Drop, duplicate, reorder or delay the datagrams of running members.",
                "The options replace all earlier faults of these members, until 'heal' or the group's next start.",
                "They also apply to the datagrams between a member and its clients. Prints the members' ids."
            },
            footer = {
                "",
                "Examples:",
                "  ftq sequencer local disturb --loss 20%% --delay 0..10",
                "  ftq sequencer local disturb 1 --loss 100%% --direction in"
            })
    @SuppressWarnings("NullAway.Init") // Picocli sets the fields.
    static final class Disturb extends ShellCommand {
        @Mixin
        private Members members;

        @Mixin
        private FaultOptions faults;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            if (faults.seed().isEmpty()) {
                throw Failure.usage("no fault is given; add --loss, --duplicate, --reorder or --delay");
            }
            LocalGroup group = LocalGroupCommands.group(shell);
            List<Integer> ids = members.in(group, shell);
            group.disturb(ids, faults::of, shell.state());
            faults.remarkSeed(shell);
            return print("disturbed", ids, shell);
        }
    }

    @Command(
            name = "heal",
            description = {
                "End the faults of 'disturb', and print the members' ids.",
                "The faults that were options of 'start' apply again."
            },
            footer = {"", "Examples:", "  ftq sequencer local heal", "  ftq sequencer local heal 1"})
    @SuppressWarnings("NullAway.Init") // Picocli sets the field.
    static final class Heal extends ShellCommand {
        @Mixin
        private Members members;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            LocalGroup group = LocalGroupCommands.group(shell);
            List<Integer> ids = members.in(group, shell);
            group.heal(ids, shell.state());
            return print("healed", ids, shell);
        }
    }

    private static ExitCode print(String done, List<Integer> ids, Invocation shell) {
        return shell.print(Result.values(done, Column.everywhere(done), Cell.row(ids.toArray())));
    }
}
