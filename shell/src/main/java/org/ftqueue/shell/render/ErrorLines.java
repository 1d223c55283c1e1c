package org.ftqueue.shell.render;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Standard error, a line at a time. The one way there for whatever repeats text that somebody gave. */
public record ErrorLines(PrintStream err) {
    private static final String PROGRAM = "ftq: ";
    private static final String JSON_START = "{\"error\":";
    private static final Pattern LONG_WORD = Pattern.compile("[^ ]{400,}+");
    private static final int LONGEST_MESSAGE = 2_000;

    /** Returns a printed message with its place in a script; empty if the text is no message. */
    public static Optional<String> placed(String text, String place) {
        if (text.startsWith(JSON_START)) {
            String name = JsonRenderer.text(Cell.of(place));
            return Optional.of(text.substring(0, text.lastIndexOf('}')) + ",\"place\":" + name + "}\n");
        }
        return text.startsWith(PROGRAM)
                ? Optional.of(PROGRAM + place + ": " + text.substring(PROGRAM.length()))
                : Optional.empty();
    }

    /** Returns a message without the middle of the long input that it repeats. Its end stays, since that has the remedy. */
    public static String shortened(String message) {
        String words = message.length() < 400
                ? message
                : LONG_WORD.matcher(message).replaceAll(word -> Matcher.quoteReplacement(ends(word.group(), 60, 10)));
        return words.length() > LONGEST_MESSAGE ? ends(words, 300, 300) : words;
    }

    private static String ends(String text, int first, int last) {
        return text.codePointCount(0, text.length()) <= first + last
                ? text
                : text.substring(0, text.offsetByCodePoints(0, first)) + "…"
                        + text.substring(text.offsetByCodePoints(text.length(), -last));
    }

    /** Prints a message of {@code ftq}, {@link #shortened}. */
    public void failure(String what) {
        wholeFailure(shortened(what));
    }

    /** Prints a message that has a command to be copied. */
    public void wholeFailure(String what) {
        remark(PROGRAM + what);
    }

    /**
     * Prints an error as one JSON object.
     *
     * @param reason the code of the cluster's rejection
     * @param details the lines that follow the message in other formats
     */
    public void json(
            String message, int exitCode, Optional<String> reason, Optional<String> requestId, List<String> details) {
        remark(JsonRenderer.text(new Cell.Members(List.of(
                Field.onlyData("error", shortened(message)),
                Field.onlyData("exitCode", exitCode),
                Field.onlyData("reason", reason),
                Field.onlyData("requestId", requestId),
                Field.onlyData("details", new Cell.Sequence(details))))));
    }

    public void remark(String line) {
        err.print(Visible.line(line) + "\n");
        err.flush();
    }
}
