package org.ftqueue.shell.command.queue;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ftqueue.api.QueuedItem;

/** Describes parts of an item for a person. The texts may contain control characters, which the caller must make visible. */
public final class ItemWords {
    /** The start of a line in a stack trace of Java, JavaScript or Python. */
    private static final Pattern FRAME = Pattern.compile("\\s+(at |File \"|\\.\\.\\. \\d+ )");

    private ItemWords() {}

    /** Returns the worker's name, and its identity in brackets if access control knows one. */
    static String holder(QueuedItem.Holder holder) {
        String worker = holder.worker().isEmpty() ? "unnamed" : holder.worker();
        return holder.identity().isEmpty() ? worker : worker + " (" + holder.identity() + ")";
    }

    /** Returns the time between two instants with a unit, such as "9 min". Clocks differ, so it is never negative. */
    public static String span(Instant from, Instant to) {
        // Rounded, so that a delay of three hours is not shown as two a moment later.
        long seconds = Math.max(0, Duration.between(from, to).plusMillis(500).toSeconds());
        long minutes = (seconds + 30) / 60;
        long hours = (minutes + 30) / 60;
        if (seconds < 120) {
            return seconds + " s";
        }
        if (minutes < 120) {
            return minutes + " min";
        }
        return hours < 48 ? hours + " h" : (hours + 12) / 24 + " days";
    }

    /** Returns the body as text, or empty if it is not UTF-8. A listing may have cut it in the middle of a character. */
    static Optional<String> text(QueuedItem item) {
        return text(item.body(), item.body().length == item.length());
    }

    /** Returns the bytes as text, or empty if they are not UTF-8. Unless they are whole, the last character may be cut. */
    static Optional<String> text(byte[] value, boolean whole) {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        CharBuffer text = CharBuffer.allocate(value.length);
        return StandardCharsets.UTF_8.newDecoder().decode(bytes, text, whole).isError()
                ? Optional.empty()
                : Optional.of(text.flip().toString());
    }

    /** Returns the last line that has text and is no stack frame: a program's error output ends with what went wrong. */
    static String summary(String reason) {
        return reason.lines()
                .filter(line -> !line.isBlank())
                .reduce(
                        "",
                        (earlier, later) ->
                                !earlier.isEmpty() && FRAME.matcher(later).lookingAt() ? earlier : later)
                .strip();
    }
}
