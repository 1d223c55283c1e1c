package org.ftqueue.lab.clock.report;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.lab.clock.analysis.ClockCondition;
import org.ftqueue.lab.clock.analysis.Expectation;
import org.ftqueue.lab.page.Block;
import org.ftqueue.lab.page.Figure;
import org.ftqueue.lab.page.Report;

/** The report of one run. */
final class RunReport {
    /** A machine below this share of its ticks was starved of processor time, and its figures are of another machine. */
    private static final double STARVED = 0.98;

    private static final int MOST_VIOLATIONS_SHOWN = 5;

    private final Measured run;

    private RunReport(Measured run) {
        this.run = run;
    }

    static Report of(Measured run) {
        return new RunReport(run).report();
    }

    private Report report() {
        RunTables tables = new RunTables(run);
        RunCharts charts = new RunCharts(run);
        List<Report.Section> sections = new ArrayList<>();
        sections.add(new Report.Section("What happened", happened(tables)));
        sections.add(new Report.Section("Clocks and drift", List.of(charts.clocks(), charts.drift())));
        sections.add(new Report.Section("Queues", List.of(charts.queues(), tables.queueLengths())));
        sections.add(new Report.Section("Jumps and gaps", List.of(charts.jumps(), charts.gaps(), tables.jumps())));
        List<Block> first = FirstSeconds.of(run);
        if (!first.isEmpty()) {
            sections.add(new Report.Section("The beginning", first));
        }
        sections.add(new Report.Section(
                "Settings", List.of(new Block.Table("", List.of("setting", "value"), Words.settings(run.settings())))));
        return new Report(
                "Lamport clocks: " + Words.rates(run.settings()),
                "%s, die of %d sides, %s"
                        .formatted(
                                Words.seconds(run.settings()),
                                run.settings().die().sides(),
                                run.origin()),
                sections);
    }

    private List<Block> happened(RunTables tables) {
        List<Block> blocks = new ArrayList<>();
        notices(run).forEach(notice -> blocks.add(new Block.Notice(notice)));
        for (int machine = 0; machine < run.settings().machines(); machine++) {
            blocks.add(new Block.Paragraph(story(machine)));
        }
        blocks.add(new Block.Paragraph(condition(run)));
        blocks.add(tables.besideExpected());
        blocks.add(tables.ticks());
        return blocks;
    }

    /** What makes the figures of a run less than they seem. */
    static List<String> notices(Measured run) {
        List<String> notices = new ArrayList<>();
        for (String missing : run.recorded().missing()) {
            notices.add(Character.toUpperCase(missing.charAt(0)) + missing.substring(1) + ".");
        }
        for (int machine = 0; machine < run.settings().machines(); machine++) {
            double share = Measure.ACHIEVED.value().applyAsDouble(run, machine);
            if (share < STARVED) {
                notices.add("%s made %s of its ticks: its figures are of a slower machine than it should be."
                        .formatted(MachineNames.name(machine), Figure.percent(share)));
            }
        }
        return notices;
    }

    private String story(int machine) {
        Expectation.Machine derived = run.expected().machines().get(machine);
        int rate = run.settings().rates().get(machine);
        long queued = run.figures().end().queued().get(machine);
        long behind = run.figures().end().drift(machine);
        return "%s ticks %s a second and should get %s messages, %s. At the end %s queued, and its clock %s."
                .formatted(
                        MachineNames.name(machine),
                        rate == 1 ? "once" : rate + " times",
                        Figure.of(derived.arrivals()),
                        derived.keepsUp()
                                ? "so it should keep up"
                                : "more than it can process, so its queue should keep growing",
                        queued == 0 ? "nothing was" : queued == 1 ? "1 message was" : queued + " messages were",
                        behind == 0 ? "led" : "was " + behind + " behind the leading one");
    }

    static String condition(Measured run) {
        List<String> violations = ClockCondition.violations(run.events());
        if (violations.isEmpty()) {
            return "Lamport's clock condition holds: each of the %d events is later than the one before it at its machine, and each receive than its send."
                    .formatted(run.events().size());
        }
        return "Lamport's clock condition does not hold. Violations: %d, events: %d. %s"
                .formatted(
                        violations.size(),
                        run.events().size(),
                        String.join(" ", violations.subList(0, Math.min(MOST_VIOLATIONS_SHOWN, violations.size()))));
    }
}
