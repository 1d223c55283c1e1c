package org.ftqueue.shell.recording;

import java.util.List;
import org.ftqueue.shell.render.Fitting;

/** The first and the last lines of one source. It does little for each line, since a program may print millions. For one thread. */
final class Lines {
    /** Far more than a report shows, so that a secret which begins in the shown part is still recognised. */
    static final int MAX_LINE_CHARS = 4_000;

    private static final int CHARS_OF_EMPTY_LINE = 40;

    private final FirstAndLast<Line> kept;

    Lines(int maxChars) {
        kept = new FirstAndLast<>(maxChars);
    }

    void add(Line line) {
        String text = Fitting.cut(line.text(), MAX_LINE_CHARS);
        kept.add(line.withText(text), (long) text.length() + CHARS_OF_EMPTY_LINE, line.count());
    }

    List<Line> all() {
        return kept.items(gap -> List.of(gap.omitted(kept.omitted())));
    }
}
