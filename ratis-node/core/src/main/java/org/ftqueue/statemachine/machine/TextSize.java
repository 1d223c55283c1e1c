package org.ftqueue.statemachine.machine;

/** Gives the size of a string as {@link HeapSize} gives that of other objects. Any thread. */
public final class TextSize {
    private static final int STRING_BYTES = 24;
    private static final char LAST_LATIN_1 = 0xFF;

    private TextSize() {}

    /** Returns the bytes of a string with its array, which has one byte for each character only if all are Latin-1. */
    public static long of(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LAST_LATIN_1) {
                return STRING_BYTES + HeapSize.bytes(2 * text.length());
            }
        }
        return STRING_BYTES + HeapSize.bytes(text.length());
    }
}
