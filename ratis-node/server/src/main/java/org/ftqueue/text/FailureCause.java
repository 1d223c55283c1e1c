package org.ftqueue.text;

import java.time.DayOfWeek;
import java.time.Month;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reduces the reason of a failure to its cause: its {@link ErrorSummary}, with a placeholder for each number, id, address and time, but not
 * for {@link ErrorCodes}. Jobs are deleted by cause, so in doubt two failures get two causes. Thread-safe.
 */
public final class FailureCause {
    /** The longest cause, in characters. */
    public static final int MAX_LENGTH = 500;

    private static final String ANY = "#";
    private static final int MOST_READ = 1_024;
    private static final int SHORTEST_RANDOM_ID = 12;
    private static final int SHORTEST_HASH = 7;

    /** What may stand between the parts of one value. */
    private static final String JOINERS = " .,:-+/_";

    private static final Set<String> DATE_WORDS = Stream.concat(
                    Stream.of(DayOfWeek.values()).map(Enum::name),
                    Stream.of(Month.values()).map(Enum::name))
            .map(name -> name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT))
            .flatMap(name -> Stream.of(name, name.substring(0, 3)))
            .collect(Collectors.toUnmodifiableSet());

    /** Words that have a digit and are no ids: S3, psycopg2, Base64Error, OAuth2Error. */
    private static final Pattern NAME = Pattern.compile(
            "[A-Za-z][A-Za-z0-9]*(?:Error|Exception)|S3|[hH]2|EC2|urllib3|psycopg2|sqlite3|boto3|okhttp3|[bB]ase64|OAuth2|IPv[46]");

    /** What {@code ftq work} puts before the end of a program's standard error. */
    private static final Pattern PROGRAM =
            Pattern.compile("(?:timeout [^:]*+: )?(?:exit code \\d++|it was terminated): ");

    /** What a Python task puts before the error of its last attempt. The cause is the same as that of the earlier attempts. */
    private static final Pattern LAST_ATTEMPT = Pattern.compile("the task has used its \\d++ deliveries; caused by ");

    /** The end of a summary that names a line of code. */
    private static final Pattern PLACE = Pattern.compile(" \\(at [\\w$.-]{1,80}+:\\d{1,7}\\)$");

    private static final Pattern ROOT_TYPE = Pattern.compile(".*(" + ErrorSummary.CAUSED_BY + "[\\w.$]{1,120}+):");

    /** Applied before words are looked at. */
    private static final List<Rule> VALUES = List.of(
            // An e-mail address; the query of a URL; a key in MySQL; no number, and a temporary file, in Python.
            new Rule("@", "(?<![\\p{L}\\d._%+-])[\\p{L}\\d._%+-]++@[\\p{L}\\d-]++\\.[\\p{L}\\d.-]*\\p{L}", ANY),
            new Rule("?", "\\?[\\w%.\\[\\]-]++=[^\\s'\")]*+", "?" + ANY),
            new Rule("Duplicate entry '", "Duplicate entry '.*' for key", "Duplicate entry '" + ANY + "' for key"),
            new Rule("with base 10: '", "with base 10: '[^']*+'", "with base 10: '" + ANY + "'"),
            new Rule("/tmp", "/tmp[a-z0-9_]{8}\\b", "/tmp" + ANY));

    private FailureCause() {}

    /** A replacement, which is tried only on a text that contains {@code sign}. */
    private record Rule(String sign, Pattern pattern, String replacement) {
        Rule(String sign, String pattern, String replacement) {
            this(sign, Pattern.compile(pattern), replacement);
        }

        String applyTo(String text) {
            return text.contains(sign) ? pattern.matcher(text).replaceAll(replacement) : text;
        }
    }

    /** Returns the cause as one line; it is empty for a blank reason. It is a user's text, and may have any other characters. */
    public static String of(String reason) {
        String summary = summary(ErrorSummary.cut(reason.stripLeading(), MOST_READ));
        Matcher place = PLACE.matcher(summary);
        String end = place.find() ? place.group() : "";
        String text = summary.substring(0, summary.length() - end.length());
        for (Rule rule : VALUES) {
            text = rule.applyTo(text);
        }
        text = withPlaceholders(text).strip();
        if (text.length() + end.length() > MAX_LENGTH) {
            Matcher root = ROOT_TYPE.matcher(text);
            end = (root.lookingAt() ? root.group(1) : "") + end;
        }
        return ErrorSummary.cut(text, MAX_LENGTH - end.length()) + end;
    }

    private static String summary(String reason) {
        Matcher program = PROGRAM.matcher(reason);
        if (!program.lookingAt()) {
            Matcher last = LAST_ATTEMPT.matcher(reason);
            return ErrorSummary.ofException()
                    .read(last.lookingAt() ? reason.substring(last.end()) : reason)
                    .line();
        }
        String output = reason.substring(program.end());
        String first = output.lines().findFirst().orElse("");
        return program.group()
                + (output.startsWith(ErrorSummary.OMISSION, first.length())
                        ? first
                        : ErrorSummary.ofProgram().read(output).line());
    }

    /** Replaces each run of words that is one value, such as a UUID, a date or a list of numbers, by one placeholder. */
    private static String withPlaceholders(String text) {
        StringBuilder cause = new StringBuilder(text.length());
        // The length of the cause after its last placeholder, and before the words that the next one may include; -1
        // for none.
        int afterValue = -1;
        int beforeParts = -1;
        int at = 0;
        while (at < text.length()) {
            int end = endOfWord(text, at);
            if (end == at) {
                char between = text.charAt(at++);
                boolean isSign =
                        between == '-' && Character.isDigit(charAt(text, at)) && !isInWord(charAt(text, at - 2));
                if (!isSign) {
                    cause.append(between);
                }
                if (JOINERS.indexOf(between) < 0) {
                    afterValue = -1;
                    beforeParts = -1;
                }
                continue;
            }
            if (isValue(text, at, end) && !ErrorCodes.isCode(text, at, end)) {
                if (afterValue >= 0) {
                    cause.setLength(afterValue);
                } else {
                    cause.setLength(beforeParts >= 0 ? beforeParts : cause.length());
                    afterValue = cause.append(ANY).length();
                }
            } else if (isPartOfDate(text, at, end)) {
                beforeParts = beforeParts >= 0 ? beforeParts : cause.length();
                cause.append(text, at, end);
            } else {
                afterValue = -1;
                beforeParts = -1;
                cause.append(text, at, end);
            }
            at = end;
        }
        return cause.toString();
    }

    private static int endOfWord(String text, int first) {
        int end = first;
        while (end < text.length() && isInWord(text.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Only ASCII counts, since Chinese and Japanese put no space around a number. */
    private static boolean isInWord(char character) {
        return character < 0x80 && Character.isLetterOrDigit(character);
    }

    private static boolean isValue(String text, int first, int end) {
        boolean hasDigit = false;
        boolean isHex = true;
        int capitals = 0;
        for (int at = first; at < end; at++) {
            char character = text.charAt(at);
            hasDigit |= character <= '9';
            isHex &= HexFormat.isHexDigit(character);
            capitals += Character.isUpperCase(character) ? 1 : 0;
        }
        int length = end - first;
        if (hasDigit) {
            return isHex || !NAME.matcher(text).region(first, end).matches();
        }
        if (isHex) {
            // By chance a hash, or a part of a UUID or of an IPv6 or MAC address, has no digit.
            return length >= SHORTEST_HASH || isJoinedToHex(text, first - 1, -1) || isJoinedToHex(text, end, 1);
        }
        // Likewise an id such as cus_NffrFeUfNVqHib.
        return length >= SHORTEST_RANDOM_ID
                && capitals > 0
                && capitals < length
                && first > 0
                && text.charAt(first - 1) == '_';
    }

    /** Returns whether a hyphen or a colon is at this place, and in this direction a further colon or a word of hex digits. */
    private static boolean isJoinedToHex(String text, int joint, int step) {
        if (charAt(text, joint) != '-' && charAt(text, joint) != ':') {
            return false;
        }
        int at = joint + step;
        while (HexFormat.isHexDigit(charAt(text, at))) {
            at += step;
        }
        return at == joint + step ? charAt(text, at) == ':' : !isInWord(charAt(text, at));
    }

    /** Returns a space outside the text. */
    private static char charAt(String text, int at) {
        return at >= 0 && at < text.length() ? text.charAt(at) : ' ';
    }

    private static boolean isPartOfDate(String text, int first, int end) {
        return Character.isUpperCase(text.charAt(first)) && DATE_WORDS.contains(text.substring(first, end));
    }
}
