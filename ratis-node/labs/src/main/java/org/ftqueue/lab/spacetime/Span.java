package org.ftqueue.lab.spacetime;

import java.util.List;
import java.util.Objects;

/**
 * A state in which a process was for a while.
 *
 * @param fromNanos since the beginning of the run
 * @param toNanos   its end, or that of the record
 * @param label     a few words, drawn beside it; may be empty
 * @param details   lines that are shown when it is pointed at
 */
public record Span(String process, long fromNanos, long toNanos, Kind kind, String label, List<String> details) {

    public enum Kind {
        /** Something that arrived is held back. */
        STALL,
        /** Nothing is done, by intention. */
        WAIT,
        /** The process does not run. */
        DOWN,
        /** The process has the turn, which no other process has at that time. */
        TURN
    }

    public Span {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(label, "label");
        if (process.isBlank()) {
            throw new IllegalArgumentException("a span has a process");
        }
        if (fromNanos < 0 || toNanos < fromNanos) {
            throw new IllegalArgumentException(
                    "a span of %s lasts from %d to %d ns".formatted(process, fromNanos, toNanos));
        }
        details = List.copyOf(details);
    }

    /** Without details. */
    public static Span of(String process, long fromNanos, long toNanos, Kind kind, String label) {
        return new Span(process, fromNanos, toNanos, kind, label, List.of());
    }
}
