package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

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

    /** Operations a second, the median. */
    public double rate() {
        return median(ClosedLoop.Figures::operationsPerSecond);
    }

    /** The median of the medians. */
    public double p50Micros() {
        return median(ClosedLoop.Figures::p50Micros);
    }

    /** Three cells: operations a second as median, minimum and maximum; milliseconds p50; p99. */
    public String cells() {
        return String.format(
                Locale.ROOT,
                "%,.0f (%,.0f to %,.0f) | %.2f | %.2f",
                rate(),
                sorted(ClosedLoop.Figures::operationsPerSecond)[0],
                sorted(ClosedLoop.Figures::operationsPerSecond)[figures.size() - 1],
                p50Micros() / 1e3,
                median(ClosedLoop.Figures::p99Micros) / 1e3);
    }

    private double median(ToDoubleFunction<ClosedLoop.Figures> figure) {
        return sorted(figure)[figures.size() / 2];
    }

    private double[] sorted(ToDoubleFunction<ClosedLoop.Figures> figure) {
        return figures.stream().mapToDouble(figure).sorted().toArray();
    }
}
