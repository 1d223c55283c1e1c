package org.ftqueue.shell.command.doctor;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;
import org.ftqueue.shell.render.Visible;

/** All that an examination found. */
public record Report(List<Finding> findings) {
    private static final Table<Finding> TABLE = new Table<Finding>()
            .column(Column.everywhere("check"), Finding::check)
            .column(Column.everywhere("subject"), Finding::subject)
            .column(Column.everywhere("verdict"), Finding::verdict)
            .column(Column.everywhere("finding"), Finding::finding)
            // Tables would be wider than screens; people read the remedies in lines of their own.
            .column(
                    Column.onlyData("remedy"),
                    finding -> finding.remedy().isEmpty() ? Cell.ABSENT : Cell.of(finding.remedy()));

    /** What people call checks whose names in data are older than the words for them. */
    private static final Map<String, String> TITLES = Map.of("door", "node", "hears", "connection");

    public Report {
        findings = List.copyOf(findings);
    }

    /** Returns it without the names of queues, schedules and batches, and without the rejections that quote them. */
    public Report withoutLabels() {
        return new Report(findings.stream().map(Report::withoutLabels).toList());
    }

    private static Finding withoutLabels(Finding row) {
        String subject = row.subject().replaceFirst("(?s)^(queue|schedule|batch) .*", "a $1");
        String end = subject.equals(row.subject()) ? SpaceCheck.LARGEST : ": ";
        String remedy = row.check().equals(StuckQueues.CHECK) || subject.equals("a batch")
                ? "'ftq doctor' has the remedy"
                : row.remedy();
        return new Finding(row.check(), subject, row.verdict(), row.finding().split(end, 2)[0], remedy);
    }

    /** The worst of all. */
    Verdict verdict() {
        return findings.stream()
                .map(Finding::verdict)
                .max(Comparator.naturalOrder())
                .orElse(Verdict.OK);
    }

    public Result result() {
        return TABLE.of("checks", findings, Field.onlyData("verdict", verdict()));
    }

    /** For people: each finding with a remedy, and below it what to do, the worst first. */
    public List<String> remedies() {
        return findings.stream()
                .filter(finding -> !finding.remedy().isEmpty())
                .sorted(Comparator.comparing(Finding::verdict).reversed())
                .flatMap(finding -> Stream.of(
                        (finding.verdict() == Verdict.OK ? "note" : finding.verdict()) + ": "
                                + TITLES.getOrDefault(finding.check(), finding.check()) + " " + finding.subject() + ": "
                                + finding.finding(),
                        "  " + finding.remedy()))
                .map(Visible::line)
                .toList();
    }

    /** Those that are well. */
    Report well() {
        return new Report(findings.stream()
                .filter(finding -> finding.verdict() == Verdict.OK)
                .toList());
    }
}
