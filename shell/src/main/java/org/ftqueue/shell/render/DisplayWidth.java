package org.ftqueue.shell.render;

import java.util.ArrayList;
import java.util.List;
import org.jline.utils.WCWidth;

/** Measures, cuts, pads and wraps text in the columns of a terminal. Japanese characters and emoji take two, and accents none. Thread-safe. */
public final class DisplayWidth {
    private static final int FIRST_COMBINING = 0x300;
    private static final char ELLIPSIS = '…';

    private DisplayWidth() {}

    /** Returns the columns that one line of text takes. */
    public static int of(String text) {
        int columns = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            columns += of(text.codePointAt(at));
        }
        return columns;
    }

    /** Latin text does not load JLine, which would slow the start of a single command. */
    private static int of(int point) {
        return point < FIRST_COMBINING || point == ELLIPSIS ? 1 : WCWidth.wcwidth(point);
    }

    /** Returns the text, or its beginning and an ellipsis, in at most so many columns. */
    public static String cut(String text, int columns) {
        if (endOfColumns(text, 0, columns) == text.length()) {
            return text;
        }
        return columns < 1 ? "" : text.substring(0, endOfColumns(text, 0, columns - 1)) + ELLIPSIS;
    }

    /** Returns the text with the spaces that make it so wide, after it if it is left-aligned, and else before it. */
    public static String pad(String text, int columns, boolean leftAligned) {
        String spaces = " ".repeat(Math.max(0, columns - of(text)));
        return leftAligned ? text + spaces : spaces + text;
    }

    /**
     * Breaks one line at spaces, and inside words that are too long. Returns at least one line.
     *
     * @param firstColumns the width of the first line
     * @param columns the width of the others
     */
    public static List<String> wrap(String text, int firstColumns, int columns) {
        List<String> lines = new ArrayList<>();
        int start = 0;
        do {
            // Two columns hold any character.
            int end = endOfColumns(text, start, Math.max(2, lines.isEmpty() ? firstColumns : columns));
            int space =
                    end == text.length() ? -1 : text.substring(start, end + 1).lastIndexOf(' ');
            lines.add(text.substring(start, space > 0 ? start + space : end));
            start = space > 0 ? start + space + 1 : end;
        } while (start < text.length());
        return lines;
    }

    /** Returns the index after the longest part from {@code start} that fits. */
    private static int endOfColumns(String text, int start, int columns) {
        int used = 0;
        int at = start;
        while (at < text.length()) {
            used += of(text.codePointAt(at));
            if (used > columns) {
                break;
            }
            at = text.offsetByCodePoints(at, 1);
        }
        return at;
    }
}
