package org.ftqueue.shell.command.test;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.render.Fitting;

/**
 * What {@code expect} requires of a command.
 *
 * @param codes   one of which it must exit with; at least one
 * @param field   of its JSON, which is compared in place of its output
 * @param text    that its output must equal, without the last line end
 * @param pattern that must be found in its output
 * @param bounds  of the number that is its output
 */
public record Expectation(
        List<ExitCode> codes, Optional<String> field, Optional<String> text, Optional<Pattern> pattern, Bounds bounds) {
    private static final int SHOWN_CHARACTERS = 1_000;

    /**
     * How a command has missed an expectation.
     *
     * @param what    is wrong, such as {@code exit code}
     * @param details lines for below the message
     */
    public record Difference(String what, List<String> details) {}

    /** Throws a {@link Failure} for a field that nothing is compared with. */
    public Expectation {
        codes = List.copyOf(codes);
        if (field.isPresent() && text.isEmpty() && pattern.isEmpty() && !bounds.isPresent()) {
            throw Failure.usage("--field " + field.get()
                    + " needs a TEXT, --match, --at-least or --at-most to compare the value with");
        }
    }

    /** Returns whether a script may expect this code. The others mean that the test itself is broken or was stopped. */
    public static boolean canBeExpected(ExitCode code) {
        return code != ExitCode.USAGE && code != ExitCode.BUG && code != ExitCode.INTERRUPTED;
    }

    /** Returns whether the output matters. */
    public boolean comparesOutput() {
        return text.isPresent() || pattern.isPresent() || bounds.isPresent();
    }

    /**
     * Compares the result of a command; returns empty if it is as expected.
     *
     * @throws Failure if there is a field, and the output is no JSON
     */
    public Optional<Difference> compare(ExitCode code, String output) {
        String printed = output.endsWith("\n") ? output.substring(0, output.length() - 1) : output;
        if (!codes.contains(code)) {
            String wanted = codes.stream().map(Expectation::describe).collect(Collectors.joining(" or "));
            List<String> details = new ArrayList<>(pair(wanted, describe(code)));
            if (!printed.isEmpty()) {
                details.add("output:   " + quoted(printed));
            }
            return Optional.of(new Difference("exit code", details));
        }
        if (field.isEmpty()) {
            return compare("output", printed);
        }
        JsonField found = JsonField.in(output, field.get());
        String what = "field " + field.get();
        if (found.value().isEmpty()) {
            String others = found.names().isEmpty()
                    ? "the command has printed nothing"
                    : "there are " + Fitting.cut(String.join(", ", found.names()), SHOWN_CHARACTERS);
            return Optional.of(new Difference(what, pair(wanted(), "no such field; " + others)));
        }
        return compare(what, found.value().get());
    }

    private Optional<Difference> compare(String what, String actual) {
        boolean equal = text.map(actual::equals).orElse(true);
        if (equal
                && bounds.contains(actual)
                && pattern.map(regex -> regex.matcher(actual).find()).orElse(true)) {
            return Optional.empty();
        }
        List<String> details = new ArrayList<>(pair(wanted(), quoted(actual)));
        if (!equal) {
            firstDifferentLine(text.orElseThrow(), actual).ifPresent(details::add);
        }
        return Optional.of(new Difference(what, details));
    }

    private String wanted() {
        List<String> parts = new ArrayList<>();
        text.map(Expectation::quoted).ifPresent(parts::add);
        pattern.map(regex -> "a match of '" + regex.pattern() + "'").ifPresent(parts::add);
        if (bounds.isPresent()) {
            parts.add("a number that is " + bounds);
        }
        return String.join(" and ", parts);
    }

    /** Empty if both texts have one line. */
    private static Optional<String> firstDifferentLine(String expected, String actual) {
        String[] wanted = expected.split("\n", -1);
        String[] got = actual.split("\n", -1);
        if (wanted.length == 1 && got.length == 1) {
            return Optional.empty();
        }
        int line = 0;
        while (line < wanted.length && line < got.length && wanted[line].equals(got[line])) {
            line++;
        }
        return Optional.of("line " + (line + 1) + " is " + (line < got.length ? quoted(got[line]) : "missing")
                + ", and should be " + (line < wanted.length ? quoted(wanted[line]) : "absent"));
    }

    private static List<String> pair(String expected, String actual) {
        return List.of("expected: " + expected, "actual:   " + actual);
    }

    /** As a script writes it. */
    private static String quoted(String text) {
        return '"'
                + Fitting.cut(
                        text.replace("\\", "\\\\")
                                .replace("\"", "\\\"")
                                .replace("\n", "\\n")
                                .replace("\t", "\\t"),
                        SHOWN_CHARACTERS)
                + '"';
    }

    private static String describe(ExitCode code) {
        String meaning = switch (code) {
            case APPLIED -> "success";
            case REJECTED -> "rejected, or a check failed";
            case USAGE -> "usage error";
            case EMPTY -> "empty or timed out";
            case UNAVAILABLE -> "no quorum or unreachable";
            case AUTHENTICATION -> "not allowed";
            case UNKNOWN -> "outcome unknown";
            case CONFIGURATION -> "configuration, file or port";
            case BUG -> "bug";
            case HALTED -> "node halted";
            case INTERRUPTED -> "interrupted";
        };
        return code.code() + " (" + meaning + ")";
    }
}
