package org.ftqueue.shell.command.labs.report;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.ftqueue.lab.page.Html;
import org.ftqueue.shell.recording.FirstAndLast;
import org.ftqueue.shell.recording.Line;

/** Writes lines with their times. */
final class LineList {
    /** At least the markup around the text of one line. */
    private static final int MARKUP_BYTES = 70;

    private LineList() {}

    /** Returns the first and the last lines that take at most this many bytes of the page, with a mark for the others. */
    static List<Line> fit(List<Line> lines, long maxBytes) {
        FirstAndLast<Line> kept = new FirstAndLast<>(maxBytes);
        lines.forEach(line -> kept.add(line, bytes(line), line.count()));
        return kept.items(gap -> List.of(gap.omitted(kept.omitted())));
    }

    /** Returns an upper bound of the bytes that these lines take in the page. */
    static long bytes(List<Line> lines) {
        return lines.stream().mapToLong(LineList::bytes).sum();
    }

    private static long bytes(Line line) {
        return (long) MARKUP_BYTES + Html.escape(text(line)).getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns the text, which for a gap says how long it is. */
    static String text(Line line) {
        return line.kind() == Line.Kind.OMITTED
                ? String.format(
                        Locale.ROOT, "%,d %s left out", line.count(), line.count() == 1 ? "line is" : "lines are")
                : line.text();
    }

    /** Returns the id of the command with this index in its list. */
    static String id(int index) {
        return "line" + index;
    }

    static void write(List<Line> lines, Html html) {
        html.open("ol", "class", "lines", "tabindex", "0").line();
        for (int index = 0; index < lines.size(); index++) {
            Line line = lines.get(index);
            if (line.kind() == Line.Kind.COMMAND) {
                html.open("li", "class", "command", "id", id(index));
            } else if (!line.text().isBlank() || line.kind() == Line.Kind.OMITTED) {
                html.open("li", "class", style(line));
            } else {
                continue;
            }
            html.element("time", Times.exact(line.atMillis()))
                    .text(text(line))
                    .close()
                    .line();
        }
        html.close();
    }

    private static String style(Line line) {
        if (line.kind() == Line.Kind.OUTPUT && line.text().startsWith("#")) {
            return "comment";
        }
        return line.kind().name().toLowerCase(Locale.ROOT);
    }
}
