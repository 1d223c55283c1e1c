package org.ftqueue.shell.render;

import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.internal.text.HiddenCharacters;

/** Text of others on a terminal: what it would obey, or show nothing of, stands there as {@code \n} or {@code \u001b}. */
public final class Visible {

    private static final Pattern WITHIN_LINE = Pattern.compile("[^\\n\\t]+");

    private Visible() {}

    /** A text by itself, such as a cell of a table; a backslash is doubled, so that it can be read back. */
    static String text(String text) {
        return escaped(text, c -> c == '\\');
    }

    /**
     * A sentence with such text in it, on a line of its own. Backslashes are left, and so is what was made visible before.
     * Blanks that are no blanks to a program are shown too: a message may be about them.
     */
    public static String line(String sentence) {
        return escaped(sentence, c -> c != ' ' && Character.isSpaceChar(c));
    }

    /** Text that keeps its line feeds, tabs and backslashes. */
    static String lines(String text) {
        return WITHIN_LINE
                .matcher(text)
                .replaceAll(part -> Matcher.quoteReplacement(escaped(part.group(), c -> false)));
    }

    /** Most texts, of which a list may have hundreds of thousands. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '\\') {
                return false;
            }
        }
        return true;
    }

    /** @param also characters to escape beside the hidden ones */
    private static String escaped(String text, IntPredicate also) {
        if (isPlain(text)) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length() + 8);
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            int c = text.codePointAt(at);
            if (!also.test(c) && !HiddenCharacters.isAt(text, at)) {
                out.appendCodePoint(c);
            } else if (c == '\n') {
                out.append("\\n");
            } else if (c == '\t') {
                out.append("\\t");
            } else if (c == '\r') {
                out.append("\\r");
            } else if (c == '\\') {
                out.append("\\\\");
            } else {
                // As JSON writes it: a character beyond the first 65,536 is two.
                for (char half : Character.toChars(c)) {
                    out.append(String.format(Locale.ROOT, "\\u%04x", (int) half));
                }
            }
        }
        return out.toString();
    }
}
