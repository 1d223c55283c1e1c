package org.ftqueue.shell.recording;

/**
 * A line that was printed, or an event in words.
 *
 * @param order among all lines of one recording, of which many can have the same time
 * @param count 1, or the number of lines that an {@link Kind#OMITTED} line stands for
 */
public record Line(long order, long atMillis, Kind kind, String text, long count) {
    /** Where a line comes from. */
    public enum Kind {
        /** A line of the script, after {@code ftq> }. */
        COMMAND,
        OUTPUT,
        FAULT,
        REPAIR,
        /** A new leader, or overwritten log entries. */
        CLUSTER,
        /** A program has started or exited. */
        PROGRAM,
        /** Marks a gap, and has no text. */
        OMITTED
    }

    /** Returns the same line with another text. */
    public Line withText(String other) {
        return new Line(order, atMillis, kind, other, count);
    }

    /** Returns the mark for a gap that begins with this line. */
    public Line omitted(long lines) {
        return new Line(order, atMillis, Kind.OMITTED, "", lines);
    }
}
