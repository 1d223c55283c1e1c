package org.ftqueue.shell.command.labs.clocks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.clock.log.Series;
import org.ftqueue.lab.clock.plan.PlanKey;
import org.ftqueue.lab.clock.plan.PlanWords;
import org.ftqueue.lab.clock.plan.RunPlan;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.invocation.GracefulShutdown;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "experiment",
        description = {
            "Repeat the same runs under four conditions, and compare them.",
            "The four series are: baseline, a narrower range of rates, fewer internal events, and both changes.",
            "Run k has the same seed in every series, so only the condition differs. Experiments with different",
            "seeds share no run. Runs are sequential; in real time they take 20 minutes with the defaults.",
            "Five runs show only large differences; --virtual --runs 20 takes seconds, and shows more.",
            "The output directory gets the report and one subdirectory per series, with run-1, run-2 …",
            "Ctrl-C stops early and reports the results so far.",
            "Plain output has seven columns: series, run, rates, longest jump, longest queue, final clock drift,",
            "and violations of the clock condition."
        },
        footer = {
            "",
            "Examples:",
            "  ftq clocks experiment",
            "  ftq clocks experiment --virtual --runs 20 --out virtual",
            "  ftq clocks experiment --narrow-range 5..6 --small-die 4 --seed 1"
        })
final class ClockExperiment extends ShellCommand {
    private static final int MOST_RUNS = 1_000;

    /** Of all runs: the report has them in memory at the same time. */
    private static final long MOST_TICKS = 600_000;

    @Mixin
    private ClockPlanOptions options;

    @Mixin
    private ClockOutput output;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of runs in each series (default: 5).")
    private int runs;

    @Option(
            names = "--narrow-range",
            paramLabel = "N..N",
            defaultValue = "3..4",
            description = "Range of the random rates in the series with a narrower range (default: 3..4).")
    private String narrowRange;

    @Option(
            names = "--small-die",
            paramLabel = "SIDES",
            defaultValue = "5",
            description = "Sides of the die in the series with fewer internal events (default: 5).")
    private String smallDie;

    /** @param changes what is said instead of the options, or beside them */
    private record Condition(String name, PlanWords changes) {}

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        PlanWords words = options.words();
        check(words);
        RunPlan first = Invocation.checked(() -> words.plan(Randomness.system()));
        List<Condition> conditions = conditions();
        // A mistake in the last condition must not be found after a quarter of an hour.
        long ticks = 0;
        for (Condition condition : conditions) {
            for (int run = 0; run < runs; run++) {
                long seed = RunSeeds.first(first.seed(), MOST_RUNS) + run;
                ticks += Invocation.checked(() -> plan(words, condition, seed))
                        .settings()
                        .ticks();
            }
        }
        if (ticks > MOST_TICKS) {
            throw Failure.usage("these runs are %d ticks, and a report holds at most %d; use fewer --runs or --seconds"
                    .formatted(ticks, MOST_TICKS));
        }
        Path directory = output.directory();
        return GracefulShutdown.of(shell, () -> {
            ExitCode code = make(words, conditions, first, directory, shell);
            List<Series> made = Series.read(directory);
            if (!made.isEmpty()) {
                shell.print(ClockTables.runs(made, directory));
                ClockCommands.report(directory, shell);
            }
            int begun = made.stream().mapToInt(series -> series.runs().size()).sum();
            if (code == ExitCode.INTERRUPTED || begun < runs * conditions.size()) {
                shell.output()
                        .remark("ftq: the experiment was stopped after %d of %d runs had begun"
                                .formatted(begun, runs * conditions.size()));
            }
            if (shell.output().forPeople()) {
                shell.output().tell("");
                shell.output().tell("Seed %d; logs and report are in %s.".formatted(first.seed(), directory));
            }
            return code;
        });
    }

    private void check(PlanWords words) {
        if (words.says(PlanKey.RATES)) {
            throw Failure.usage(
                    "an experiment compares ranges of rates, so they are random; use --rate-range, not --rates");
        }
        if (runs < 1 || runs > MOST_RUNS) {
            throw Failure.usage("--runs is 1 to " + MOST_RUNS + ", not " + runs);
        }
    }

    private List<Condition> conditions() {
        return List.of(
                new Condition("1-as-it-is", new PlanWords()),
                new Condition("2-rates-vary-less", narrow(new PlanWords())),
                new Condition("3-fewer-internal-events", small(new PlanWords())),
                new Condition("4-both", small(narrow(new PlanWords()))));
    }

    private PlanWords narrow(PlanWords words) {
        return words.add(PlanKey.RATE_RANGE, narrowRange, "--narrow-range");
    }

    private PlanWords small(PlanWords words) {
        return words.add(PlanKey.DIE, smallDie, "--small-die");
    }

    private static RunPlan plan(PlanWords words, Condition condition, long seed) {
        return new PlanWords()
                .add(PlanKey.SEED, Long.toString(seed), PlanKey.SEED.option())
                .over(condition.changes())
                .over(words)
                .plan(Randomness.seeded(seed));
    }

    /** Returns the first code that is not of a whole run, if there is one. */
    private ExitCode make(PlanWords words, List<Condition> conditions, RunPlan first, Path directory, Invocation shell)
            throws IOException, InterruptedException {
        ExitCode code = ExitCode.APPLIED;
        long durationNanos = first.settings().durationNanos();
        long totalNanos = durationNanos * runs * conditions.size();
        long doneNanos = 0;
        ClockRuns making = new ClockRuns(shell, 0, options.patience());
        try (Progress progress = first.isVirtual()
                ? Progress.silent()
                : ClockCommands.progress("clocks experiment", TimeUnit.NANOSECONDS.toMillis(totalNanos), shell)) {
            for (Condition condition : conditions) {
                for (int run = 1; run <= runs; run++) {
                    long beforeNanos = doneNanos;
                    RunPlan plan = plan(words, condition, RunSeeds.first(first.seed(), MOST_RUNS) + run - 1);
                    Path path = Series.directory(directory, condition.name(), run);
                    try {
                        ClockRuns.Made made = making.make(
                                plan,
                                path,
                                nanos -> progress.reached(TimeUnit.NANOSECONDS.toMillis(beforeNanos + nanos)));
                        code = code == ExitCode.APPLIED ? made.code() : code;
                        if (made.code() == ExitCode.INTERRUPTED) {
                            return made.code();
                        }
                    } catch (IOException | InterruptedException e) {
                        if (doneNanos == 0) {
                            throw e;
                        }
                        return withoutTheRest(Failures.of(e), shell);
                    }
                    doneNanos += durationNanos;
                    progress.reached(TimeUnit.NANOSECONDS.toMillis(doneNanos));
                }
            }
        }
        return code;
    }

    /** A run did not begin. Those before it are still worth their report. */
    private static ExitCode withoutTheRest(Failure failure, Invocation shell) {
        if (failure.code() != ExitCode.INTERRUPTED) {
            shell.output().remark("ftq: " + failure.getMessage());
        }
        return failure.code();
    }
}
