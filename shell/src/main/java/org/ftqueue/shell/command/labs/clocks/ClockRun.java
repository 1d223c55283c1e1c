package org.ftqueue.shell.command.labs.clocks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.clock.analysis.ClockCondition;
import org.ftqueue.lab.clock.log.RecordedRun;
import org.ftqueue.lab.clock.plan.PlanWords;
import org.ftqueue.lab.clock.plan.RunPlan;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.GracefulShutdown;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "run",
        description = {
            "Run machines at different speeds, and report on their Lamport clocks.",
            "Each machine is a process connected to all others by TCP, or all run together in virtual time. On",
            "each tick, a machine takes a queued message, or rolls the die if there is none.",
            "The output directory gets run.yaml, a log for each machine (A.csv, B.csv …), run.shiviz for ShiViz,",
            "and the report. If a machine crashes, this is reported and the others continue.",
            "Ctrl-C stops early and reports the results so far.",
            "Plain output has six columns: machine, rate, achieved ticks per second, messages still queued,",
            "clock, and lag behind the leading clock."
        },
        footer = {
            "",
            "Examples:",
            "  ftq clocks run",
            "  ftq clocks run --rates 1,3,6 --seconds 30 --out first",
            "  ftq clocks run --virtual --machines 5 --seed 7 --seconds 3600",
            "  ftq clocks run --config first/run.yaml --out again"
        })
final class ClockRun extends ShellCommand {
    private static final int MOST_PORT = 65_535;

    @Mixin
    private ClockPlanOptions options;

    @Mixin
    private ClockOutput output;

    @Option(
            names = "--port",
            paramLabel = "FIRST",
            defaultValue = "0",
            description = "First of the consecutive ports for the machines (default: any free ports).")
    private int firstPort;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        PlanWords words = options.words();
        RunPlan plan = Invocation.checked(() -> words.plan(Randomness.system()));
        if (firstPort < 0 || firstPort > MOST_PORT + 1 - plan.settings().machines()) {
            throw Failure.usage("--port is the first of %d ports up to %d, or 0 for free ones, not %d"
                    .formatted(plan.settings().machines(), MOST_PORT, firstPort));
        }
        Path directory = output.directory();
        return GracefulShutdown.of(shell, () -> {
            ClockRuns.Made made;
            try (Progress progress = progress(plan, shell)) {
                made = new ClockRuns(shell, firstPort, options.patience())
                        .make(plan, directory, nanos -> progress.reached(TimeUnit.NANOSECONDS.toMillis(nanos)));
            }
            shell.print(ClockTables.machines(made.run(), directory));
            tell(made.run(), directory, shell);
            return made.code();
        });
    }

    private static Progress progress(RunPlan plan, Invocation shell) {
        return plan.isVirtual()
                ? Progress.silent()
                : ClockCommands.progress(
                        "clocks run",
                        TimeUnit.NANOSECONDS.toMillis(plan.settings().durationNanos()),
                        shell);
    }

    private static void tell(RecordedRun run, Path directory, Invocation shell) throws IOException {
        run.missing().forEach(line -> shell.output().remark("ftq: " + line));
        int violations = ClockCondition.violations(run.events()).size();
        if (violations > 0) {
            shell.output().remark("ftq: Lamport's clock condition is broken " + violations + " times");
        }
        ClockCommands.report(directory, shell);
        if (shell.output().forPeople()) {
            shell.output().tell("");
            shell.output()
                    .tell("Seed %d; logs and report are in %s."
                            .formatted(run.plan().seed(), directory));
        }
    }
}
