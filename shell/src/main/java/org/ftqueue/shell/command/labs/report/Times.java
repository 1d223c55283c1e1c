package org.ftqueue.shell.command.labs.report;

import java.util.Locale;

/** Times as all parts of a report show them. */
final class Times {
    private Times() {}

    /** Returns text such as {@code 12.3 s}. */
    static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1e3);
    }

    /** Returns text such as {@code 12.34}, for a column of times. */
    static String exact(long millis) {
        return String.format(Locale.ROOT, "%.2f", millis / 1e3);
    }
}
