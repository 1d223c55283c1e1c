package org.ftqueue.shell.command.load;

import java.time.Duration;
import org.ftqueue.api.Rate;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.load.Load;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code ftq load}: producers and workers in the background of a script or prompt. */
@Command(
        name = "load",
        description = "Push and consume numbered items during faults, and check that none is lost or doubled.",
        footer = {"", "These commands work in a script and at the prompt. See also 'ftq help test'."})
@Subcommands({LoadCommands.Start.class, LoadCommands.Wait.class, LoadCheck.class})
public final class LoadCommands extends CommandGroup {
    /** Longer than that of a request, since an election or a restart may lie in between. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** Returns how long {@code load wait} and {@code load check} wait. */
    static Duration timeout(Invocation shell) {
        return shell.options().chosenDeadline().orElse(DEFAULT_TIMEOUT);
    }

    @Command(
            name = "start",
            description = {
                "Start producers and workers in the background, on a Raft cluster or a sequencer group.",
                "The producers push the numbers 1, 2, 3 … into a new queue, whose label is printed. The workers",
                "take and acknowledge them. --deadline applies to each of their requests.",
                "A script fails if it ends before 'load check'."
            },
            footer = {"", "Examples:", "  load start", "  load start --clients 8 --rate 200/s"})
    static final class Start extends ShellCommand {
        private static final int MAX_CLIENTS = 64;

        @Option(
                names = "--clients",
                paramLabel = "N",
                description = "Number of producers, and of workers, 1 to 64 (default: 4).")
        private int clients = 4;

        @Option(
                names = "--rate",
                paramLabel = "RATE",
                converter = PerSecond.class,
                description = "Pushes of all producers together, such as 200/s (default: no limit).")
        private Rate rate = Rate.NONE;

        @Override
        protected ExitCode run(Invocation shell) {
            if (shell.outer().isEmpty()) {
                throw Failure.usage("a load runs beside the later commands of a script or prompt, so it works only"
                        + " there: ftq -e 'load start; load wait 100; load check'");
            }
            if (clients < 1 || clients > MAX_CLIENTS) {
                throw Failure.usage("--clients " + clients + ": a load has 1 to " + MAX_CLIENTS + " producers");
            }
            if (shell.options().only().isPresent()) {
                throw Failure.usage("a load uses all nodes; leave out --only");
            }
            shell.state().requireNoLoad();
            Load load = Load.start(shell.cluster().nodes(), shell.deadline(), clients, rate);
            shell.state().keep(load, shell.inputUse() == Invocation.InputUse.PROMPT);
            return shell.print(Result.one(Field.everywhere("queue", load.label())));
        }
    }

    /** A rate, in which a number alone counts for a second. */
    static final class PerSecond implements ITypeConverter<Rate> {
        @Override
        public Rate convert(String text) {
            try {
                return Rate.parse(text.matches("[0-9.,]+") ? text + "/s" : text);
            } catch (IllegalArgumentException wrong) {
                throw new TypeConversionException("'" + text + "' is not a rate above 0, such as 200/s or 30/m");
            }
        }
    }

    @Command(
            name = "wait",
            description = {
                "Wait until N more pushes of the load are confirmed.",
                "After a fault, this shows that the cluster serves again. Exits with code 3 after 30s, or after",
                "--deadline."
            },
            footer = {
                "",
                "Examples:",
                "  load wait 200",
                "  expect --code 3 -- load wait 20 --deadline 2s     the load must stall"
            })
    static final class Wait extends ShellCommand {
        @Parameters(paramLabel = "N", description = "Number of pushes, at least 1.")
        private long count;

        @Override
        protected ExitCode run(Invocation shell) throws InterruptedException {
            if (count < 1) {
                throw Failure.usage("load wait " + count + ": wait for at least 1 push");
            }
            long confirmed = shell.state().load().awaitConfirmed(count, timeout(shell));
            return shell.print(Result.one(Field.notPlain("confirmed", confirmed)));
        }
    }
}
