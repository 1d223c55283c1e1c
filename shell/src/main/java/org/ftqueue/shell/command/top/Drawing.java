package org.ftqueue.shell.command.top;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.shell.command.top.Lines.Title;
import org.ftqueue.shell.command.top.ListedQueues.Held;
import org.ftqueue.shell.environment.FullScreen.Emphasis;
import org.ftqueue.shell.environment.FullScreen.Line;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.DisplayWidth;

/**
 * The picture of a sample: the cluster, its nodes, its queues, and what keys do. A pure function of what is to be seen
 * and how large the screen is.
 */
final class Drawing {
    static final int FEWEST_COLUMNS = 30;
    static final int FEWEST_ROWS = 7;

    /** Below it, every line is needed for something. */
    private static final int ROWS_WITH_GAPS = 16;

    private static final int HEADER = 2;
    private static final int FOOTER = 1;
    /** A title and two queues are worth more than all nodes. */
    private static final int QUEUES_AT_LEAST = 3;

    private static final String KEYS =
            "q quit  space pause  b busy  s size  a age  p push  o pop  l label  arrows, pages scroll";

    private static final List<Title> NODE_TITLES = List.of(
            new Title("node", 0, true, 4),
            new Title("role", 0, true, 9),
            new Title("state", 1, true, 11),
            new Title("term", 5, false, 4),
            new Title("applied", 4, false, 9),
            new Title("lag", 2, false, 5),
            new Title("applied/s", 3, false, 9),
            new Title("pending", 6, false, 7),
            new Title("heard", 1, false, 6));

    /** Below it, labels need the room more than some numbers do. */
    private static final int WIDE_COLUMNS = 120;

    /** @param wide only where there is much room */
    private record QueueColumn(Title title, boolean wide, Function<QueueRow, String> cell) {}

    /** Shown, as {@link #FAILED}, only if an attempt has failed in some queue. */
    private static final QueueColumn ACKNOWLEDGED = new QueueColumn(
            new Title("acknowledged", 6, false, 12),
            true,
            queue -> Figures.whole(queue.outcome(QueueOutcomes::acknowledged)));

    private static final QueueColumn FAILED = new QueueColumn(
            new Title("failed", 2, false, 6), false, queue -> Figures.whole(queue.outcome(QueueOutcomes::failed)));

    /** Shown, as {@link #RUN} and {@link #DRAIN}, only if some queue has recent jobs. */
    private static final QueueColumn WAIT = timeColumn("wait p95", 2, false, "waitP95Millis");

    private static final QueueColumn RUN = timeColumn("run p95", 1, false, "runP95Millis");
    private static final QueueColumn DRAIN = timeColumn("empty in", 4, true, "drainMillis");

    /** Shown only if some queue is not healthy. */
    private static final QueueColumn CAUSE = new QueueColumn(
            new Title("cause", 1, false, 5),
            false,
            queue -> queue.diagnosis().map(Diagnosis::cause).orElse("-"));

    private static final List<QueueColumn> QUEUE_COLUMNS = List.of(
            new QueueColumn(new Title("ready", 0, false, 9), false, queue -> Long.toString(queue.size())),
            new QueueColumn(new Title("leased", 2, false, 6), false, queue -> Figures.whole(queue.held(Held::leased))),
            new QueueColumn(
                    new Title("delayed", 2, false, 7), false, queue -> Figures.whole(queue.held(Held::delayed))),
            new QueueColumn(new Title("dead", 1, false, 5), false, queue -> Figures.whole(queue.held(Held::dead))),
            ACKNOWLEDGED,
            FAILED,
            new QueueColumn(
                    new Title("oldest", 1, false, 7),
                    false,
                    queue -> Figures.time(
                            queue.size() == 0 ? OptionalLong.empty() : queue.held(Held::oldestReadyMillis))),
            WAIT,
            RUN,
            DRAIN,
            new QueueColumn(new Title("waiting", 6, false, 7), true, queue -> Figures.whole(queue.held(Held::waiting))),
            new QueueColumn(new Title("bytes", 5, false, 10), true, queue -> Figures.bytes(queue.bytes())),
            new QueueColumn(new Title("pushes/s", 3, false, 8), false, queue -> Figures.rate(queue.pushesPerSecond())),
            new QueueColumn(new Title("pops/s", 3, false, 8), false, queue -> Figures.rate(queue.popsPerSecond())),
            new QueueColumn(new Title("growth/s", 4, false, 8), true, queue -> Figures.growth(queue.growth())),
            CAUSE,
            // The last column, because characters that are twice as wide would push others out of line.
            new QueueColumn(new Title("queue", 0, true, 5), false, queue -> Cell.visible(queue.label())));

    private final Overview overview;
    private final View view;
    private final int columns;
    private final int rows;
    private final int gap;

    /**
     * What the person chose to see.
     *
     * @param offset   queues above the first one shown
     * @param interval between two samples
     */
    record View(Sort sort, int offset, boolean paused, boolean help, Duration interval) {
        static View of(Sort sort, Duration interval) {
            return new View(sort, 0, false, false, interval);
        }
    }

    Drawing(Overview overview, View view, int columns, int rows) {
        this.overview = overview;
        this.view = view;
        this.columns = columns;
        this.rows = rows;
        this.gap = rows >= ROWS_WITH_GAPS ? 1 : 0;
    }

    /** At most as many lines as the screen has rows, none longer than it has columns. */
    List<Line> lines() {
        if (columns < FEWEST_COLUMNS || rows < FEWEST_ROWS) {
            String line = "needs " + FEWEST_COLUMNS + "x" + FEWEST_ROWS + ", this is " + columns + "x" + rows;
            return List.of(new Line(DisplayWidth.cut(line, columns), Emphasis.WARNING));
        }
        List<Line> lines = body();
        while (lines.size() < rows - FOOTER) {
            lines.add(Line.of(""));
        }
        lines.add(footer());
        return lines;
    }

    /** The same without keys, as long as it needs to be, for where nothing can be drawn on. */
    static List<Line> block(Overview overview, View view, int columns) {
        int enough = HEADER + FOOTER + overview.nodes().size() + overview.rows().size() + ROWS_WITH_GAPS;
        return new Drawing(overview, view, columns, enough).body();
    }

    private List<Line> body() {
        List<Line> lines = new ArrayList<>(header());
        gap(lines);
        lines.addAll(nodes());
        gap(lines);
        lines.addAll(queues());
        return lines;
    }

    private void gap(List<Line> lines) {
        for (int i = 0; i < gap; i++) {
            lines.add(Line.of(""));
        }
    }

    private List<Line> header() {
        Health health = overview.health();
        List<String> cutOff = health.cutOff();
        String answering =
                health.view().countOfAnswering() + (cutOff.isEmpty() ? "" : ", cut off: " + String.join(" ", cutOff));
        String availability = health.leader()
                .map(leader -> leader.id() + " leads, term " + Figures.whole(overview.term()))
                .orElse(health.availability().words().toUpperCase(Locale.ROOT));
        String first = Lines.joined(
                List.of(overview.cluster().orElse("?") + ": " + availability, answering, change()), columns);
        List<String> totals = new ArrayList<>(List.of(
                "queues " + Figures.whole(overview.queues()),
                "items " + Figures.whole(overview.items()),
                "pushes " + Figures.rate(overview.pushesPerSecond()) + "/s",
                "pops " + Figures.rate(overview.popsPerSecond()) + "/s",
                Figures.bytes(overview.bytes())));
        long stuck = overview.rows().stream().filter(QueueRow::isStuck).count();
        if (stuck > 0) {
            totals.add(1, "STUCK " + stuck);
        }
        round(totals);
        return List.of(
                new Line(first, health.leader().isPresent() && cutOff.isEmpty() ? Emphasis.NONE : Emphasis.WARNING),
                Line.of(Lines.joined(totals, columns)));
    }

    private String change() {
        if (overview.sinceChangeMillis().isEmpty()) {
            return "no change seen";
        }
        return overview.sinceChangeMillis().getAsLong() == 0
                ? "changing"
                : "last change " + Figures.time(overview.sinceChangeMillis()) + " ago";
    }

    /** Many queues are not listed anew for every picture; then it must say so. */
    private void round(List<String> totals) {
        OptionalLong round = overview.roundMillis();
        if (overview.listed() < overview.queues().orElse(0) && round.isEmpty()) {
            totals.add("listed " + overview.listed() + " so far");
        } else if (round.orElse(0) > 2 * view.interval().toMillis()) {
            totals.add("each listed every " + Figures.time(round));
        }
    }

    private List<Line> nodes() {
        List<NodeRow> all = overview.nodes();
        int room = Math.max(1, rows - HEADER - FOOTER - 2 * gap - 1 - QUEUES_AT_LEAST);
        boolean cut = all.size() > room;
        List<NodeRow> shown = cut ? all.subList(0, room - 1) : all;
        List<String> texts =
                Lines.of(NODE_TITLES, shown.stream().map(Drawing::cells).toList(), columns);
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(texts.get(0), Emphasis.TITLE));
        for (int i = 0; i < shown.size(); i++) {
            boolean well = !shown.get(i).health().isMissing();
            lines.add(new Line(texts.get(i + 1), well ? Emphasis.NONE : Emphasis.WARNING));
        }
        if (cut) {
            lines.add(Line.of(DisplayWidth.cut("… and " + (all.size() - shown.size()) + " more nodes", columns)));
        }
        return lines;
    }

    private static List<String> cells(NodeRow node) {
        return List.of(
                node.name(),
                node.role(),
                node.state(),
                Figures.whole(node.term()),
                Figures.whole(node.applied()),
                Figures.whole(node.lag()),
                Figures.rate(node.appliedPerSecond()),
                Figures.whole(node.pending()),
                Figures.time(node.health().lastHeardMillis()));
    }

    private List<Line> queues() {
        boolean failures = overview.rows().stream()
                .anyMatch(queue -> queue.outcome(QueueOutcomes::failed).orElse(0) > 0);
        boolean timed = overview.rows().stream()
                .anyMatch(queue -> queue.time("waitP95Millis").isPresent()
                        || queue.time("runP95Millis").isPresent());
        boolean troubled = overview.rows().stream()
                .anyMatch(queue ->
                        queue.diagnosis().filter(found -> !found.healthy()).isPresent());
        List<QueueColumn> shown = QUEUE_COLUMNS.stream()
                .filter(column -> troubled || !column.equals(CAUSE))
                .filter(column -> timed || !List.of(WAIT, RUN, DRAIN).contains(column))
                .filter(column -> failures || !List.of(ACKNOWLEDGED, FAILED).contains(column))
                .filter(column -> columns >= WIDE_COLUMNS || !column.wide())
                .toList();
        List<List<String>> cells = shownQueues().stream()
                .map(queue ->
                        shown.stream().map(column -> column.cell().apply(queue)).toList())
                .toList();
        List<Line> lines = new ArrayList<>();
        for (String text : Lines.of(shown.stream().map(QueueColumn::title).toList(), cells, columns)) {
            lines.add(new Line(text, lines.isEmpty() ? Emphasis.TITLE : Emphasis.NONE));
        }
        return lines;
    }

    private static QueueColumn timeColumn(String title, int rank, boolean wide, String name) {
        return new QueueColumn(
                new Title(title, rank, false, title.length()), wide, queue -> Figures.time(queue.time(name)));
    }

    private List<QueueRow> shownQueues() {
        Comparator<QueueRow> order = view.sort().order();
        return overview.rows().stream()
                .sorted(order)
                .skip(offset())
                .limit(queueRoom())
                .toList();
    }

    /** How many queues one page shows. */
    int queueRoom() {
        int nodeLines = nodes().size();
        return Math.max(0, rows - HEADER - FOOTER - 2 * gap - nodeLines - 1);
    }

    /** The chosen one, or what is left of it if queues have gone meanwhile. */
    int offset() {
        return Math.max(0, Math.min(view.offset(), overview.rows().size() - queueRoom()));
    }

    private Line footer() {
        if (view.help()) {
            return new Line(DisplayWidth.cut(KEYS, columns), Emphasis.TITLE);
        }
        int from = offset() + 1;
        int to = Math.min(offset() + queueRoom(), overview.rows().size());
        String shown = overview.rows().isEmpty()
                ? "no queues"
                : from + "-" + to + " of " + overview.rows().size();
        List<String> parts = new ArrayList<>(List.of(shown + ", " + view.sort().title(), "q quit", "? keys"));
        if (view.paused()) {
            parts.add(0, "PAUSED");
        }
        if (overview.rows().stream()
                .flatMap(queue -> queue.diagnosis().stream())
                .anyMatch(found -> found.cause().equals("groupHeld"))) {
            parts.add("groupHeld: ftq queue retry LABEL ID");
            parts.add("'ftq queue show LABEL' names the ID");
        }
        return Line.of(Lines.joined(parts, columns));
    }
}
