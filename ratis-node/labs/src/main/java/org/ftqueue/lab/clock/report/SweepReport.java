package org.ftqueue.lab.clock.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.ftqueue.lab.clock.analysis.AgeOfInformation;
import org.ftqueue.lab.clock.analysis.SweepPoint;
import org.ftqueue.lab.page.Block;
import org.ftqueue.lab.page.Figure;
import org.ftqueue.lab.page.Report;

/** The report of a sweep: where the slow machine stops keeping up, as measured and as derived. */
final class SweepReport {
    /** Two decimals are shown. */
    private static final double INVISIBLE = 0.005;

    /** Beyond it, runs are too short for their queues to come to rest. */
    private static final double MOST_LOAD = 0.92;

    private final List<SweepPoint> points;
    private final double mostGrowth;

    private SweepReport(List<SweepPoint> points) {
        this.points = points;
        this.mostGrowth = points.stream().mapToDouble(SweepPoint::growth).max().orElse(0);
    }

    /** @param points at least one */
    static Report of(List<SweepPoint> points) {
        return new SweepReport(points).report();
    }

    private Report report() {
        List<Report.Section> sections = new ArrayList<>();
        sections.add(new Report.Section("Where the slow machine stops keeping up", maps()));
        if (!steady().isEmpty()) {
            sections.add(new Report.Section("How the message rate affects the lag", age()));
        }
        sections.add(new Report.Section("The line, measured and derived", line()));
        return new Report("Lamport clocks: a sweep", made(), sections);
    }

    private String made() {
        long runs = points.stream().mapToLong(SweepPoint::runs).sum();
        List<Long> seconds =
                points.stream().map(SweepPoint::seconds).distinct().sorted().toList();
        return "%d runs of %s s in virtual time, in %d cells".formatted(runs, Figure.list(seconds), points.size());
    }

    private List<Block> maps() {
        List<Block> blocks = new ArrayList<>();
        blocks.add(
                new Block.Paragraph(
                        "One machine is slow, all others tick at one faster rate. A cell is the growth of the slow machine's queue in messages per second. Above the thick line it keeps up, as measured. The dashed line is the rate that it needs, as derived: 4r / (D + 2) for three machines, r the fast rate and D the sides of the die."));
        for (int machines : values(SweepPoint::machines, point -> true)) {
            Predicate<SweepPoint> here = point -> point.machines() == machines;
            List<Integer> dice = values(SweepPoint::die, here);
            List<Integer> fastRates = values(SweepPoint::fastRate, here);
            // Few wide maps say more than many narrow ones.
            if (dice.size() > fastRates.size()) {
                fastRates.forEach(fast -> blocks.add(overDice(machines, fast)));
            } else {
                dice.forEach(die -> blocks.add(overFastRates(machines, die)));
            }
        }
        return blocks;
    }

    private List<Integer> values(ToIntFunction<SweepPoint> axis, Predicate<SweepPoint> of) {
        return points.stream()
                .filter(of)
                .map(axis::applyAsInt)
                .distinct()
                .sorted()
                .toList();
    }

    private Block.HeatMap overDice(int machines, int fast) {
        return map(
                "%d machines, the fast ones at %d ticks a second".formatted(machines, fast),
                "sides of the die",
                SweepPoint::die,
                point -> point.machines() == machines && point.fastRate() == fast,
                die -> SweepPoint.neededRate(machines, die, fast));
    }

    private Block.HeatMap overFastRates(int machines, int die) {
        return map(
                "%d machines, die of %d sides".formatted(machines, die),
                "fast machines, ticks per second",
                SweepPoint::fastRate,
                point -> point.machines() == machines && point.die() == die,
                fast -> SweepPoint.neededRate(machines, die, fast));
    }

    private Block.HeatMap map(
            String caption,
            String x,
            ToIntFunction<SweepPoint> column,
            Predicate<SweepPoint> here,
            IntToDoubleFunction needed) {
        List<Integer> columns = values(column, here);
        return new Block.HeatMap(
                caption,
                x,
                "slow machine, ticks per second",
                columns,
                values(SweepPoint::slowRate, here),
                points.stream()
                        .filter(here)
                        .map(point -> cell(point, column.applyAsInt(point)))
                        .toList(),
                columns.stream()
                        .map(value -> new Block.Point(value, needed.applyAsDouble(value)))
                        .toList());
    }

    private Block.Cell cell(SweepPoint point, int column) {
        return new Block.Cell(
                column,
                point.slowRate(),
                Math.abs(point.growth()) < INVISIBLE ? "0" : Figure.of(point.growth()),
                mostGrowth <= 0 ? 0 : Math.sqrt(Math.max(0, point.growth()) / mostGrowth),
                point.fallsBehind(),
                "slow %d/s, fast %d/s: queue grows by %s [%s, %s] a second, derived %s; clock drifts by %s, derived %s"
                        .formatted(
                                point.slowRate(),
                                point.fastRate(),
                                Figure.of(point.growth()),
                                Figure.of(point.growthLow()),
                                Figure.of(point.growthHigh()),
                                Figure.of(point.expected().growth()),
                                Figure.of(point.driftSpeed()),
                                Figure.of(point.expected().driftSpeed())));
    }

    private List<Block> line() {
        List<SweepPoint> apart = points.stream()
                .filter(point -> point.fallsBehind() == point.expected().keepsUp())
                .toList();
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Paragraph(
                "Measured and derived agree on which side of the line a machine is in %d of %d cells."
                        .formatted(points.size() - apart.size(), points.size())));
        if (!apart.isEmpty()) {
            blocks.add(apart(apart));
        }
        blocks.add(needed());
        return blocks;
    }

    private static Block.Table apart(List<SweepPoint> apart) {
        List<List<String>> rows = new ArrayList<>();
        for (SweepPoint point : apart) {
            rows.add(List.of(
                    "%d machines, die %d, fast %d, slow %d"
                            .formatted(point.machines(), point.die(), point.fastRate(), point.slowRate()),
                    Figure.of(point.growth()),
                    "[%s, %s]".formatted(Figure.of(point.growthLow()), Figure.of(point.growthHigh())),
                    Figure.of(point.expected().growth())));
        }
        return new Block.Table("Where they do not agree", List.of("cell", "growth", "95 % interval", "derived"), rows);
    }

    private Block.Table needed() {
        List<Integer> fastRates = values(SweepPoint::fastRate, point -> true);
        List<String> header = new ArrayList<>(List.of("machines, die"));
        fastRates.forEach(fast -> header.add("fast " + fast + "/s"));
        List<List<String>> rows = new ArrayList<>();
        for (int machines : values(SweepPoint::machines, point -> true)) {
            for (int die : values(SweepPoint::die, point -> point.machines() == machines)) {
                List<String> row = new ArrayList<>(List.of("%d machines, die %d".formatted(machines, die)));
                fastRates.forEach(fast -> row.add("%s; %s"
                        .formatted(
                                Figure.of(SweepPoint.neededRate(machines, die, fast)),
                                keepsUpFrom(machines, die, fast))));
                rows.add(row);
            }
        }
        return new Block.Table(
                "Ticks per second that the slow machine needs: derived; and the lowest whole rate that was seen to keep up",
                header,
                rows);
    }

    /** The rate above the highest that falls behind. */
    private String keepsUpFrom(int machines, int die, int fast) {
        Predicate<SweepPoint> here =
                point -> point.machines() == machines && point.die() == die && point.fastRate() == fast;
        int behind = points.stream()
                .filter(here.and(SweepPoint::fallsBehind))
                .mapToInt(SweepPoint::slowRate)
                .max()
                .orElse(0);
        return values(SweepPoint::slowRate, here.and(point -> point.slowRate() > behind)).stream()
                .findFirst()
                .map(String::valueOf)
                .orElse(Figure.NONE);
    }

    /**
     * Machines that keep up and are told of no clock ahead of the leader's: from a machine of half the leader's rate, which is
     * two ticks further when it could hear of its own clock and one more, nothing comes that pushes it.
     */
    private List<SweepPoint> steady() {
        return points.stream()
                .filter(point -> point.expected().arrivals() < MOST_LOAD * point.slowRate()
                        && 2 * point.slowRate() <= point.fastRate()
                        && point.expectedMeanDrift().isPresent())
                .toList();
    }

    private List<Block> age() {
        return List.of(
                new Block.Paragraph(
                        "With few messages the slow machine waits long for news; with many the news waits in its queue. Its clock is least behind where it gets about 0.6 messages for each of its ticks, whatever the rates and however many machines. The line is the mean age of information of a queue that is looked at once a tick."),
                ages(),
                agesAsTable());
    }

    private static double load(SweepPoint point) {
        return point.expected().arrivals() / point.slowRate();
    }

    /** What the clock loses for each tick that its news is old. */
    private static double lostPerTick(SweepPoint point) {
        return (point.fastRate() - point.slowRate()) / (double) point.slowRate();
    }

    private Block.Chart ages() {
        List<Block.Series> series = new ArrayList<>();
        for (int machines : values(SweepPoint::machines, point -> true)) {
            series.add(new Block.Series(
                    machines + " machines",
                    series.size(),
                    false,
                    steady().stream()
                            .filter(point -> point.machines() == machines)
                            .map(point -> new Block.Point(load(point), point.meanDrift() / lostPerTick(point)))
                            .toList()));
        }
        List<Block.Point> line = IntStream.rangeClosed(4, 46)
                .mapToObj(part -> part / 50.0)
                .map(load -> new Block.Point(load, AgeOfInformation.meanTicks(load)))
                .toList();
        series.add(new Block.Series("derived", series.size(), true, line));
        return new Block.Chart(
                "How far the slow clock is behind on average, divided by (L - r) / r: the age of its news in its own ticks",
                Block.Shape.POINTS,
                Block.Scale.LINEAR,
                "messages for each tick of the slow machine",
                "age, ticks of the slow machine",
                series);
    }

    private Block.Table agesAsTable() {
        List<List<String>> rows = steady().stream()
                .map(point -> List.of(
                        "%d machines, die %d, fast %d, slow %d"
                                .formatted(point.machines(), point.die(), point.fastRate(), point.slowRate()),
                        Figure.of(load(point)),
                        Figure.of(point.meanDrift()),
                        "[%s, %s]".formatted(Figure.of(point.meanDriftLow()), Figure.of(point.meanDriftHigh())),
                        Figure.of(point.expectedMeanDrift().orElseThrow())))
                .toList();
        return new Block.Table(
                "How far the slow clock is behind on average, where the fast machines are at least twice as fast",
                List.of("cell", "messages per tick", "behind", "95 % interval", "derived"),
                rows);
    }
}
