package org.ftqueue.lab.spacetime;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Where events and spans stand. Heights follow time, but what is written of two events of one process never overlaps: where
 * many happen at once, time is drawn longer. A later event never stands above an earlier one, at whichever process.
 */
final class Layout {
    private static final double TOP = Sheet.HEAD + 16;
    private static final double ROWS_GAP = 3;
    private static final double CLEAR_OF_ARROW = 8;
    private static final double LEAST_FALL = 10;
    private static final double LEAST_HEIGHT = 520;
    private static final double PIXELS_PER_EVENT = 24;

    /** A moment; an event or the beginning of a span unless both are null. */
    private record Row(long atNanos, Event event, Span span) {}

    private final SpaceTime run;
    private final Sheet sheet;
    private final TimeAxis axis;
    private final Map<String, Event> byId = new HashMap<>();
    private final Map<String, Placed.OfEvent> events = new HashMap<>();
    private final List<Placed.OfEvent> inOrder = new ArrayList<>();
    private final Map<Span, Placed.Caption> spanCaptions = new HashMap<>();
    private final Map<String, Double> columnEnds = new HashMap<>();
    private final Map<String, List<String>> senders = new HashMap<>();
    private final Set<String> sendsRight = new HashSet<>();
    private final Set<String> receivesFromRight = new HashSet<>();
    private double lowest = TOP;

    Layout(SpaceTime run, Sheet sheet) {
        this.run = run;
        this.sheet = sheet;
        run.events().forEach(event -> byId.put(event.id(), event));
        run.messages().forEach(this::note);
        List<Row> rows = rows();
        List<Long> moments = rows.stream().map(Row::atNanos).distinct().toList();
        axis = new TimeAxis(new TimeScale(moments, height()));
        double y = TOP;
        long before = 0;
        for (Row row : rows) {
            y += axis.scale().pixels(row.atNanos() - before);
            before = row.atNanos();
            if (row.event() != null) {
                y = place(row.event(), y);
            } else if (row.span() != null) {
                place(row.span(), y);
            }
            axis.add(row.atNanos(), y);
            lowest = Math.max(lowest, y);
        }
        columnEnds.values().forEach(end -> lowest = Math.max(lowest, end));
    }

    private void note(Message message) {
        String toProcess = toProcess(message);
        boolean rightwards = run.processes().indexOf(toProcess)
                > run.processes().indexOf(byId.get(message.from()).process());
        if (rightwards) {
            sendsRight.add(message.from());
        }
        if (message instanceof Message.Delivered delivered) {
            senders.computeIfAbsent(delivered.to(), id -> new ArrayList<>()).add(delivered.from());
            if (!rightwards) {
                receivesFromRight.add(delivered.to());
            }
        }
    }

    String toProcess(Message message) {
        if (message instanceof Message.Delivered delivered) {
            return byId.get(delivered.to()).process();
        }
        return message instanceof Message.Lost lost ? lost.toProcess() : ((Message.UnderWay) message).toProcess();
    }

    private List<Row> rows() {
        LongStream others = LongStream.concat(
                LongStream.of(0, run.endNanos()),
                LongStream.concat(
                        run.spans().stream().mapToLong(Span::toNanos),
                        run.messages().stream()
                                .filter(Message.Lost.class::isInstance)
                                .mapToLong(lost -> ((Message.Lost) lost).lostAtNanos())));
        return Stream.of(
                        run.events().stream().map(event -> new Row(event.atNanos(), event, null)),
                        run.spans().stream().map(span -> new Row(span.fromNanos(), null, span)),
                        others.mapToObj(at -> new Row(at, null, null)))
                .flatMap(row -> row)
                .sorted(Comparator.comparingLong(Row::atNanos))
                .toList();
    }

    private double height() {
        Map<String, Integer> counts = new HashMap<>();
        run.events().forEach(event -> counts.merge(event.process(), 1, Integer::sum));
        int most = counts.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        return Math.max(LEAST_HEIGHT, most * PIXELS_PER_EVENT);
    }

    /** Not above {@code least}. An arrow that leaves to the right falls, so the caption goes above it; and the other way round. */
    private double place(Event event, double least) {
        double x = sheet.x(run.processes().indexOf(event.process()));
        double halfWidth = Sheet.halfBadge(event);
        List<String> lines = wrap(event.label());
        double height = lines.size() * sheet.lineHeight();
        double top = -height / 2;
        if (sendsRight.contains(event.id())) {
            top = -height - (receivesFromRight.contains(event.id()) ? CLEAR_OF_ARROW : 0);
        } else if (receivesFromRight.contains(event.id())) {
            top = 0;
        }
        double end = columnEnds.getOrDefault(event.process(), Sheet.HEAD - ROWS_GAP);
        double y = Math.max(least, end + ROWS_GAP - Math.min(top, -Sheet.HALF_BADGE_HEIGHT));
        for (String sender : senders.getOrDefault(event.id(), List.of())) {
            y = Math.max(y, events.get(sender).y() + LEAST_FALL);
        }
        double left = x + halfWidth + 5;
        Placed.Caption caption =
                new Placed.Caption(lines, new Box(left, y + top, left + textWidth(lines), y + top + height));
        columnEnds.put(event.process(), y + Math.max(top + height, Sheet.HALF_BADGE_HEIGHT));
        Placed.OfEvent placed = new Placed.OfEvent(event, inOrder.size(), x, y, halfWidth, caption);
        events.put(event.id(), placed);
        inOrder.add(placed);
        return y;
    }

    /** What is written of a span stands beside it, below what is there. */
    private void place(Span span, double y) {
        List<String> lines = wrap(span.label());
        double left = sheet.x(run.processes().indexOf(span.process())) + Sheet.HALF_BADGE_HEIGHT + 5;
        double top = Math.max(y, columnEnds.getOrDefault(span.process(), y) + ROWS_GAP);
        double bottom = top + lines.size() * sheet.lineHeight();
        spanCaptions.put(span, new Placed.Caption(lines, new Box(left, top, left + textWidth(lines), bottom)));
        if (!lines.isEmpty()) {
            columnEnds.put(span.process(), bottom);
        }
    }

    private List<String> wrap(String label) {
        return DrawnText.wrap(DrawnText.clean(label), sheet.captionWidth(), sheet.fontSize(), sheet.lines());
    }

    private double textWidth(List<String> lines) {
        return lines.stream()
                .mapToDouble(line -> DrawnText.width(line, sheet.fontSize()))
                .max()
                .orElse(0);
    }

    SpaceTime run() {
        return run;
    }

    Sheet sheet() {
        return sheet;
    }

    TimeAxis axis() {
        return axis;
    }

    /** In the order of the run. */
    List<Placed.OfEvent> events() {
        return inOrder;
    }

    Placed.OfEvent placed(String eventId) {
        return events.get(eventId);
    }

    /** Where the lines of the processes end. */
    double bottom() {
        return lowest + 14;
    }

    /** Bars go from the last event of their process at their first moment to the last one at their end. */
    List<Placed.OfSpan> spans() {
        List<Placed.OfSpan> placed = new ArrayList<>();
        for (Span span : run.spans()) {
            double x = sheet.x(run.processes().indexOf(span.process())) - Sheet.LANE * lane(span, placed);
            double from = y(span.process(), span.fromNanos());
            double to = Math.max(from + 2, y(span.process(), span.toNanos()));
            placed.add(new Placed.OfSpan(span, new Box(x - 3.5, from, x + 3.5, to), spanCaptions.get(span)));
        }
        return placed;
    }

    /** Besides the bars that are there; that a process is down is drawn in its line. */
    private int lane(Span span, List<Placed.OfSpan> placed) {
        if (span.kind() == Span.Kind.DOWN) {
            return 0;
        }
        long beside = placed.stream()
                .map(Placed.OfSpan::span)
                .filter(other -> other.kind() != Span.Kind.DOWN
                        && other.process().equals(span.process())
                        && other.toNanos() > span.fromNanos()
                        && other.fromNanos() < span.toNanos())
                .count();
        return (int) (beside % sheet.lanes());
    }

    private double y(String process, long atNanos) {
        return inOrder.stream()
                .filter(event -> event.event().atNanos() == atNanos
                        && event.event().process().equals(process))
                .mapToDouble(Placed.OfEvent::y)
                .max()
                .orElseGet(() -> axis.y(atNanos));
    }
}
