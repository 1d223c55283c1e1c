package org.ftqueue.shell.command.definitions.file;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.ftqueue.internal.text.HiddenCharacters;

/**
 * A value as a file and a plan show it.
 *
 * @param isFreeText whether users choose it freely, so that it may need quotes; a number, a duration or a rate does not
 */
public record Written(String text, boolean isFreeText) {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z][A-Za-z0-9_./-]*");

    /** Words that this or another reader of YAML takes for something else than text. */
    private static final Set<String> RESERVED =
            Set.of("true", "false", "yes", "no", "y", "n", "on", "off", "null", "none");

    /** Returns it as YAML on one line. */
    public String yaml() {
        return isFreeText ? quoted(text) : text;
    }

    /** Returns a text as YAML on one line, without characters that a terminal would hide or obey. */
    public static String quoted(String text) {
        if (PLAIN.matcher(text).matches() && !RESERVED.contains(text.toLowerCase(Locale.ROOT))) {
            return text;
        }
        StringBuilder out = new StringBuilder("\"");
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            int point = text.codePointAt(at);
            if (point == '"' || point == '\\') {
                out.append('\\').appendCodePoint(point);
            } else if (point == '\n') {
                out.append("\\n");
            } else if (Character.isISOControl(point)
                    || HiddenCharacters.isAt(text, at)
                    || (point >= 0xFFFD && point <= 0xFFFF)) {
                out.append(String.format(
                        Locale.ROOT, point <= 0xFF ? "\\x%02x" : point <= 0xFFFF ? "\\u%04x" : "\\U%08x", point));
            } else {
                out.appendCodePoint(point);
            }
        }
        return out.append('"').toString();
    }
}
