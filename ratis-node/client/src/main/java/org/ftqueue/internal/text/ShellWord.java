package org.ftqueue.internal.text;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes the values in a command that a message suggests, so that the command can be pasted into a shell. */
public final class ShellWord {
    private static final Pattern HARMLESS = Pattern.compile("[\\p{L}\\p{N}_@%+:,./-][\\p{L}\\p{N}_@%+=:,./-]*");

    private ShellWord() {}

    /**
     * Returns the value's text as one word: unchanged if a shell gives it no meaning, otherwise quoted. Invisible characters
     * are written as bash and zsh read them. A path that begins with a dash gets {@code ./}, so that it is no option.
     */
    public static String of(Object value) {
        String given = value.toString();
        String text = value instanceof Path && given.startsWith("-") ? "./" + given : given;
        if (HARMLESS.matcher(text).matches()) {
            return text;
        }
        StringBuilder escaped = new StringBuilder();
        boolean hasHidden = false;
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            int point = text.codePointAt(at);
            if (isHidden(text, at)) {
                hasHidden = true;
                // As bytes: a shell reads a code point only in a locale that has it.
                for (byte part : Character.toString(point).getBytes(StandardCharsets.UTF_8)) {
                    escaped.append(String.format(Locale.ROOT, "\\x%02x", part));
                }
            } else {
                escaped.append(point == '\'' || point == '\\' ? "\\" : "").appendCodePoint(point);
            }
        }
        return hasHidden ? "$'" + escaped + "'" : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns the words of a command, each quoted, separated by spaces. */
    public static String line(List<String> words) {
        return words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    }

    /** Returns the last words of a command, such as labels: quoted, and after {@code --} if any would be read as an option. */
    public static String operands(Object... values) {
        List<String> words = List.of(values).stream().map(Object::toString).toList();
        return (words.stream().anyMatch(word -> word.startsWith("-")) ? "-- " : "") + line(words);
    }

    private static boolean isHidden(String text, int at) {
        int point = text.codePointAt(at);
        int type = Character.getType(point);
        return HiddenCharacters.isAt(text, at)
                || type == Character.UNASSIGNED
                || type == Character.PRIVATE_USE
                || (point != ' ' && Character.isSpaceChar(point));
    }
}
