package org.ftqueue.lab.clock.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ToLongBiFunction;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.analysis.Distribution;
import org.ftqueue.lab.clock.analysis.Expectation;
import org.ftqueue.lab.clock.analysis.Moment;
import org.ftqueue.lab.clock.analysis.RunFigures;
import org.ftqueue.lab.page.Block;
import org.ftqueue.lab.page.Figure;

/** The charts of one run. A machine has the same colour in all of them. */
final class RunCharts {
    private static final String TIME = "system time, s";

    private final Measured run;
    private final RunFigures figures;
    private final Expectation expected;

    RunCharts(Measured run) {
        this.run = run;
        figures = run.figures();
        expected = run.expected();
    }

    Block.Chart clocks() {
        return overTime(
                "Logical clock against system time",
                "logical clock",
                measured((moment, machine) -> moment.clocks().get(machine)));
    }

    Block.Chart drift() {
        List<Block.Series> series = measured(Moment::drift);
        for (int machine = 0; machine < run.settings().machines(); machine++) {
            derived(series, machine, expected.machines().get(machine).driftSpeed());
        }
        return overTime("How far each clock is behind the leading one", "behind the leading clock", series);
    }

    Block.Chart queues() {
        List<Block.Series> series =
                measured((moment, machine) -> moment.queued().get(machine));
        for (int machine = 0; machine < run.settings().machines(); machine++) {
            derived(series, machine, expected.machines().get(machine).growth());
        }
        return overTime("Messages sent to each machine and not yet received", "messages", series);
    }

    /** A machine that keeps up has no line: it stays near zero. */
    private void derived(List<Block.Series> series, int machine, double perSecond) {
        if (perSecond > 0) {
            series.add(new Block.Series(
                    "%s derived: %s per second".formatted(Words.machine(run.settings(), machine), Figure.of(perSecond)),
                    machine,
                    true,
                    List.of(new Block.Point(0, 0), new Block.Point(run.seconds(), perSecond * run.seconds()))));
        }
    }

    private List<Block.Series> ofEachMachine(IntFunction<List<Block.Point>> points) {
        List<Block.Series> series = new ArrayList<>();
        for (int machine = 0; machine < run.settings().machines(); machine++) {
            series.add(new Block.Series(Words.machine(run.settings(), machine), machine, false, points.apply(machine)));
        }
        return series;
    }

    private List<Block.Series> measured(ToLongBiFunction<Moment, Integer> value) {
        return ofEachMachine(machine -> figures.moments().stream()
                .map(moment -> new Block.Point(seconds(moment.timeNanos()), value.applyAsLong(moment, machine)))
                .toList());
    }

    private static Block.Chart overTime(String caption, String y, List<Block.Series> series) {
        return new Block.Chart(caption, Block.Shape.STEPS, Block.Scale.LINEAR, TIME, y, series);
    }

    /** The shares fall over many powers of ten: the axis is logarithmic. */
    Block.Chart jumps() {
        List<Block.Series> series =
                ofEachMachine(machine -> atLeast(figures.machines().get(machine).jumps()));
        return new Block.Chart(
                "Share of events that moved the clock by at least so much",
                Block.Shape.LINES,
                Block.Scale.LOGARITHMIC,
                "jump of the logical clock",
                "share of events",
                series);
    }

    /** For every jump from 1 to the longest, seen or not. */
    static List<Block.Point> atLeast(Distribution distribution) {
        List<Block.Point> points = new ArrayList<>();
        long left = distribution.count();
        for (long jump = 1; jump <= distribution.max(); jump++) {
            points.add(new Block.Point(jump, left / (double) distribution.count()));
            left -= distribution.counts().getOrDefault(jump, 0L);
        }
        return points;
    }

    Block.Chart gaps() {
        List<Block.Series> series = ofEachMachine(machine -> run.events().stream()
                .filter(event -> event.machine() == machine && event.jump() > 1)
                .map(this::gap)
                .toList());
        return new Block.Chart(
                "Gaps: values of the clock that an event left out",
                Block.Shape.POINTS,
                Block.Scale.LINEAR,
                TIME,
                "values left out",
                series);
    }

    private Block.Point gap(Event event) {
        return new Block.Point(seconds(event.timeNanos()), event.jump() - 1);
    }

    private static double seconds(long nanos) {
        return nanos / (double) RunSettings.SECOND;
    }
}
