package org.ftqueue.lab.clock.report;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.analysis.Moment;
import org.ftqueue.lab.page.Block;
import org.ftqueue.lab.page.Figure;
import org.ftqueue.lab.page.Report;

/** The report of an experiment: how its groups differ, all side by side, then each by itself. */
final class ExperimentReport {
    private static final String DIFFERENCES = "How the groups differ";
    private static final int SLOWEST = 0;
    private static final List<Measure> COMPARED = List.of(
            Measure.MEAN_JUMP,
            Measure.LONGEST_JUMP,
            Measure.GAPS,
            Measure.QUEUED,
            Measure.MEAN_BEHIND,
            Measure.BEHIND,
            Measure.DRIFT);

    private ExperimentReport() {}

    /** @param groups at least one */
    static Report of(List<Group> groups) {
        List<Report.Section> sections = new ArrayList<>();
        if (groups.size() > 1) {
            sections.add(new Report.Section(
                    DIFFERENCES,
                    GroupComparison.withFirst(groups).stream()
                            .<Block>map(Block.Paragraph::new)
                            .toList()));
        }
        sections.add(new Report.Section("The groups side by side", sideBySide(groups)));
        groups.forEach(group -> sections.add(new GroupReport(group).section()));
        int runs = groups.stream().mapToInt(group -> group.runs().size()).sum();
        return new Report(
                "Lamport clocks: an experiment",
                "%s of %s"
                        .formatted(
                                runs == 1 ? "1 run" : runs + " runs",
                                Figure.list(groups.stream().map(Group::name).toList())),
                sections);
    }

    /** The paragraphs that a report begins with, if it is of several groups. */
    static List<String> differences(Report report) {
        Report.Section first = report.sections().get(0);
        return first.heading().equals(DIFFERENCES)
                ? first.blocks().stream()
                        .map(block -> ((Block.Paragraph) block).text())
                        .toList()
                : List.of();
    }

    private static List<Block> sideBySide(List<Group> groups) {
        List<Block> blocks = new ArrayList<>();
        List<List<String>> described = new ArrayList<>();
        groups.forEach(group -> described.add(List.of(group.name(), group.describe())));
        blocks.add(new Block.Table("", List.of("group", "what it is"), described));
        blocks.add(spread(groups));
        blocks.add(compared(groups));
        blocks.add(derived(groups));
        blocks.add(conditions(groups));
        return blocks;
    }

    private static Block.Chart spread(List<Group> groups) {
        List<Block.Series> series = new ArrayList<>();
        for (Group group : groups) {
            series.add(new Block.Series(group.name(), series.size(), false, meanSpread(group)));
        }
        return new Block.Chart(
                "From the leading clock to the last, mean over the runs of a group",
                Block.Shape.LINES,
                Block.Scale.LINEAR,
                "system time, s",
                "values of the clock",
                series);
    }

    /** As far as all runs of the group go. */
    private static List<Block.Point> meanSpread(Group group) {
        List<List<Moment>> runs =
                group.runs().stream().map(run -> run.figures().moments()).toList();
        int moments = runs.stream().mapToInt(List::size).min().orElseThrow();
        List<Block.Point> points = new ArrayList<>();
        for (int i = 0; i < moments; i++) {
            int at = i;
            points.add(new Block.Point(
                    runs.get(0).get(at).timeNanos() / (double) RunSettings.SECOND,
                    runs.stream()
                            .mapToLong(run -> run.get(at).spread())
                            .average()
                            .orElseThrow()));
        }
        return points;
    }

    private static Block.Table compared(List<Group> groups) {
        List<String> header = new ArrayList<>(List.of("group"));
        COMPARED.forEach(measure -> header.add(measure.name()));
        header.add("speed of the leading clock");
        List<List<String>> rows = new ArrayList<>();
        for (Group group : groups) {
            List<String> row = new ArrayList<>(List.of(group.name()));
            COMPARED.forEach(measure -> row.add(Interval.withMean(measure.over(group.runs(), SLOWEST))));
            row.add(Interval.withMean(group.leadingSpeed()));
            rows.add(row);
        }
        return new Block.Table(
                "The slowest machine, mean over the runs with its 95 % confidence interval", header, rows);
    }

    private static Block.Table derived(List<Group> groups) {
        List<Measure> known = COMPARED.stream()
                .filter(measure -> measure.derived().isPresent())
                .toList();
        List<String> header = new ArrayList<>(List.of("group"));
        known.forEach(measure -> header.add(measure.name()));
        header.add("speed of the leading clock");
        List<List<String>> rows = new ArrayList<>();
        for (Group group : groups) {
            List<String> row = new ArrayList<>(List.of(group.name()));
            known.forEach(measure -> row.add(measure.derivedOver(group.runs(), SLOWEST)));
            row.add(Figure.of(group.derivedLeadingSpeed()));
            rows.add(row);
        }
        return new Block.Table("The same figures from theory, mean of the runs", header, rows);
    }

    private static Block conditions(List<Group> groups) {
        List<String> broken = new ArrayList<>();
        long events = 0;
        for (Group group : groups) {
            for (Measured run : group.runs()) {
                events += run.events().size();
                if (!run.keepsClockCondition()) {
                    broken.add(group.name() + "/" + run.name());
                }
            }
        }
        return broken.isEmpty()
                ? new Block.Paragraph("Lamport's clock condition holds in every run: %d events.".formatted(events))
                : new Block.Notice("Lamport's clock condition is broken in " + Figure.list(broken)
                        + ". The report of the run says where.");
    }
}
