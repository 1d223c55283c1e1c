package org.ftqueue.it.bench.interfaces;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.it.bench.Spread;
import org.ftqueue.it.bench.Table;
import org.ftqueue.it.bench.interfaces.Stage.Cost;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.Python;

/** Measures the rows, whose interfaces take turns, and prints the table and its worst cells. Progress goes to standard error. */
public final class InterfaceCosts {
    private static final int ROUNDS = 5;
    private static final int WORST_CELLS = 15;

    /** The least CPU time of a turn. Linux counts it in steps of 10 ms for each process. */
    private static final double TURN_SECONDS = 0.2;

    private static final int FIRST_JOBS = 10;
    private static final int MOST_WARM_UP_TURNS = 5;
    private static final double RESTING_COMPILER_SHARE = 0.05;

    private InterfaceCosts() {}

    /** Takes {@code --seed N}, and the names of rows, with or without their size. */
    public static void main(String[] args) throws Exception {
        List<String> names = new ArrayList<>(List.of(args));
        long seed = 1;
        int flag = names.indexOf("--seed");
        if (flag >= 0 && flag + 1 < names.size() && names.get(flag + 1).matches("[0-9]{1,18}")) {
            seed = Long.parseLong(names.remove(flag + 1));
            names.remove(flag);
        }
        List<Row> rows = choose(names);
        Path scratch = Files.createTempDirectory("ftq-bench-");
        Clients clients = new Clients(Distribution.baseline().orElseGet(Distribution::ofSystemProperty), scratch);
        Map<Row, List<Cell>> table = new LinkedHashMap<>();
        try {
            for (Job.Size size : Job.Size.values()) {
                size.write(scratch.resolve(size.name()), seed);
            }
            for (Row.Servers servers :
                    rows.stream().map(Row::servers).distinct().toList()) {
                try (Stage stage = new Stage(servers, clients)) {
                    for (Row row : rows) {
                        if (row.servers() == servers) {
                            table.put(row, measure(stage, row));
                        }
                    }
                }
            }
        } finally {
            FileTree.delete(scratch);
        }
        System.out.printf(
                "CPU microseconds for a job, and the ratio to the row's cheapest interface; seed %d%n%n", seed);
        print(table);
    }

    /** Exits with code 2 for an unknown name, and with 7 if a row needs a missing driver. */
    private static List<Row> choose(List<String> names) throws Exception {
        for (String name : names) {
            if (Row.ALL.stream().noneMatch(row -> name.equals(row.name()) || name.equals(row.subject()))) {
                System.err.println("'" + name + "' is not '--seed N' or a row; the rows are "
                        + Row.ALL.stream().map(Row::name).collect(Collectors.joining(" ")));
                System.exit(2);
            }
        }
        List<Row> rows = Row.ALL.stream()
                .filter(row -> names.isEmpty() || names.contains(row.name()) || names.contains(row.subject()))
                .toList();
        if (rows.stream().anyMatch(row -> row.servers() == Row.Servers.NODE_AND_DATABASE)
                && Python.withSources().command("-c", "import psycopg").start().waitFor() != 0) {
            System.err.println(
                    "once and outbox need psycopg 3; name an interpreter that has it with -Dftq.python=FILE");
            System.exit(7);
        }
        return rows;
    }

    private static List<Cell> measure(Stage stage, Row row) throws Exception {
        long began = System.nanoTime();
        List<Cell> cells = new ArrayList<>();
        for (Column column : Column.values()) {
            if (stage.open(row, column)) {
                cells.add(new Cell(stage, row, column));
            }
        }
        for (Cell cell : cells) {
            cell.warmUp();
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (Cell cell : cells) {
                cell.turns.add(cell.turn());
            }
        }
        System.err.printf("%s took %d s%n", row.name(), (System.nanoTime() - began) / 1_000_000_000);
        cells.forEach(cell -> System.err.println("  " + cell));
        return cells;
    }

    private static void print(Map<Row, List<Cell>> rows) {
        Table table = new Table("row | "
                + Stream.of(Column.values()).map(column -> column.title).collect(Collectors.joining(" | ")));
        Map<Cell, Double> ratios = new LinkedHashMap<>();
        rows.forEach((row, cells) -> {
            double cheapest = cells.stream().mapToDouble(Cell::micros).min().orElseThrow();
            List<String> texts = new ArrayList<>(Collections.nCopies(Column.values().length, ""));
            for (Cell cell : cells) {
                ratios.put(cell, cell.micros() / cheapest);
                texts.set(
                        List.of(Column.values()).indexOf(cell.column),
                        number(cell.micros()) + " (" + number(cell.micros() / cheapest) + ")");
            }
            table.row("%s | %s", row.name(), String.join(" | ", texts));
        });
        System.out.println(table + "\nThe worst cells:\n");
        ratios.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(WORST_CELLS)
                .forEach(worst -> System.out.println("- " + number(worst.getValue()) + " times: " + worst.getKey()));
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 9.95 ? "%.1f" : "%,.0f", value);
    }

    private static final class Cell {
        private final Stage stage;
        private final Row row;
        private final Column column;
        private final List<Cost> turns = new ArrayList<>();
        private int jobs = FIRST_JOBS;

        Cell(Stage stage, Row row, Column column) {
            this.stage = stage;
            this.row = row;
            this.column = column;
        }

        /** Runs at least one turn after the first, which loads classes and inputs. */
        void warmUp() throws Exception {
            turn();
            for (int turn = 1; turn < MOST_WARM_UP_TURNS; turn++) {
                Cost cost = turn();
                if (cost.compilers() <= RESTING_COMPILER_SHARE * cost.seconds()) {
                    return;
                }
            }
        }

        /** Measures until the turn has its CPU time, and chooses the number of jobs so that the next measurement is enough. */
        Cost turn() throws Exception {
            Cost sum = Cost.NONE;
            while (sum.seconds() < TURN_SECONDS) {
                Cost cost = stage.measure(row, column, jobs);
                sum = sum.plus(cost);
                double factor = 1.25 * TURN_SECONDS / Math.max(cost.seconds(), TURN_SECONDS / 10);
                jobs = (int) Math.min(row.size().mostJobs, Math.ceil(jobs * factor));
            }
            return sum;
        }

        double micros() {
            return Spread.of(turns, Cost::microsForAJob).median();
        }

        @Override
        public String toString() {
            Spread micros = Spread.of(turns, Cost::microsForAJob);
            return String.format(
                    Locale.ROOT,
                    "%s, %s: %s us (%s to %s), %.0f %% of it in the client",
                    row.name(),
                    column.title,
                    number(micros.median()),
                    number(micros.min()),
                    number(micros.max()),
                    Spread.of(turns, cost -> 100 * cost.client() / cost.seconds())
                            .median());
        }
    }
}
