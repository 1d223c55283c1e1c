package org.ftqueue.statemachine.chat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Characters whose other cases RE2/J follows in a circle that never comes back to them, so that compiling a pattern with
 * one of them takes for ever (https://github.com/google/re2j/issues/168): its table of cases is older than they are, and
 * the JDK, which it asks then, gives capitals whose small letter is another one.
 */
final class EndlessCase {
    static final int FIRST = 0x1C80;
    static final int LAST = 0x1C88;

    private static final Pattern NUMBER = Pattern.compile("\\\\x\\{0*([0-9a-fA-F]{1,6})\\}");

    private EndlessCase() {}

    /**
     * Whether the pattern may name such a character, itself, by its number, or by a range across it. Says yes where it would
     * take a parser to be sure: a range that begins with a number in braces counts as one that begins with a brace.
     */
    static boolean isIn(String pattern) {
        return pattern.codePoints().anyMatch(EndlessCase::is)
                || NUMBER.matcher(pattern).results().anyMatch(number -> is(Integer.parseInt(number.group(1), 16)))
                || rangeAcross(pattern);
    }

    private static boolean is(int point) {
        return point >= FIRST && point <= LAST;
    }

    private static boolean rangeAcross(String pattern) {
        for (int dash = pattern.indexOf('-', 1); dash > 0; dash = pattern.indexOf('-', dash + 1)) {
            boolean last = dash + 1 == pattern.length();
            if (!last && pattern.codePointBefore(dash) <= LAST && rangeEnd(pattern, dash + 1) >= FIRST) {
                return true;
            }
        }
        return false;
    }

    private static int rangeEnd(String pattern, int at) {
        Matcher number = NUMBER.matcher(pattern).region(at, pattern.length());
        if (number.lookingAt()) {
            return Integer.parseInt(number.group(1), 16);
        }
        boolean escaped = pattern.charAt(at) == '\\' && at + 1 < pattern.length();
        return pattern.codePointAt(escaped ? at + 1 : at);
    }
}
