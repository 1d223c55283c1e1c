package org.ftqueue.shell.command.labs.report;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.lab.page.Html;
import org.ftqueue.shell.recording.FirstAndLast;
import org.ftqueue.shell.recording.JobCounts;
import org.ftqueue.shell.recording.Line;
import org.ftqueue.shell.recording.LostEntries;
import org.ftqueue.shell.recording.Recording;
import org.ftqueue.shell.recording.Span;
import org.ftqueue.shell.render.Fitting;

/** Draws a recording as lanes over one time axis: faults, commands, each node, link and program, and the jobs. */
final class Timeline {
    private static final int FAULT_BYTES = 80_000;
    private static final int COMMAND_BYTES = 100_000;

    /** Of all nodes, links and programs together. */
    private static final int SUBJECT_BYTES = 400_000;

    private static final int MAX_SUBJECTS = 40;
    private static final int MAX_COLUMNS = 400;
    private static final int MAX_LABEL_CHARS = 120;

    /** With more faults, their lines would cover the lanes. */
    private static final int MAX_FAULT_LINES = 30;

    /** With more faults, only the end of a bar shows a repair. */
    private static final int MAX_LABELLED_REPAIRS = 4;

    private static final int MAX_FAULT_ROWS = 3;
    private static final double PERCENT_OF_A_LABEL = 14;
    private static final Set<Span.Kind> COMMANDS = EnumSet.of(Span.Kind.COMMAND, Span.Kind.FAILED_COMMAND);
    private static final Set<Span.Kind> ROLES = EnumSet.of(Span.Kind.LEADER, Span.Kind.FOLLOWER, Span.Kind.NO_LEADER);

    private final Recording recording;
    private final Html html;
    private final TimeAxis axis;

    /** The id of each shown line of the script, by its time. */
    private final NavigableMap<Long, String> lineIds = new TreeMap<>();

    private final List<String> omissions = new ArrayList<>();
    private long omittedBars;

    /**
     * Creates the timeline, which leaves out the start of the cluster.
     *
     * @param script the list to which the commands link
     */
    Timeline(Recording recording, List<Line> script, Html html) {
        this.recording = recording;
        this.html = html;
        long fromMillis = recording.clusterMillis() / 1_000 * 1_000;
        // The margin has space for a bar at the very end.
        long marginMillis = Math.max(10, (recording.endMillis() - fromMillis) / 50);
        this.axis = new TimeAxis(fromMillis, recording.endMillis() + marginMillis);
        for (int index = 0; index < script.size(); index++) {
            if (script.get(index).kind() == Line.Kind.COMMAND) {
                lineIds.put(script.get(index).atMillis(), LineList.id(index));
            }
        }
    }

    /** Writes the section, and returns sentences that say what it has left out. */
    List<String> write() {
        html.open("section", "class", "timeline").element("h2", "Timeline");
        for (int zoom : TimeAxis.ZOOMS) {
            String id = "zoom" + zoom;
            if (zoom == 1) {
                html.empty("input", "type", "radio", "name", "zoom", "id", id, "checked", "");
            } else {
                html.empty("input", "type", "radio", "name", "zoom", "id", id);
            }
            html.element("label", zoom + "×", "for", id, "title", "Zoom");
        }
        html.open("div", "class", "scroll", "tabindex", "0", "role", "region", "aria-label", "Timeline");
        html.open("div", "class", "lanes").line();
        lane("axis", name -> {}, () -> axis.write(html));
        faults();
        commands();
        subjects();
        jobs();
        html.close().close();
        legend();
        html.close().line();
        if (omittedBars > 0) {
            omissions.add(
                    String.format(Locale.ROOT, "%,d bars are left out of the middle of crowded lanes.", omittedBars));
        }
        return omissions;
    }

    private void lane(String style, Consumer<Html> name, Runnable content) {
        html.open("div", "class", "lane " + style).open("div", "class", "name");
        name.accept(html);
        html.close().open("div", "class", "rows");
        content.run();
        html.close().close().line();
    }

    /** Each label reaches to the next one in its row, so labels never overlap, at any width. */
    private void faults() {
        List<Line> faults = recording.events().stream()
                .filter(line -> line.kind() == Line.Kind.FAULT)
                .toList();
        if (faults.isEmpty()) {
            return;
        }
        List<List<Line>> rows = new ArrayList<>();
        recording.events().stream()
                .filter(line -> line.kind() == Line.Kind.FAULT
                        || (line.kind() == Line.Kind.REPAIR && faults.size() <= MAX_LABELLED_REPAIRS))
                .forEach(fault -> rowFor(fault, rows).add(fault));
        lane(faults.size() <= MAX_FAULT_LINES ? "faults few" : "faults", name -> name.text("faults"), () -> {
            for (List<Line> row : rows) {
                List<String> flags = new ArrayList<>();
                for (int i = 0; i < row.size(); i++) {
                    Line fault = row.get(i);
                    long untilMillis = i + 1 < row.size() ? row.get(i + 1).atMillis() : axis.toMillis();
                    String text = Fitting.cut(fault.text(), MAX_LABEL_CHARS);
                    flags.add(new Html()
                            .open(
                                    "i",
                                    "class",
                                    fault.kind() == Line.Kind.FAULT ? "fault" : "repair",
                                    "style",
                                    axis.place(fault.atMillis(), untilMillis),
                                    "title",
                                    Times.seconds(fault.atMillis()) + ": " + text)
                            .element("span", text)
                            .close()
                            .toString());
                }
                row(flags, FAULT_BYTES / rows.size());
            }
        });
    }

    /** Returns the first row with space for a label, or a new one, or the one with most space. */
    private List<Line> rowFor(Line fault, List<List<Line>> rows) {
        ToLongFunction<List<Line>> lastMillis = row -> row.get(row.size() - 1).atMillis();
        for (List<Line> row : rows) {
            if (axis.percent(fault.atMillis()) - axis.percent(lastMillis.applyAsLong(row)) >= PERCENT_OF_A_LABEL) {
                return row;
            }
        }
        if (rows.size() < MAX_FAULT_ROWS) {
            rows.add(new ArrayList<>());
            return rows.get(rows.size() - 1);
        }
        return rows.stream().min(Comparator.comparingLong(lastMillis)).orElseThrow();
    }

    private void commands() {
        List<String> bars = new ArrayList<>();
        for (Span span : recording.spans()) {
            if (COMMANDS.contains(span.kind()) && span.toMillis() >= axis.fromMillis()) {
                Map.Entry<Long, String> line = lineIds.floorEntry(span.fromMillis());
                bars.add(bar(span, line == null ? "" : line.getValue()));
            }
        }
        lane("commands", name -> name.text("commands"), () -> row(bars, COMMAND_BYTES));
    }

    /** Nodes come first, then links, then programs. */
    private void subjects() {
        Map<String, List<Span>> bySubject = recording.spans().stream()
                .filter(span -> !COMMANDS.contains(span.kind()))
                .collect(Collectors.groupingBy(Span::subject));
        List<String> programs = List.copyOf(recording.programs().keySet());
        List<String> subjects = bySubject.keySet().stream()
                .sorted(Comparator.<String>comparingInt(programs::indexOf)
                        .thenComparing(subject -> bySubject.getOrDefault(subject, List.of()).stream()
                                .noneMatch(span -> ROLES.contains(span.kind())))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(MAX_SUBJECTS)
                .toList();
        if (subjects.size() < bySubject.size()) {
            omissions.add(bySubject.size() - subjects.size() + " lanes of nodes, links or programs are left out.");
        }
        for (String subject : subjects) {
            subject(subject, bySubject.getOrDefault(subject, List.of()), SUBJECT_BYTES / subjects.size());
        }
    }

    /** The first row has the process, the second its network, and the third its log. */
    private void subject(String subject, List<Span> spans, int maxBytes) {
        List<String> process = new ArrayList<>();
        List<String> network = new ArrayList<>();
        spans.stream()
                .sorted(Comparator.comparingLong(Span::fromMillis))
                .forEach(span -> (span.kind() == Span.Kind.NETWORK ? network : process).add(bar(span, "")));
        List<String> log = recording.lostEntries().stream()
                .filter(lost -> lost.node().equals(subject))
                .map(this::bar)
                .toList();
        String shown = Fitting.cut(subject, MAX_LABEL_CHARS);
        long bars = (long) process.size() + network.size() + log.size();
        lane(
                "subject",
                name -> {
                    if (recording.programs().containsKey(subject)) {
                        name.element("a", shown, "href", "#output-" + subject);
                    } else {
                        name.text(shown);
                    }
                },
                () -> Stream.of(process, network, log)
                        .filter(row -> !row.isEmpty())
                        .forEach(row -> row(row, maxBytes * (long) row.size() / bars)));
    }

    private String bar(Span span, String targetId) {
        return bar(style(span.kind()), span.fromMillis(), span.toMillis(), span.text(), targetId);
    }

    private String bar(LostEntries lost) {
        String end = lost.overwrittenMillis().isPresent() ? ", then overwritten" : "";
        return bar(
                "lost",
                lost.sinceMillis(),
                lost.overwrittenMillis().orElse(recording.endMillis()),
                lost.entries() + " of term " + lost.term() + ": not committed" + end,
                "lost");
    }

    private String bar(String style, long fromMillis, long toMillis, String text, String targetId) {
        String label = Fitting.cut(text, MAX_LABEL_CHARS);
        String title = Times.exact(fromMillis) + "–" + Times.exact(toMillis) + " s: " + label;
        String place = axis.place(fromMillis, toMillis);
        Html bar = targetId.isEmpty()
                ? new Html().open("i", "class", style, "style", place, "title", title)
                : new Html().open("a", "class", style, "style", place, "title", title, "href", "#" + targetId);
        return bar.element("span", label).close().toString();
    }

    private void row(List<String> bars, long maxBytes) {
        FirstAndLast<String> kept = new FirstAndLast<>(maxBytes);
        bars.forEach(bar -> kept.add(bar, bar.getBytes(StandardCharsets.UTF_8).length, 1));
        omittedBars += kept.omitted();
        html.open("div", "class", "row");
        kept.items().forEach(html::markup);
        html.close();
    }

    private void jobs() {
        int first = (int) (axis.fromMillis() / 1_000);
        List<JobCounts> seconds = recording.jobs();
        if (seconds.stream().allMatch(JobCounts.NONE::equals)) {
            return;
        }
        int secondsEach = (seconds.size() - first + MAX_COLUMNS - 1) / MAX_COLUMNS;
        List<JobCounts> columns = new ArrayList<>();
        for (int second = first; second < seconds.size(); second += secondsEach) {
            columns.add(seconds.subList(second, Math.min(seconds.size(), second + secondsEach)).stream()
                    .reduce(JobCounts.NONE, JobCounts::then));
        }
        String unit = secondsEach == 1 ? " a second" : " in " + secondsEach + " s";
        columns("finished", unit, columns, JobCounts::finished, secondsEach);
        columns("redelivered", unit, columns, JobCounts::redelivered, secondsEach);
        if (columns.stream().anyMatch(column -> column.deadLettered() > 0)) {
            columns("dead-lettered", unit, columns, JobCounts::deadLettered, secondsEach);
        }
        columns("unfinished", "", columns, JobCounts::unfinished, secondsEach);
    }

    private void columns(
            String title, String unit, List<JobCounts> columns, ToLongFunction<JobCounts> figure, int secondsEach) {
        long most = columns.stream().mapToLong(figure).max().orElse(0);
        String scale = most == 0 ? "none" : String.format(Locale.ROOT, "up to %,d%s", most, unit);
        lane(
                "jobs " + title,
                name -> name.text(title.equals("finished") ? "jobs finished" : title)
                        .element("small", scale),
                () -> {
                    html.open("div", "class", "row");
                    for (int i = 0; i < columns.size(); i++) {
                        long count = figure.applyAsLong(columns.get(i));
                        long from = axis.fromMillis() + 1_000L * i * secondsEach;
                        if (count > 0) {
                            String place =
                                    axis.place(from, Math.min(recording.endMillis(), from + 1_000L * secondsEach))
                                            + ";--h:" + 100 * count / most;
                            html.open("i", "style", place, "title", from / 1_000 + " s: " + count + " " + title);
                            html.element("span", Long.toString(count)).close();
                        }
                    }
                    html.close();
                });
    }

    private void legend() {
        Set<Span.Kind> kinds = recording.spans().stream().map(Span::kind).collect(Collectors.toSet());
        html.open("ul", "class", "key");
        for (Span.Kind kind : Span.Kind.values()) {
            String meaning = switch (kind) {
                case COMMAND -> "";
                case FAILED_COMMAND -> "failed command";
                case LEADER -> "leader";
                case FOLLOWER -> "follower";
                case NO_LEADER -> "knows no leader";
                case RUNNING -> "program runs";
                case CRASHED -> "exited with an error";
                case DOWN -> "killed or stopped";
                case PAUSED -> "paused";
                case NETWORK -> "network fault";
            };
            if (kinds.contains(kind) && !meaning.isEmpty()) {
                html.open("li")
                        .element("i", "", "class", style(kind))
                        .text(meaning)
                        .close();
            }
        }
        if (!recording.lostEntries().isEmpty()) {
            html.open("li")
                    .element("i", "", "class", "lost")
                    .text("log entries that are never committed")
                    .close();
        }
        if (kinds.stream().anyMatch(ROLES::contains)) {
            html.open("li")
                    .element("i", "", "class", "silent")
                    .text("no answer")
                    .close();
        }
        html.close();
    }

    private static String style(Span.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
