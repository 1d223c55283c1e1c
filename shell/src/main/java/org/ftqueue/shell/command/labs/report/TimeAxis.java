package org.ftqueue.shell.command.labs.report;

import java.util.List;
import java.util.Locale;
import org.ftqueue.lab.page.Html;

/** Places times on a lane in percent of its width, so that the browser can draw the timeline at any width. */
record TimeAxis(long fromMillis, long toMillis) {
    /** The magnifications that the reader can choose; the style sheet has a rule for each. */
    static final List<Integer> ZOOMS = List.of(1, 4, 16);

    private static final List<Long> STEPS_MILLIS =
            List.of(100L, 200L, 500L, 1_000L, 2_000L, 5_000L, 10_000L, 20_000L, 30_000L, 60_000L);

    private static final int MAX_TICKS = 12;

    /** Returns the position of a time, from 0 to 100. */
    double percent(long millis) {
        return 100.0 * (Math.min(toMillis, Math.max(fromMillis, millis)) - fromMillis) / (toMillis - fromMillis);
    }

    /** Returns the CSS that makes an element cover this period. */
    String place(long from, long to) {
        return String.format(Locale.ROOT, "left:%.3f%%;width:%.3f%%", percent(from), percent(to) - percent(from));
    }

    /** Writes the ticks of each magnification. */
    void write(Html html) {
        for (int zoom : ZOOMS) {
            long step = step((toMillis - fromMillis) / ((long) MAX_TICKS * zoom));
            html.open("div", "class", "ticks zoom" + zoom);
            for (long at = (fromMillis + step - 1) / step * step; at < toMillis; at += step) {
                html.element("i", step < 1_000 ? Times.seconds(at) : at / 1_000 + " s", "style", place(at, at + step));
            }
            html.close();
        }
    }

    private static long step(long leastMillis) {
        return STEPS_MILLIS.stream()
                .filter(step -> step > leastMillis)
                .findFirst()
                .orElse((leastMillis / 60_000 + 1) * 60_000);
    }
}
