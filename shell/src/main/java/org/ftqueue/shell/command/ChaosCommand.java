package org.ftqueue.shell.command;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.command.chaos.ChaosPlan;
import org.ftqueue.shell.command.chaos.ChaosRun;
import org.ftqueue.shell.command.chaos.ChaosTarget;
import org.ftqueue.shell.command.test.CapturedOutput;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.GracefulShutdown;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.repl.LineRunner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code chaos}: random faults that a seed repeats. */
@Command(
        name = "chaos",
        description = {
            "Apply random faults to a local cluster and its programs, and then repair them all.",
            "Kills, pauses and isolates the nodes, and the programs of 'app start'. A majority of the nodes is",
            "left alone for at least 4/5 of the time. On a sequencer group, it drops and delays datagrams,",
            "and pauses members. It also repairs its faults after Ctrl-C or a failure.",
            "Prints its seed, and its commands as lines of a script. The same seed gives the same lines."
        },
        footer = {
            "",
            "Examples:",
            "  chaos --for 60s",
            "  chaos --for 60s --seed 7",
            "  ftq -e 'local start --temporary; load start; chaos --for 20s; load check'"
        })
final class ChaosCommand extends NestingCommand implements Trait.OnThisMachine {
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(1);
    private static final int MAX_ERROR_BYTES = 8 << 10;

    @Option(
            names = "--for",
            required = true,
            paramLabel = "DURATION",
            description = "Sum of the waits between its commands, 1s to 1d. Restarts of nodes add to it.")
    private Duration duration = Duration.ZERO;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed, to repeat the same faults (default: a new seed, which is printed).")
    private @Nullable Long seed;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        if (duration.compareTo(SHORTEST) < 0 || duration.compareTo(LONGEST) > 0) {
            throw Failure.usage("--for " + Durations.format(duration) + ": chaos runs for 1s to 1d");
        }
        if (isCheck()) {
            return ExitCode.APPLIED;
        }
        try (ChaosTarget target = ChaosTarget.of(shell)) {
            target.requireNoFault();
            ChaosPlan plan =
                    new ChaosPlan(seed == null ? shell.state().seeds().next() : seed, duration, target.subjects());
            return GracefulShutdown.of(shell, () -> run(plan, target, shell));
        }
    }

    private ExitCode run(ChaosPlan plan, ChaosTarget target, Invocation shell) {
        if (!shell.output().format().isData()) {
            new ChaosRun(plan, target, commands(shell), shell.output()::tell).run();
            return ExitCode.APPLIED;
        }
        List<Cell> lines = new ArrayList<>();
        new ChaosRun(plan, target, commands(shell), line -> lines.add(Cell.of(line))).run();
        return shell.print(
                Result.values("lines", Column.everywhere("line"), lines, Field.onlyData("seed", plan.seed())));
    }

    /** The commands' answers are dropped, since they differ from run to run. */
    private ChaosRun.Commands commands(Invocation shell) {
        CapturedOutput errors = new CapturedOutput(MAX_ERROR_BYTES);
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        LineRunner runner = root().nested(
                        shell.captured(nowhere, errors.stream(), Format.PLAIN), Invocation.InputUse.SCRIPT, false);
        return line -> {
            errors.clear();
            // The format makes the errors text, also in a script with JSON.
            ExitCode code = ExitCode.ofNode(runner.run(List.of(("-o plain " + line).split(" "))));
            return code == ExitCode.APPLIED
                    ? Optional.empty()
                    : Optional.of(new Failure(
                            code,
                            String.join(
                                    "; ",
                                    errors.text()
                                            .replaceAll("(?m)^ftq: ", "")
                                            .lines()
                                            .toList())));
        };
    }
}
