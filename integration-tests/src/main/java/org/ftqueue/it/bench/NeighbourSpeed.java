package org.ftqueue.it.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ftqueue.it.process.Distribution;

/** Measures what the load of one client costs the others, on three nodes. Throws if a request fails or an answer is wrong. */
public final class NeighbourSpeed {
    /**
     * What all parts share.
     *
     * @param builds  this build, and the baseline if there is one, by their names
     * @param seconds of one measurement
     */
    record Run(Map<String, Distribution> builds, int rounds, double seconds, Table table) {
        /** Adds a row with the median and the range of some rounds, and prints it at once. */
        void row(String load, String system, String figure, List<Double> rounds) {
            Spread spread = Spread.of(rounds);
            String digits = spread.median() >= 100 ? "%,.0f" : spread.median() >= 10 ? "%.1f" : "%.2f";
            String cell = String.format(
                    Locale.ROOT, "# (# to #)".replace("#", digits), spread.median(), spread.min(), spread.max());
            table.row("%s | %s | %s | %s", load, system, figure, cell);
            System.out.println(String.join(" | ", load, system, figure, cell));
        }
    }

    private NeighbourSpeed() {}

    /** Prints a table. The numbers among the arguments are the rounds, the seconds of a measurement, and the most queues. */
    public static void main(String[] args) throws Exception {
        List<Double> numbers = Parts.numbers(args);
        Predicate<String> chosen = Parts.chosen(args, "--large", "--failing", "--queues");
        Map<String, Distribution> builds = new LinkedHashMap<>();
        builds.put(FtqSystem.NAME, Distribution.ofSystemProperty());
        Distribution.baseline().ifPresent(baseline -> builds.put("baseline", baseline));
        Run run = new Run(
                builds,
                numbers.isEmpty() ? 5 : numbers.get(0).intValue(),
                numbers.size() > 1 ? numbers.get(1) : 2,
                new Table("load | system | figure | median (range)"));
        if (chosen.test("--large")) {
            new Floods(run).ofLargeItems(!List.of(args).contains("--no-peers"));
        }
        if (chosen.test("--failing")) {
            new Floods(run).ofFailingBatches();
        }
        if (chosen.test("--queues")) {
            ManyQueues.measure(run, numbers.size() > 2 ? numbers.get(2).intValue() : 100_000);
        }
        System.out.print("\n" + run.table());
        System.exit(0);
    }

    /** Returns the ratio of two figures in each round. */
    static List<Double> ratios(List<Double> figures, List<Double> others) {
        return IntStream.range(0, figures.size())
                .mapToObj(round -> figures.get(round) / others.get(round))
                .toList();
    }

    /** Returns the rate of a loop; throws if one of its operations failed. */
    static double rateOf(ClosedLoop.Figures figures) {
        if (figures.failures() > 0) {
            throw new IllegalStateException(figures.failures() + " requests failed");
        }
        return figures.operationsPerSecond();
    }
}
