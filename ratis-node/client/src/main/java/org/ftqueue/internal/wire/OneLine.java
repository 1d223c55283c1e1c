package org.ftqueue.internal.wire;

/** Makes one line of a text that may quote what a client sent, such as a label. */
public final class OneLine {
    private OneLine() {}

    /** Returns the text with a question mark in place of each control character and line separator. */
    public static String of(String text) {
        char[] characters = text.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (Character.isISOControl(characters[i]) || characters[i] == '\u2028' || characters[i] == '\u2029') {
                characters[i] = '?';
            }
        }
        return new String(characters);
    }
}
