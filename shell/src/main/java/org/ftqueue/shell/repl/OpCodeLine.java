package org.ftqueue.shell.repl;

import java.util.regex.Pattern;

/** Recognises a line of the chat's line protocol, such as {@code 5|Ben|hi}. Quotes, {@code ;} and {@code #} are text in it. */
public final class OpCodeLine {
    private static final Pattern PASSWORD = Pattern.compile("(?<![^\\s;-])([12]\\|[^|\\n]*+\\|).+");

    private OpCodeLine() {}

    /** Returns whether a digit and a bar stand at this index. */
    public static boolean beginsAt(CharSequence text, int index) {
        return index + 1 < text.length() && Character.isDigit(text.charAt(index)) && text.charAt(index + 1) == '|';
    }

    /** Returns the text without the password of a {@code 1|NAME|PASSWORD} or {@code 2|NAME|PASSWORD} in it. */
    public static String withoutPassword(String text) {
        return PASSWORD.matcher(text).replaceAll("$1(password)");
    }
}
