package org.ftqueue.it.bench;

import java.util.Locale;

/** A table in Markdown. */
public final class Table {
    private final StringBuilder text = new StringBuilder();

    /** @param headings with {@code |} between them */
    public Table(String headings) {
        row("%s", headings);
        text.append("|---".repeat(headings.split("\\|", -1).length)).append("|\n");
    }

    /** @param format of the cells, with {@code |} between them */
    public void row(String format, Object... values) {
        text.append(String.format(Locale.ROOT, "| " + format + " |\n", values));
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
