package org.ftqueue.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Reads the name of a task from a body that is a JSON object, with the fields in any order. The name is the first of these that it has:
 *
 * <ol>
 *   <li>{@code task}, as Python and Django tasks write it
 *   <li>{@code job_class}, as Active Job does
 *   <li>{@code displayName} beside {@code job}, as Laravel does. Alone it is usually the name of a person.
 * </ol>
 *
 * It does not validate the JSON, so it also reads a body that was cut off. Thread-safe.
 */
public final class TaskName {
    /** The name must end within so many bytes of the body. */
    public static final int SEARCHED_BYTES = 1_024;

    /** The longest name, in bytes of UTF-8. */
    public static final int MAX_BYTES = 200;

    private static final byte[] TASK = "\"task\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] JOB_CLASS = "\"job_class\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] DISPLAY_NAME = "\"displayName\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] JOB = "\"job\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final int HEX_DIGITS = 4;
    private static final int MOST_BYTES_OF_CHAR = 3;

    private final byte[] bytes;
    private final int end;
    private int at;

    private TaskName(byte[] bytes, int offset) {
        this.bytes = bytes;
        this.at = offset;
        this.end = Math.min(bytes.length, offset + SEARCHED_BYTES);
    }

    /** Returns the name of the task that a body calls, or an empty string. It is a user's text, and may have any characters. */
    public static String of(byte[] body) {
        return of(body, 0);
    }

    /** As {@link #of(byte[])}, for a body that begins at this offset and ends with the array. */
    public static String of(byte[] bytes, int offset) {
        return new TaskName(bytes, offset).find();
    }

    private String find() {
        skip(BYTE_ORDER_MARK);
        int depth = skipToken('{') ? 1 : 0;
        String jobClass = "";
        String displayName = "";
        boolean hasJob = false;
        while (depth > 0 && at < end) {
            if (depth > 1 || bytes[at] != '"') {
                switch (bytes[at++]) {
                    case '"' -> skipString();
                    case '{', '[' -> depth++;
                    case '}', ']' -> depth--;
                    default -> {}
                }
            } else if (skipKey(TASK)) {
                return name();
            } else if (skipKey(JOB_CLASS)) {
                jobClass = name();
            } else if (skipKey(DISPLAY_NAME)) {
                displayName = name();
            } else if (skipKey(JOB)) {
                hasJob = true;
            } else {
                at++;
                skipString();
            }
        }
        return jobClass.isEmpty() && hasJob ? displayName : jobClass;
    }

    /** Skips this string and its colon. Skips nothing if the string is a value. */
    private boolean skipKey(byte[] key) {
        int first = at;
        boolean found = skip(key) && skipToken(':');
        at = found ? at : first;
        return found;
    }

    private boolean skip(byte[] expected) {
        boolean found = end - at >= expected.length
                && bytes[at] == expected[0]
                && Arrays.equals(bytes, at, at + expected.length, expected, 0, expected.length);
        at += found ? expected.length : 0;
        return found;
    }

    /** Skips white space, and then this character if it is next. */
    private boolean skipToken(char token) {
        while (at < end && (bytes[at] == ' ' || bytes[at] == '\n' || bytes[at] == '\r' || bytes[at] == '\t')) {
            at++;
        }
        boolean found = at < end && bytes[at] == token;
        at += found ? 1 : 0;
        return found;
    }

    /** Moves past the closing quote, or beyond the end if there is none. */
    private void skipString() {
        int next = at;
        while (next < end && bytes[next] != '"') {
            next += bytes[next] == '\\' ? 2 : 1;
        }
        at = next + 1;
    }

    /** Returns an empty string if the next value is not a string that can be a name. */
    private String name() {
        if (!skipToken('"')) {
            return "";
        }
        int first = at;
        skipString();
        if (at > end) {
            return "";
        }
        String written = new String(bytes, first, at - 1 - first, StandardCharsets.UTF_8);
        String name = written.indexOf('\\') < 0 ? written : unescaped(written);
        boolean fits = name.length() <= MAX_BYTES / MOST_BYTES_OF_CHAR
                || name.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
        return fits ? name : "";
    }

    /** Returns an empty string if an escape is malformed. */
    private static String unescaped(String written) {
        StringBuilder text = new StringBuilder();
        int next = 0;
        while (next < written.length()) {
            char character = written.charAt(next++);
            if (character != '\\') {
                text.append(character);
                continue;
            }
            char escape = written.charAt(next++);
            if (ESCAPES.indexOf(escape) >= 0) {
                text.append(ESCAPED.charAt(ESCAPES.indexOf(escape)));
            } else if (escape == 'u' && hasHexDigits(written, next)) {
                text.append((char) HexFormat.fromHexDigits(written, next, next + HEX_DIGITS));
                next += HEX_DIGITS;
            } else {
                return "";
            }
        }
        // Half of a surrogate pair cannot be sent as UTF-8.
        return StandardCharsets.UTF_8.newEncoder().canEncode(text) ? text.toString() : "";
    }

    private static boolean hasHexDigits(String text, int first) {
        return first + HEX_DIGITS <= text.length()
                && text.substring(first, first + HEX_DIGITS).chars().allMatch(HexFormat::isHexDigit);
    }
}
