package org.ftqueue.lab.spacetime;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What is said of the parts of a diagram when they are pointed at. */
final class EventText {
    private static final double NANOS_PER_SECOND = 1e9;

    /** A page of thousands of events must still open. */
    private static final int MOST_CHARACTERS = 400;

    private static final int MOST_LINES = 12;

    private EventText() {}

    static String kind(Event.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    static String kind(Span.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Lines, the first of which names the event.
     *
     * @param dependencies those that it depends on
     */
    static String of(Event event, List<Event> dependencies) {
        List<String> lines = new ArrayList<>();
        lines.add(name(event));
        lines.add(kind(event.kind()) + " at " + seconds(event.atNanos())
                + (event.lamport().isPresent()
                        ? ", Lamport time " + event.lamport().getAsLong()
                        : ""));
        lines.addAll(event.details());
        dependencies.forEach(dependency -> lines.add("depends on " + name(dependency)));
        return joined(lines);
    }

    private static String name(Event event) {
        return event.process() + ": " + (event.label().isBlank() ? kind(event.kind()) : event.label());
    }

    static String of(Span span) {
        List<String> lines = new ArrayList<>();
        lines.add(span.process() + ": " + (span.label().isBlank() ? kind(span.kind()) : span.label()));
        lines.add("%s from %s to %s, %s"
                .formatted(
                        kind(span.kind()),
                        seconds(span.fromNanos()),
                        seconds(span.toNanos()),
                        seconds(span.toNanos() - span.fromNanos())));
        lines.addAll(span.details());
        return joined(lines);
    }

    static String of(Message message, Event sent, String toProcess, String became) {
        String label = message.label().isBlank() ? "message" : message.label();
        return joined(List.of(
                label, "sent by " + sent.process() + " at " + seconds(sent.atNanos()) + " to " + toProcess, became));
    }

    private static String joined(List<String> lines) {
        List<String> plain = new ArrayList<>();
        for (String line : lines.subList(0, Math.min(lines.size(), MOST_LINES))) {
            plain.add(line(line));
        }
        if (lines.size() > MOST_LINES) {
            plain.add("… and " + (lines.size() - MOST_LINES) + " lines more");
        }
        return String.join("\n", plain);
    }

    /** One line of bounded length. */
    static String line(String text) {
        return DrawnText.cut(DrawnText.clean(text), MOST_CHARACTERS);
    }

    /** Such as {@code 1.25 s}, to the microsecond. */
    static String seconds(long nanos) {
        return decimal(nanos / NANOS_PER_SECOND, 6) + " s";
    }

    /** Without zeros at the end. */
    static String decimal(double number, int mostDigits) {
        return String.format(Locale.ROOT, "%." + mostDigits + "f", number).replaceFirst("\\.?(?<!0)0+$", "");
    }
}
