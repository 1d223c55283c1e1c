package org.ftqueue.shell.command.load;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.GlobalOptions;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.load.Load;
import org.ftqueue.shell.load.Pauses.Period;
import org.ftqueue.shell.load.Verdict;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code load check}: ends the load, and prints its verdict. */
@Command(
        name = "check",
        description = {
            "Stop the load, drain and remove its queue, and check what became of each item.",
            "A confirmed item must be stored and consumed once, a rejected one never, and one with an unknown",
            "outcome at most once. The items of each producer must be delivered in order.",
            "Prints the counts, and the longest time without a confirmed push after each fault.",
            "Exits with code 1, and names the first wrong item, if the cluster has broken a promise. The queue",
            "must be empty within 30s, or within --deadline."
        },
        footer = {"", "Examples:", "  load check", "  load check --max-pause 10s"})
final class LoadCheck extends ShellCommand {
    private static final Table<Period> PAUSES = new Table<Period>()
            .column(Column.everywhere("after"), Period::fault)
            .column(Column.everywhere("millis"), period -> period.longest().toMillis());

    @Option(
            names = "--max-pause",
            paramLabel = "DURATION",
            converter = GlobalOptions.Positive.class,
            description = "Also fail if producers have waited longer than this without any confirmed push.")
    private @Nullable Duration maxPause;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        Load load = shell.state().load();
        Load.Report report = load.check(LoadCommands.timeout(shell));
        shell.state().loadChecked();
        Period longest = Collections.max(report.pauses(), Comparator.comparing(Period::longest));
        Optional<Failure> failure = failure(report.verdict(), longest)
                .map(line -> new Failure(ExitCode.REJECTED, line))
                .or(() -> load.isExhausted() ? Optional.of(Load.exhausted()) : Optional.empty());
        try {
            if (shell.output().format().isData()) {
                shell.print(data(report, longest, failure.isEmpty()));
            } else {
                tell(report, shell);
            }
        } catch (Output.ReaderGone gone) {
            // The exit code still has the verdict.
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return ExitCode.APPLIED;
    }

    private Optional<String> failure(Verdict verdict, Period longest) {
        if (verdict.wrong() > 0) {
            return verdict.violation();
        }
        if (verdict.confirmed() == 0) {
            return Optional.of("no push was confirmed, so the load has tested nothing; 'load wait 100' waits for some");
        }
        if (maxPause != null && longest.longest().compareTo(maxPause) > 0) {
            return Optional.of("no push was confirmed for " + longest.longest().toMillis() + " ms " + when(longest)
                    + "; --max-pause allows " + Durations.format(maxPause));
        }
        return Optional.empty();
    }

    private static void tell(Load.Report report, Invocation shell) {
        Verdict verdict = report.verdict();
        shell.output()
                .tell("pushes: " + verdict.confirmed() + " confirmed, " + verdict.rejected() + " rejected, "
                        + verdict.unknown() + " unknown");
        shell.output()
                .tell("items: " + verdict.consumed() + " consumed, " + verdict.redelivered() + " redelivered, "
                        + verdict.wrong() + " wrong");
        for (Period period : report.pauses()) {
            shell.output()
                    .tell("longest pause " + when(period) + ": "
                            + period.longest().toMillis() + " ms");
        }
    }

    private static String when(Period period) {
        return period.fault().map(fault -> "after '" + fault + "'").orElse("before any fault");
    }

    private static Result data(Load.Report report, Period longest, boolean passed) {
        Verdict verdict = report.verdict();
        return Result.one(
                Field.everywhere("passed", passed),
                Field.everywhere("confirmed", verdict.confirmed()),
                Field.everywhere("rejected", verdict.rejected()),
                Field.everywhere("unknown", verdict.unknown()),
                Field.everywhere("consumed", verdict.consumed()),
                Field.everywhere("redelivered", verdict.redelivered()),
                Field.everywhere("wrong", verdict.wrong()),
                Field.everywhere("firstWrong", verdict.firstWrong()),
                Field.everywhere("longestPauseMillis", longest.longest().toMillis()),
                Field.onlyJson("pauses", PAUSES.inside(report.pauses())));
    }
}
