package org.ftqueue.shell.render;

import java.io.PrintStream;
import java.util.Locale;
import java.util.OptionalInt;

/** What {@code -o} chooses. */
public enum Format {
    /** For people; the default on a terminal. */
    TABLE,
    /** Bare values, one result a line, several columns separated by tabs; the default elsewhere. */
    PLAIN,
    /** One object on one line. */
    JSON,
    /** RFC 4180 with a header line. */
    CSV;

    /** @throws IllegalArgumentException with a line that says what would be right */
    public static Format parse(String text) {
        try {
            return valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException("'" + text + "' is not a format; use table, plain, json or csv");
        }
    }

    /** @param columns of the terminal that a table must fit; empty if lines may have any length */
    public void render(Result result, OptionalInt columns, boolean terminal, PrintStream out) {
        switch (this) {
            case TABLE -> TableRenderer.render(result, columns, out);
            case PLAIN -> PlainRenderer.render(result, terminal, out);
            case JSON -> JsonRenderer.render(result, terminal, out);
            case CSV -> CsvRenderer.render(result, terminal, out);
        }
    }

    /** Whether a sentence among the results would spoil them for the program that reads them. */
    public boolean isData() {
        return this == JSON || this == CSV;
    }
}
