package org.ftqueue.text;

import java.util.regex.Pattern;

/** Tells status and exit codes from ids, by the words around them. Thread-safe. */
final class ErrorCodes {
    private static final int LONGEST_CODE = 5;
    private static final int CONTEXT = 40;
    private static final String BETWEEN = "[ :='\"(\\[-]{1,4}$";

    private static final Pattern BEFORE_CODE = Pattern.compile(
            "(?i)(?:status|(?<![a-z])(?:(?:status|exit|return|error|response)?code|exit|exited with|errno|signal|sqlstate|ora))"
                    + BETWEEN);

    /** Codes of HTTP and SMTP. */
    private static final Pattern STATUS = Pattern.compile("[3-5]\\d\\d");

    private static final Pattern BEFORE_STATUS = Pattern.compile(
            "(?i)(?:(?:http|smtp|respon|feign|api)[\\w$]{0,40}+|HTTP/[\\d.]++|\\b(?:error|occurred|returned|answered|got|with))"
                    + BETWEEN);
    private static final Pattern AFTER_STATUS = Pattern.compile(" (?:Server|Client) Error| status| response");

    /** These need no word. Few ids have such a value, and those only get a cause of their own. */
    private static final Pattern COMMON_STATUS = Pattern.compile("40[0-489]|42[129]|45[01]|50[0234]|55[04]");

    private static final Pattern APART = Pattern.compile("(?: \\(|-> |: )$");

    /** The number is only the start of an address, a time or an id. */
    private static final Pattern GOES_ON = Pattern.compile("[.:/_-]\\w");

    private ErrorCodes() {}

    /** Returns whether the word from {@code first} to below {@code end} is a code. */
    static boolean isCode(String text, int first, int end) {
        if (end - first > LONGEST_CODE || follows(GOES_ON, text, end)) {
            return false;
        }
        return precedes(BEFORE_CODE, text, first)
                || (COMMON_STATUS.matcher(text).region(first, end).matches() && precedes(APART, text, first))
                || (STATUS.matcher(text).region(first, end).matches()
                        && (precedes(BEFORE_STATUS, text, first) || follows(AFTER_STATUS, text, end)));
    }

    private static boolean precedes(Pattern words, String text, int at) {
        return words.matcher(text).region(Math.max(0, at - CONTEXT), at).find();
    }

    private static boolean follows(Pattern words, String text, int at) {
        return words.matcher(text).region(at, text.length()).lookingAt();
    }
}
