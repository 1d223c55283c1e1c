package org.ftqueue.text;

/** Shortens a user's text for a message or a cell. Thread-safe. */
public final class Excerpts {
    private static final int QUOTED_CHARS = 60;

    private Excerpts() {}

    /** Returns the text, or its beginning and an ellipsis, in at most {@code width} code points. */
    public static String cut(String text, int width) {
        if (text.codePointCount(0, text.length()) <= width) {
            return text;
        }
        return width < 1 ? "" : text.substring(0, text.offsetByCodePoints(0, width - 1)) + "…";
    }

    /** Returns the start of a text in quotes. */
    public static String quote(String text) {
        return "'" + cut(text, QUOTED_CHARS) + "'";
    }
}
