package org.ftqueue.lab.clock.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongBiFunction;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.analysis.Estimate;
import org.ftqueue.lab.clock.analysis.Expectation;
import org.ftqueue.lab.clock.analysis.MachineFigures;
import org.ftqueue.lab.clock.analysis.Moment;
import org.ftqueue.lab.page.Block;
import org.ftqueue.lab.page.Figure;
import org.ftqueue.lab.page.Report;

/** What an experiment's report says of one group of runs. */
final class GroupReport {
    private static final int SLOWEST = 0;

    /** More lines than these are a tangle. */
    private static final int MOST_RUNS_SHOWN = 12;

    private final Group group;

    GroupReport(Group group) {
        this.group = group;
    }

    Report.Section section() {
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Paragraph(group.describe() + "."));
        for (Measured run : group.runs()) {
            RunReport.notices(run).forEach(notice -> blocks.add(new Block.Notice(run.name() + ": " + notice)));
        }
        blocks.add(slowest(
                "Drift of the slowest machine in " + shownRuns(),
                "behind the leading clock",
                (run, moment) -> moment.drift(run.machineAt(SLOWEST))));
        blocks.add(slowest(
                "Queue of the slowest machine in " + shownRuns(),
                "messages",
                (run, moment) -> moment.queued().get(run.machineAt(SLOWEST))));
        blocks.add(runs());
        blocks.add(overRuns());
        return new Report.Section(group.name(), blocks);
    }

    private List<Measured> shown() {
        return group.runs().stream().limit(MOST_RUNS_SHOWN).toList();
    }

    private String shownRuns() {
        int all = group.runs().size();
        return all <= MOST_RUNS_SHOWN ? "each run" : "the first %d of %d runs".formatted(MOST_RUNS_SHOWN, all);
    }

    private Block.Chart slowest(String caption, String y, ToLongBiFunction<Measured, Moment> value) {
        List<Block.Series> series = new ArrayList<>();
        for (Measured run : shown()) {
            series.add(new Block.Series(
                    run.name(),
                    series.size(),
                    false,
                    run.figures().moments().stream()
                            .map(moment -> new Block.Point(
                                    moment.timeNanos() / (double) RunSettings.SECOND, value.applyAsLong(run, moment)))
                            .toList()));
        }
        return new Block.Chart(caption, Block.Shape.STEPS, Block.Scale.LINEAR, "system time, s", y, series);
    }

    /** Every machine of every run, so that nothing hides behind a mean. */
    private Block.Table runs() {
        List<List<String>> rows = new ArrayList<>();
        for (Measured run : shown()) {
            for (int machine = 0; machine < group.machines(); machine++) {
                rows.add(row(run, machine));
            }
        }
        return new Block.Table(
                "Every machine of " + shownRuns() + "; derived figures are for the end of the run",
                List.of(
                        "run, machine",
                        "ticks made",
                        "mean jump",
                        "longest",
                        "gaps",
                        "longest gap",
                        "queued at the end",
                        "derived",
                        "behind at the end",
                        "derived"),
                rows);
    }

    private static List<String> row(Measured run, int machine) {
        MachineFigures figures = run.figures().machines().get(machine);
        Expectation.Machine derived = run.expected().machines().get(machine);
        double seconds = run.seconds();
        return List.of(
                run.name() + ", " + Words.machine(run.settings(), machine),
                Figure.percent(figures.achieved(run.figures().durationNanos())),
                Figure.of(figures.jumps().mean()),
                Figure.of(figures.jumps().max()),
                Figure.of(figures.gaps()),
                Figure.of(figures.longestGap()),
                Figure.of(run.figures().end().queued().get(machine)),
                Figure.of(derived.growth() * seconds),
                Figure.of(run.figures().end().drift(machine)),
                Figure.of(derived.driftSpeed() * seconds));
    }

    private Block.Table overRuns() {
        List<List<String>> rows = new ArrayList<>();
        for (Measure measure : Measure.ALL) {
            for (int place = 0; place < group.machines(); place++) {
                rows.add(row(
                        measure.name() + ", " + group.placeName(place),
                        measure.over(group.runs(), place),
                        measure.derivedOver(group.runs(), place)));
            }
        }
        rows.add(row("speed of the leading clock", group.leadingSpeed(), Figure.of(group.derivedLeadingSpeed())));
        rows.add(row("from the leading clock to the last at the end", group.spreadAtEnd(), Figure.NONE));
        return new Block.Table(
                "Over the runs; speeds and growth are of the second half of each run",
                List.of("figure, machine", "mean", "95 % interval", "median", "90 %", "most", "derived"),
                rows);
    }

    private static List<String> row(String name, Estimate estimate, String derived) {
        return List.of(
                name,
                Figure.of(estimate.mean()),
                Interval.of(estimate),
                Figure.of(estimate.median()),
                Figure.of(estimate.p90()),
                Figure.of(estimate.max()),
                derived);
    }
}
