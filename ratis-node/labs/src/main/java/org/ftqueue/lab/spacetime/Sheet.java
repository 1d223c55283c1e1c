package org.ftqueue.lab.spacetime;

import java.util.stream.Stream;

/**
 * The measures of a drawing, in pixels. Time runs down, a process is a vertical line, and what is written of its events stands
 * to the right of the line.
 *
 * @param axis       width of the time axis
 * @param column     from one process to the next
 * @param fontSize   of what is written
 * @param halfBadge  half the width of the widest badge, which has the Lamport time in it
 * @param margin     between what belongs to different columns
 * @param lines      of one caption, at most
 * @param lanes      bars of spans beside each other, at most
 * @param processes  number of them
 */
record Sheet(
        double axis,
        double column,
        double fontSize,
        double halfBadge,
        double margin,
        int lines,
        int lanes,
        int processes) {
    static final double HALF_BADGE_HEIGHT = 9;
    static final double HEAD = 44;
    static final double LANE = 9;
    static final double BADGE_FONT_SIZE = 11;

    private static final double WIDE_PIXELS = 1200;
    private static final double WIDE_COLUMN = 150;
    private static final double WIDEST_COLUMN = 260;
    private static final double NARROW_PIXELS = 378;
    private static final double NARROWEST_COLUMN = 62;
    private static final double WIDEST_NAME = 120;
    private static final int LONGEST_CAPTION = 40;
    private static final int MOST_LANES = 3;

    /** For a slide or a desktop. */
    static Sheet wide(SpaceTime run) {
        double font = 13;
        double axis = 64;
        double margin = 8;
        double half = halfBadge(run);
        int processes = run.processes().size();
        double needed = Stream.of(
                                run.processes().stream(),
                                run.events().stream().map(Event::label),
                                run.spans().stream().map(Span::label))
                        .flatMap(labels -> labels)
                        .mapToDouble(label -> DrawnText.width(DrawnText.cut(label, LONGEST_CAPTION), font))
                        .max()
                        .orElse(0)
                + 2 * half
                + 2 * margin
                + (lanes(run) - 1) * LANE;
        double share = Math.max(NARROWEST_COLUMN + 2 * half, (WIDE_PIXELS - axis) / processes);
        double column = Math.min(Math.min(share, WIDEST_COLUMN), Math.max(WIDE_COLUMN, needed));
        return new Sheet(axis, column, font, half, margin, 2, lanes(run), processes);
    }

    /** For a telephone held upright: up to five processes need no scrolling sideways. */
    static Sheet narrow(SpaceTime run) {
        double axis = 42;
        int processes = run.processes().size();
        double half = halfBadge(run);
        double column = Math.max(NARROWEST_COLUMN, (NARROW_PIXELS - axis + half) / (processes + 0.5));
        return new Sheet(axis, column, 11, half, 4, 3, lanes(run), processes);
    }

    private static double halfBadge(SpaceTime run) {
        return run.events().stream().mapToDouble(Sheet::halfBadge).max().orElse(HALF_BADGE_HEIGHT);
    }

    /** Round for up to two digits, then as wide as its number; small if there is none. */
    static double halfBadge(Event event) {
        if (event.lamport().isEmpty()) {
            return HALF_BADGE_HEIGHT * 2 / 3;
        }
        double number = DrawnText.width(Long.toString(event.lamport().getAsLong()), BADGE_FONT_SIZE);
        return Math.max(HALF_BADGE_HEIGHT, number / 2 + 3);
    }

    /** How many spans of one process go on at the same time. */
    private static int lanes(SpaceTime run) {
        int most = 1;
        for (Span span : run.spans()) {
            most = Math.max(most, (int) run.spans().stream()
                    .filter(other -> other.process().equals(span.process())
                            && other.fromNanos() <= span.fromNanos()
                            && other.toNanos() > span.fromNanos())
                    .count());
        }
        return Math.min(most, MOST_LANES);
    }

    double x(int process) {
        double first = Math.min(column / 2, 2 * margin + Math.max(halfBadge, nameWidth() / 2) + (lanes - 1) * LANE);
        return axis + first + process * column;
    }

    /** Room for the name above a line, which it stands in the middle of. */
    double nameWidth() {
        return Math.min(column - margin, WIDEST_NAME);
    }

    /** Room for what is written to the right of a line. */
    double captionWidth() {
        return column - 2 * halfBadge - 2 * margin + 2 - (lanes - 1) * LANE;
    }

    double lineHeight() {
        return fontSize + 2.5;
    }

    double width() {
        return x(processes - 1) + halfBadge + margin + Math.max(captionWidth(), nameWidth() / 2);
    }
}
