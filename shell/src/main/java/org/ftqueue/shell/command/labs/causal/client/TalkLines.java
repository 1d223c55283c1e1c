package org.ftqueue.shell.command.labs.causal.client;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.shell.render.Cell;

/** What a person reads. Keys and values come from others: nothing in them reaches the terminal as more than a character. */
final class TalkLines {
    private static final double MILLIS_PER_SECOND = 1e3;

    private TalkLines() {}

    static List<String> of(Told told) {
        if (told instanceof Told.Written written) {
            return List.of(written(written));
        } else if (told instanceof Told.Waits waits) {
            String needs = waits.needs().stream()
                    .map(need -> Cell.visible(need.toString()))
                    .collect(Collectors.joining(", "));
            // It gets its time when what it waits for is there.
            return List.of(Cell.visible(waits.write().key()) + " is not shown yet: it waits for " + needs);
        } else if (told instanceof Told.Value value) {
            return List.of(line(value.write()));
        } else if (told instanceof Told.Board board) {
            return board.writes().isEmpty()
                    ? List.of("there is nothing to read yet")
                    : board.writes().stream().map(TalkLines::line).toList();
        } else if (told instanceof Told.Time time) {
            return List.of(time(time.lamportTime()));
        } else if (told instanceof Told.Context context) {
            return context(context);
        }
        return ((Told.Help) told).lines();
    }

    static String time(long lamportTime) {
        return "The time is now " + lamportTime + (lamportTime == 1 ? " second." : " seconds.");
    }

    private static String written(Told.Written written) {
        return named(written.write())
                + (written.waited().isZero()
                        ? " is written"
                        : " is shown now, after " + seconds(written.waited()) + " seconds");
    }

    private static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f", duration.toMillis() / MILLIS_PER_SECOND);
    }

    private static String line(Write write) {
        return named(write) + ": " + Cell.visible(write.value());
    }

    private static String named(Write write) {
        return Cell.visible(write.toString());
    }

    private static List<String> context(Told.Context context) {
        String who = Cell.visible(context.client()) + " is at home in data centre " + context.home()
                + "; the Lamport time is " + context.lamportTime();
        String depends = context.dependencies().isEmpty()
                ? "the next write depends on nothing"
                : "the next write depends on "
                        + context.dependencies().stream()
                                .map(dependency -> Cell.visible(dependency.toString()))
                                .collect(Collectors.joining(", "));
        return Stream.of(who, depends).toList();
    }
}
