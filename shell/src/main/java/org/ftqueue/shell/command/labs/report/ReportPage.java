package org.ftqueue.shell.command.labs.report;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.ftqueue.lab.page.Html;
import org.ftqueue.lab.page.HtmlPage;
import org.ftqueue.shell.command.test.TestRun;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.recording.JobCounts;
import org.ftqueue.shell.recording.Line;
import org.ftqueue.shell.recording.LostEntries;
import org.ftqueue.shell.recording.Recorder;
import org.ftqueue.shell.recording.Recording;

/**
 * The report of one run: its verdict, the timeline, and what was printed. The page has no script. Each part that can grow has a limit in
 * bytes; with those of {@link Timeline} they add up to less than 2 MB.
 */
final class ReportPage {
    private static final int FAILURE_BYTES = 6_000;
    private static final int SCRIPT_BYTES = 200_000;
    private static final int EVENT_BYTES = 150_000;
    private static final int PROGRAM_BYTES = 500_000;

    /** The events between the lines of all programs. */
    private static final int PROGRAM_EVENT_BYTES = 100_000;

    private static final int MAX_LOG_PICTURES = 3;
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss z", Locale.ROOT).withZone(ZoneId.systemDefault());

    private final TestRun run;
    private final Recorder recorder;
    private final Recording recording;

    private ReportPage(TestRun run, Recorder recorder) {
        this.run = run;
        this.recorder = recorder;
        this.recording = recorder.finish();
    }

    /** Ends the recording, and returns the page. */
    static String of(TestRun run, Recorder recorder) {
        ReportPage page = new ReportPage(run, recorder);
        return HtmlPage.withoutScript(
                page.verdict() + ": " + recorder.safe(run.name()), ReportPage.class, "test-report.css", page::write);
    }

    private String verdict() {
        return run.passed() ? "Passed" : run.code() == ExitCode.INTERRUPTED.code() ? "Interrupted" : "Failed";
    }

    private void write(Html html) {
        header(html);
        if (!run.passed()) {
            failure(html);
        }
        List<Line> script =
                merged(LineList.fit(recording.script(), SCRIPT_BYTES), LineList.fit(recording.events(), EVENT_BYTES));
        List<String> omissions = new ArrayList<>(recording.omissions());
        if (!recording.spans().isEmpty() || !recording.jobs().isEmpty()) {
            omissions.addAll(new Timeline(recording, script, html).write());
        }
        omissions.forEach(omission -> html.element("p", omission, "class", "notice", "role", "note"));
        lostEntries(html);
        if (!script.isEmpty()) {
            html.open("section").element("h2", "Commands and events");
            LineList.write(script, html);
            html.close().line();
        }
        programs(html);
    }

    private void header(Html html) {
        html.open("header", "class", verdict().toLowerCase(Locale.ROOT));
        html.open("h1").element("span", verdict(), "class", "verdict");
        html.text(" " + recorder.safe(run.name())).close();
        List<String> facts = new ArrayList<>(
                List.of(DATE.format(recording.began()), Times.seconds(run.took().toMillis())));
        run.seed().ifPresent(seed -> facts.add("seed " + seed));
        if (!recording.jobs().isEmpty()) {
            JobCounts all = recording.jobs().stream().reduce(JobCounts.NONE, JobCounts::then);
            facts.add(String.format(
                    Locale.ROOT,
                    "jobs: %,d finished, %,d redelivered, %,d dead-lettered, %,d unfinished",
                    all.finished(),
                    all.redelivered(),
                    all.deadLettered(),
                    all.unfinished()));
        }
        html.element("p", String.join(" · ", facts)).close().line();
    }

    private void failure(Html html) {
        String cause = recorder.safe(run.cause());
        html.open("section", "class", "cause").element("p", cause, "class", "message");
        List<String> details = detailsOf(cause);
        if (!details.isEmpty()) {
            html.element("pre", String.join("\n", details));
        }
        run.rerun()
                .ifPresent(command -> html.open("p")
                        .text("To repeat these faults: ")
                        .element("code", recorder.safe(command))
                        .close());
        html.close().line();
    }

    /** Returns the indented lines after the message, such as the expected and the actual result. */
    private List<String> detailsOf(String cause) {
        List<Line> script = recording.script();
        int message = script.stream().map(Line::text).toList().lastIndexOf("ftq: " + cause);
        List<Line> details = script.subList(message + 1, script.size()).stream()
                .takeWhile(line -> message >= 0 && line.text().startsWith("  "))
                .map(line -> line.withText(line.text().substring(2)))
                .toList();
        return LineList.fit(details, FAILURE_BYTES).stream().map(LineList::text).toList();
    }

    private void lostEntries(Html html) {
        List<LostEntries> lost = recording.lostEntries();
        if (lost.isEmpty()) {
            return;
        }
        html.open("section", "id", "lost").element("h2", "Log entries that were never committed");
        lost.stream().limit(MAX_LOG_PICTURES).forEach(entries -> LogPicture.write(entries, html));
        if (lost.size() > MAX_LOG_PICTURES) {
            html.element(
                    "p",
                    "The timeline has " + (lost.size() - MAX_LOG_PICTURES) + " more such cases.",
                    "class",
                    "caption");
        }
        html.close().line();
    }

    private void programs(Html html) {
        int count = recording.programs().size();
        // A program that prints little leaves its share to the others.
        List<Long> sizes = recording.programs().values().stream()
                .map(LineList::bytes)
                .sorted()
                .toList();
        long left = PROGRAM_BYTES;
        int small = 0;
        while (small < count - 1 && sizes.get(small) <= left / (count - small)) {
            left -= sizes.get(small++);
        }
        for (Map.Entry<String, List<Line>> program : recording.programs().entrySet()) {
            html.open("section", "id", "output-" + program.getKey()).element("h2", "Output of " + program.getKey());
            if (program.getValue().isEmpty()) {
                html.element("p", "It has printed nothing.");
            } else {
                LineList.write(
                        merged(
                                LineList.fit(program.getValue(), left / (count - small)),
                                LineList.fit(recording.events(), PROGRAM_EVENT_BYTES / count)),
                        html);
            }
            html.close().line();
        }
    }

    private static List<Line> merged(List<Line> printed, List<Line> events) {
        return Stream.concat(printed.stream(), events.stream())
                .sorted(Comparator.comparingLong(Line::order))
                .toList();
    }
}
