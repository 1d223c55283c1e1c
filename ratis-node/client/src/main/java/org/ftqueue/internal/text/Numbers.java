package org.ftqueue.internal.text;

import java.util.regex.Pattern;

/** Reads numbers as the help and the console print them: {@code 10,000}. */
public final class Numbers {
    private static final Pattern GROUPED = Pattern.compile("(?<![0-9.,])[1-9][0-9]{0,2}(?:,[0-9]{3}){1,6}(?![0-9,])");

    private Numbers() {}

    /** Removes the commas between thousands. Others stay, so that a parser refuses a decimal comma as in {@code 1,5} or {@code 0,500}. */
    public static String ungrouped(String text) {
        return GROUPED.matcher(text).replaceAll(number -> number.group().replace(",", ""));
    }
}
