package org.ftqueue.shell.command.labs.clocks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.analysis.ClockCondition;
import org.ftqueue.lab.clock.analysis.MachineFigures;
import org.ftqueue.lab.clock.analysis.RunFigures;
import org.ftqueue.lab.clock.log.RecordedRun;
import org.ftqueue.lab.clock.log.Series;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;

/** What runs of clocks come to, as rows. */
final class ClockTables {
    private static final List<Column> OF_MACHINES = List.of(
            Column.everywhere("machine"),
            Column.everywhere("rate"),
            Column.everywhere("ticksPerSecond").titled("ticks/s"),
            Column.onlyData("ticks"),
            Column.onlyData("sent"),
            Column.onlyData("received"),
            Column.everywhere("queued"),
            Column.everywhere("clock"),
            Column.everywhere("drift"),
            Column.notPlain("meanJump").titled("mean jump"),
            Column.notPlain("longestJump").titled("longest jump"),
            Column.notPlain("gaps").rank(1),
            Column.onlyData("longestQueue"));

    private static final List<Column> OF_RUNS = List.of(
            Column.everywhere("series"),
            Column.everywhere("run"),
            Column.onlyData("seed"),
            Column.everywhere("rates"),
            Column.notPlain("die").rank(2),
            Column.notPlain("seconds").rank(2),
            Column.notPlain("achieved").rank(1),
            Column.everywhere("longestJump").titled("longest jump"),
            Column.everywhere("longestQueue").titled("longest queue"),
            Column.everywhere("spread"),
            Column.everywhere("violations"));

    private ClockTables() {}

    /** A row for each machine. Ticks per second beside the rate show whether the computer had time for the run. */
    static Result machines(RecordedRun run, Path directory) {
        RunFigures figures = run.figures();
        List<List<Cell>> rows = new ArrayList<>();
        for (int machine = 0; machine < figures.machines().size(); machine++) {
            rows.add(row(machine, figures));
        }
        return Result.rows(
                "machines",
                OF_MACHINES,
                rows,
                Field.onlyData("directory", directory),
                Field.onlyData("world", run.plan().isVirtual() ? "virtual" : "real"),
                Field.onlyData("seed", run.plan().seed()),
                Field.onlyData("die", run.settings().die().sides()),
                Field.onlyData("seconds", seconds(run)),
                Field.onlyData(
                        "violations", ClockCondition.violations(run.events()).size()),
                Field.onlyData("missing", new Cell.Names(run.missing())));
    }

    private static List<Cell> row(int machine, RunFigures figures) {
        MachineFigures of = figures.machines().get(machine);
        return Cell.row(
                MachineNames.name(machine),
                of.nominalRate(),
                new Cell.Real(of.achieved(figures.durationNanos()) * of.nominalRate(), 2),
                of.ticks(),
                of.sent(),
                of.received(),
                figures.end().queued().get(machine),
                of.clock(),
                figures.end().drift(machine),
                new Cell.Real(of.jumps().mean(), 2),
                of.jumps().max(),
                of.gaps(),
                of.queueLengths().max());
    }

    /** A row for each run of an experiment. */
    static Result runs(List<Series> all, Path directory) {
        List<List<Cell>> rows = new ArrayList<>();
        for (Series series : all) {
            for (int i = 0; i < series.runs().size(); i++) {
                rows.add(row(series.name(), i + 1, series.runs().get(i)));
            }
        }
        return Result.rows("runs", OF_RUNS, rows, Field.onlyData("directory", directory));
    }

    private static List<Cell> row(String series, int number, RecordedRun run) {
        RunFigures figures = run.figures();
        return Cell.row(
                series,
                number,
                run.plan().seed(),
                run.settings().rates().stream().map(String::valueOf).collect(Collectors.joining(",")),
                run.settings().die().sides(),
                seconds(run),
                new Cell.Real(
                        figures.machines().stream()
                                .mapToDouble(machine -> machine.achieved(figures.durationNanos()))
                                .min()
                                .orElseThrow(),
                        3),
                figures.machines().stream()
                        .mapToLong(machine -> machine.jumps().max())
                        .max()
                        .orElseThrow(),
                figures.machines().stream()
                        .mapToLong(machine -> machine.queueLengths().max())
                        .max()
                        .orElseThrow(),
                figures.end().spread(),
                ClockCondition.violations(run.events()).size());
    }

    private static Cell seconds(RecordedRun run) {
        return new Cell.Real(run.durationNanos() / (double) RunSettings.SECOND, 3);
    }
}
