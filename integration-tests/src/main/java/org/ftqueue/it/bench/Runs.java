package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The repetitions of one measurement, and what a table says of them. */
public final class Runs {
    private final List<ClosedLoop.Figures> figures = new ArrayList<>();

    /** Says it on a line, too. */
    public void add(String what, ClosedLoop.Figures run) {
        figures.add(run);
        System.out.printf(
                Locale.ROOT,
                "%d | %s | %.0f/s | p50 %.2f ms | p99 %.2f ms | %d failures%n",
                figures.size(),
                what,
                run.operationsPerSecond(),
                run.p50Micros() / 1e3,
                run.p99Micros() / 1e3,
                run.failures());
    }

    /** Operations a second of each repetition. */
    public List<Double> rates() {
        return figures.stream().map(ClosedLoop.Figures::operationsPerSecond).toList();
    }

    /** Operations a second, the median. */
    public double rate() {
        return Spread.of(rates()).median();
    }

    /** The median of the medians. */
    public double p50Micros() {
        return Spread.of(figures, ClosedLoop.Figures::p50Micros).median();
    }

    /** Returns the number of operations that failed, in all repetitions. */
    long failures() {
        return figures.stream().mapToLong(ClosedLoop.Figures::failures).sum();
    }

    /** Three cells: operations a second as median, minimum and maximum; milliseconds p50; p99. */
    public String cells() {
        double p99Micros = Spread.of(figures, ClosedLoop.Figures::p99Micros).median();
        return String.format(Locale.ROOT, "%s | %.2f | %.2f", Spread.of(rates()), p50Micros() / 1e3, p99Micros / 1e3);
    }

    /** A cell that says how fast ours is beside these; empty in its own row. */
    String beside(Runs ours) {
        return ours == this ? "" : String.format(Locale.ROOT, "**%.2f** of it", ours.rate() / rate());
    }
}
