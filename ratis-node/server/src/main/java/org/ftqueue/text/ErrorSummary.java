package org.ftqueue.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a failure line by line, in constant memory, and says in one line what went wrong: the error, its root cause, and for an error
 * without a message its place. It knows the stack traces of Python, Java and Node. For one thread.
 */
public final class ErrorSummary {
    /** In a stored reason, it stands between the summary of a program's output and the end of that output. */
    public static final String OMISSION = "\n[...]\n";

    static final String CAUSED_BY = "; caused by ";

    private static final int LONGEST_ERROR = 1_024;
    private static final int LONGEST_OF_PROGRAM = 350;
    private static final int LONGEST_ADDITION = 160;

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]*+m");
    private static final Pattern THREAD = Pattern.compile("^Exception in thread \"[^\"]*+\" ");
    private static final Pattern EXCEPTION =
            Pattern.compile("Exception in thread |panic: |[\\w.$]*(?:Error|Exception)(?:$|:| \\[)");
    private static final Pattern MENTION = Pattern.compile("(?i)error|exception|^panic|^fatal");

    /** Lines that libraries and Node print around an exception. */
    private static final Pattern DECORATION = Pattern.compile(
            "[^\\p{L}]++$|DETAIL:|For more information|###|\\(Background|\\[SQL|\\[parameters|node:|file:|Node\\.js v");

    private static final Pattern ROOT =
            Pattern.compile("(?s)(?:^Caused by: |^ ++\\[cause]: |^.*" + CAUSED_BY + ")(.++)");

    /** A first line that leaves the message to the next ones, as those of MyBatis, zod and pydantic do. */
    private static final Pattern HEADING = Pattern.compile("[:\\[{]$|\\d validation errors? for ");

    private static final Pattern NO_MESSAGE = Pattern.compile(
            "(?:^|: |caused by )(?:[\\w.$]*(?:Error|Exception)|StopIteration)(?::|: No value present)?$|^[\\w.$]++$");
    private static final Pattern FRAME = Pattern.compile("\\s++(?:at (?!\\[)|File \")");
    private static final Pattern PLACE = Pattern.compile("[ (/\"]([\\w$.-]{1,80}+)(?::|\", line )(\\d{1,7})");

    /** Frames that many different errors share. */
    private static final Pattern LIBRARY = Pattern.compile(
            "at (?:java|jdk|sun|kotlin|scala|com\\.google\\.common)\\.|node:|node_modules|python3|asyncio/");

    /** Jackson names the field after the position. */
    private static final String FIELD = "(through reference chain: ";

    /** A property that Node prints with an error. */
    private static final Pattern STATUS = Pattern.compile("  (?:status|statusCode|code): \\d{1,5},?");

    /** What the next line can be. */
    private enum Expecting {
        ANYTHING,
        MESSAGE,
        JSON,
        END_OF_TRACEBACK
    }

    private final boolean ofProgram;
    private Expecting expecting = Expecting.ANYTHING;
    private String error = "";
    private String root = "";
    private String place = "";

    /** Whether {@link #error} is an exception, which only a later one replaces. */
    private boolean isException;

    /** Whether Python has said that the next exception follows from this one. */
    private boolean chained;

    /** The last line after {@link #error} that speaks of an error. Either may be the real one. */
    private String mention = "";

    /** The last line after both, since a program can go on after an error and fail of something else. */
    private String lastLine = "";

    private ErrorSummary(boolean ofProgram) {
        this.ofProgram = ofProgram;
    }

    /** Begins the summary of a program's standard error, in which the error can be anywhere. */
    public static ErrorSummary ofProgram() {
        return new ErrorSummary(true);
    }

    /** Begins the summary of a text that starts with its error, as a worker stores it. */
    static ErrorSummary ofException() {
        return new ErrorSummary(false);
    }

    /** Reads further whole lines, and returns itself. */
    public ErrorSummary read(String lines) {
        COLOUR.matcher(lines)
                .replaceAll("")
                .lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> readLine(cut(line.stripTrailing(), LONGEST_ERROR)));
        return this;
    }

    private void readLine(String line) {
        boolean indented = Character.isWhitespace(line.charAt(0));
        boolean mayBegin = ofProgram
                ? !indented
                        && (expecting == Expecting.END_OF_TRACEBACK
                                || EXCEPTION.matcher(line).lookingAt())
                : error.isEmpty();
        if (mayBegin) {
            begin(line);
        } else if (FRAME.matcher(line).lookingAt()) {
            readFrame(line);
        } else if (!continues(line, indented) && ofProgram && !indented) {
            readOutput(line);
        }
    }

    private void begin(String line) {
        if (!chained || root.isEmpty()) {
            root = chained ? error : "";
        }
        place = expecting == Expecting.END_OF_TRACEBACK ? place : "";
        error = THREAD.matcher(line).replaceFirst("");
        isException = true;
        chained = false;
        mention = "";
        lastLine = "";
        if (line.endsWith("[") || line.endsWith("{")) {
            expecting = Expecting.JSON;
        } else {
            expecting = HEADING.matcher(line).find() ? Expecting.MESSAGE : Expecting.ANYTHING;
        }
    }

    /** Python prints the innermost frame last and before the exception; all others print it first. */
    private void readFrame(String line) {
        boolean python = ofProgram && line.stripLeading().startsWith("File");
        expecting = python ? Expecting.END_OF_TRACEBACK : Expecting.ANYTHING;
        if ((python || place.isEmpty()) && !LIBRARY.matcher(line).find()) {
            Matcher found = PLACE.matcher(line);
            place = found.find() ? found.group(1) + ":" + found.group(2) : place;
        }
    }

    /** Takes the line, and returns true, if it belongs to the error. */
    private boolean continues(String line, boolean indented) {
        Matcher cause = ROOT.matcher(line);
        if (isException && cause.matches()) {
            root = cause.group(1);
            place = "";
            expecting = Expecting.ANYTHING;
        } else if (expecting == Expecting.JSON) {
            append(" " + line.strip());
            expecting = indented ? Expecting.JSON : Expecting.ANYTHING;
        } else if (expecting == Expecting.MESSAGE) {
            // Without a field, pydantic goes on with the input.
            append(error.endsWith(":") ? " " + line.strip() : indented ? "" : ": " + line);
            expecting = Expecting.ANYTHING;
        } else if (indented && line.contains(FIELD)) {
            append(" " + line.substring(line.indexOf(FIELD)));
        } else if (isException && STATUS.matcher(line).matches()) {
            String status = line.replaceAll("\\D", "");
            append(error.endsWith("code " + status) ? "" : ", status " + status);
        } else {
            return false;
        }
        return true;
    }

    private void append(String more) {
        error = cut(error + more, LONGEST_ERROR);
    }

    private void readOutput(String line) {
        if (line.startsWith("The above exception was") || line.startsWith("During handling of the above")) {
            chained = true;
        } else if (!DECORATION.matcher(line).lookingAt()) {
            lastLine = line;
            if (MENTION.matcher(line).find()) {
                error = isException ? error : mention;
                mention = line;
                lastLine = "";
            }
        }
    }

    /** Returns the summary so far; for a program that has named no error, its last line. */
    public String line() {
        String line = ofProgram ? cut(error, LONGEST_OF_PROGRAM) : error;
        if (!root.isEmpty()) {
            int colon = root.indexOf(": ");
            boolean repeats = colon > 0 && error.contains(root.substring(colon + 2));
            line += CAUSED_BY + cut(repeats ? root.substring(0, colon) : root, LONGEST_ADDITION);
        }
        for (String later : List.of(mention, lastLine)) {
            if (!later.isEmpty()) {
                line = line.isEmpty()
                        ? cut(later, LONGEST_OF_PROGRAM)
                        : line + "; then " + cut(later, LONGEST_ADDITION);
            }
        }
        return !place.isEmpty()
                        && NO_MESSAGE.matcher(root.isEmpty() ? error : root).find()
                ? line + " (at " + place + ")"
                : line;
    }

    /** Returns whether a line so far has named an error. */
    public boolean hasError() {
        return !error.isEmpty() || !mention.isEmpty();
    }

    /** Returns at most so many characters of a text, and no half of one. */
    static String cut(String text, int length) {
        return text.length() <= length
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length);
    }
}
