package org.ftqueue.lab.clock.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.lab.clock.analysis.Distribution;
import org.ftqueue.lab.clock.analysis.MachineFigures;
import org.ftqueue.lab.clock.analysis.RunFigures;
import org.ftqueue.lab.page.Block;
import org.ftqueue.lab.page.Figure;

/** The tables of one run, a row for each machine. */
final class RunTables {
    private final Measured run;
    private final RunFigures figures;

    RunTables(Measured run) {
        this.run = run;
        figures = run.figures();
    }

    Block.Table ticks() {
        return table(
                "Ticks per second, nominal and achieved, and what became of them",
                List.of(
                        "nominal",
                        "achieved",
                        "share",
                        "messages sent",
                        "received",
                        "still queued",
                        "clock at the end"),
                machine -> {
                    MachineFigures of = figures.machines().get(machine);
                    double share = of.achieved(figures.durationNanos());
                    return List.of(
                            Figure.of((long) of.nominalRate()),
                            Figure.of(of.nominalRate() * share),
                            Figure.percent(share),
                            Figure.of(of.sent()),
                            Figure.of(of.received()),
                            Figure.of(figures.end().queued().get(machine)),
                            Figure.of(of.clock()));
                });
    }

    Block.Table besideExpected() {
        Block.Table table = table(
                "Measured, and derived for a long run. Arrivals, growth, speed and drift are per second; arrivals are of the whole run, the rest of its second half",
                List.of(
                        "arrivals",
                        "derived",
                        "growth of the queue",
                        "derived",
                        "speed of the clock",
                        "derived",
                        "drift",
                        "derived",
                        "behind on average",
                        "derived"),
                machine -> Stream.of(
                                Measure.ARRIVALS,
                                Measure.GROWTH,
                                Measure.CLOCK_SPEED,
                                Measure.DRIFT,
                                Measure.MEAN_BEHIND)
                        .flatMap(measure ->
                                Stream.of(measure.value(), measure.derived().orElseThrow()))
                        .map(figure -> Figure.of(figure.applyAsDouble(run, machine)))
                        .toList());
        List<List<String>> rows = new ArrayList<>(table.rows());
        String none = Figure.NONE;
        rows.add(List.of(
                "leading clock",
                none,
                none,
                none,
                none,
                Figure.of(figures.leadingSpeed()),
                Figure.of(run.expected().leadingSpeed()),
                none,
                none,
                none,
                none));
        return new Block.Table(table.caption(), table.header(), rows);
    }

    Block.Table jumps() {
        return table(
                "By how much events moved the clock, and the gaps that this left",
                List.of("mean jump", "median", "90 %", "99 %", "longest", "gaps", "values left out", "longest gap"),
                machine -> {
                    MachineFigures of = figures.machines().get(machine);
                    Distribution jumps = of.jumps();
                    return List.of(
                            Figure.of(jumps.mean()),
                            Figure.of(jumps.quantile(0.5)),
                            Figure.of(jumps.quantile(0.9)),
                            Figure.of(jumps.quantile(0.99)),
                            Figure.of(jumps.max()),
                            Figure.of(of.gaps()),
                            Figure.of(of.skipped()),
                            Figure.of(of.longestGap()));
                });
    }

    Block.Table queueLengths() {
        return table(
                "Lengths of the queue that receives logged",
                List.of("receives", "mean", "median", "90 %", "longest"),
                machine -> {
                    Distribution lengths = figures.machines().get(machine).queueLengths();
                    return List.of(
                            Figure.of(lengths.count()),
                            Figure.of(lengths.mean()),
                            Figure.of(lengths.quantile(0.5)),
                            Figure.of(lengths.quantile(0.9)),
                            Figure.of(lengths.max()));
                });
    }

    private Block.Table table(String caption, List<String> columns, IntFunction<List<String>> figuresOf) {
        List<String> header = new ArrayList<>(List.of("machine"));
        header.addAll(columns);
        List<List<String>> rows = new ArrayList<>();
        for (int machine = 0; machine < run.settings().machines(); machine++) {
            List<String> row = new ArrayList<>(List.of(MachineNames.name(machine)));
            row.addAll(figuresOf.apply(machine));
            rows.add(row);
        }
        return new Block.Table(caption, header, rows);
    }
}
