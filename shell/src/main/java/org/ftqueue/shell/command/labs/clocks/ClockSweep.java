package org.ftqueue.shell.command.labs.clocks;

import java.io.BufferedWriter;
import java.io.FileWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.ftqueue.lab.clock.Die;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.lab.clock.analysis.Sweep;
import org.ftqueue.lab.clock.analysis.SweepPoint;
import org.ftqueue.lab.clock.log.NewDirectory;
import org.ftqueue.lab.clock.log.SweepCsv;
import org.ftqueue.lab.clock.report.Reports;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.GracefulShutdown;
import org.ftqueue.shell.invocation.InUnit;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Progress;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "sweep",
        description = {
            "Find the rate at which a slow machine stops keeping up, using thousands of virtual runs.",
            "One machine is slow and all others have one faster rate; both rates, the die and the number of",
            "machines are varied. The directory gets sweep.csv with a line for each combination, and the report.",
            "Ctrl-C stops early and reports the results so far.",
            "Plain output has four columns: machines, die, fast rate, and the lowest rate from which the slow",
            "machine keeps up, if there is one."
        },
        footer = {
            "",
            "Examples:",
            "  ftq clocks sweep",
            "  ftq clocks sweep --slow-rates 1..12 --fast-rates 6,12,24 --dice 4,10 --out wide",
            "  ftq clocks sweep --machines 3 --dice 10 --runs 100 --seconds 3600"
        })
final class ClockSweep extends ShellCommand {
    private static final int MOST_RUNS = 1_000_000;

    /** Fewer are over before anybody asks how far they are. */
    private static final int RUNS_THAT_TAKE_LONG = 1_000;

    private static final List<Column> COLUMNS = List.of(
            Column.everywhere("machines"),
            Column.everywhere("die"),
            Column.everywhere("fastRate").titled("fast rate"),
            Column.everywhere("keepsUpFrom").titled("keeps up from"));

    @Option(
            names = "--slow-rates",
            paramLabel = "N..N",
            defaultValue = "1..6",
            converter = NumberList.class,
            description = "Ticks per second of the slow machine, as a range or a list such as 1,2,4 (default: 1..6).")
    private NumberList.Numbers slowRates;

    @Option(
            names = "--fast-rates",
            paramLabel = "N..N",
            defaultValue = "1..12",
            converter = NumberList.class,
            description = "Ticks per second of the other machines (default: 1..12).")
    private NumberList.Numbers fastRates;

    @Option(
            names = "--dice",
            paramLabel = "N,N,…",
            defaultValue = "4,6,10,20",
            converter = NumberList.class,
            description = "Numbers of die sides to try (default: 4,6,10,20).")
    private NumberList.Numbers dice;

    @Option(
            names = "--machines",
            paramLabel = "N,N,…",
            defaultValue = "3,5",
            converter = NumberList.class,
            description = "Numbers of machines to try (default: 3,5).")
    private NumberList.Numbers machines;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "10",
            description = "Runs for each combination, at least 2 (default: 10).")
    private int runs;

    @Option(
            names = "--seconds",
            converter = InUnit.Seconds.class,
            paramLabel = "N",
            defaultValue = "600",
            description = "Duration of each run in seconds, at least 4 (default: 600).")
    private long seconds;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed; different seeds share no run (default: 1).")
    private long seed;

    @Mixin
    private ClockOutput output;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Sweep sweep = sweep();
        Path directory = output.directory();
        NewDirectory made = NewDirectory.make(directory);
        return GracefulShutdown.of(shell, () -> {
            List<Sweep.Cell> cells = new ArrayList<>();
            ExitCode code;
            try {
                code = make(sweep, directory, cells, shell);
            } catch (IOException e) {
                if (cells.isEmpty()) {
                    made.discard(Reports.SWEEP::equals);
                }
                throw e;
            }
            shell.print(Result.rows(
                    "lines",
                    COLUMNS,
                    rows(new Sweep.Grid(cells)),
                    Field.onlyData("directory", directory),
                    Field.onlyData("runs", (long) cells.size() * runs),
                    Field.onlyData("seconds", seconds)));
            if (!cells.isEmpty()) {
                ClockCommands.report(directory, shell);
            }
            if (code == ExitCode.INTERRUPTED) {
                shell.output()
                        .remark("ftq: the sweep was stopped after %d of %d combinations"
                                .formatted(cells.size(), sweep.size()));
            }
            if (shell.output().forPeople()) {
                shell.output().tell("");
                shell.output()
                        .tell("%d runs of %d s; figures and report are in %s."
                                .formatted((long) cells.size() * runs, seconds, directory));
            }
            return code;
        });
    }

    private Sweep sweep() {
        require("--slow-rates", slowRates, 1, Integer.MAX_VALUE);
        require("--fast-rates", fastRates, 1, Integer.MAX_VALUE);
        require("--dice", dice, Die.FEWEST_SIDES, Integer.MAX_VALUE);
        require("--machines", machines, 2, MachineNames.MOST_MACHINES);
        if (runs > MOST_RUNS) {
            throw Failure.usage("--runs is 2 to " + MOST_RUNS + ", not " + runs);
        }
        Sweep sweep = Invocation.checked(() -> new Sweep(
                slowRates.values(),
                fastRates.values(),
                dice.values(),
                machines.values(),
                runs,
                RunSeeds.first(seed, MOST_RUNS),
                seconds));
        if (sweep.size() == 0) {
            throw Failure.usage("no slow rate is as low as a fast one: --slow-rates and --fast-rates leave nothing");
        }
        return sweep;
    }

    private static void require(String option, NumberList.Numbers numbers, int least, int most) {
        for (int value : numbers.values()) {
            if (value < least || value > most) {
                throw Failure.usage(option + " are "
                        + (most == Integer.MAX_VALUE ? "at least " + least : least + " to " + most) + ", not " + value);
            }
        }
    }

    private static ExitCode make(Sweep sweep, Path directory, List<Sweep.Cell> cells, Invocation shell)
            throws IOException {
        Path file = directory.resolve(Reports.SWEEP);
        try (BufferedWriter out = new BufferedWriter(new FileWriter(file.toFile(), StandardCharsets.UTF_8));
                Progress progress = progress(sweep, shell)) {
            SweepCsv.writeHeader(out);
            sweep.run(cell -> {
                write(sweep, cell, out);
                cells.add(cell);
                progress.reached(cells.size());
                if (Thread.interrupted()) {
                    throw new CancellationException();
                }
            });
            return ExitCode.APPLIED;
        } catch (CancellationException early) {
            return ExitCode.INTERRUPTED;
        } catch (UncheckedIOException e) {
            throw new IOException("cannot write " + file + ": " + e.getCause().getMessage(), e);
        }
    }

    private static Progress progress(Sweep sweep, Invocation shell) {
        return (long) sweep.size() * sweep.runs() < RUNS_THAT_TAKE_LONG
                ? Progress.silent()
                : ClockCommands.progress("clocks sweep", sweep.size(), shell);
    }

    private static void write(Sweep sweep, Sweep.Cell cell, BufferedWriter out) {
        try {
            SweepCsv.write(SweepPoint.of(sweep, cell), out);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<List<Cell>> rows(Sweep.Grid grid) {
        record Line(int machines, int die, int fastRate) {}
        return grid.cells().stream()
                .map(cell -> new Line(cell.machines(), cell.die(), cell.fastRate()))
                .distinct()
                .map(line -> Cell.row(
                        line.machines(),
                        line.die(),
                        line.fastRate(),
                        grid.keepsUpFrom(line.machines(), line.die(), line.fastRate())))
                .toList();
    }
}
