package org.ftqueue.internal.text;

import java.nio.charset.StandardCharsets;

/** Bounds text by its length in UTF-8. */
public final class Utf8 {
    private Utf8() {}

    /** Returns the text, or its longest beginning that has at most so many bytes and no part of a character. */
    public static String cut(String text, int maxBytes) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        if (utf8.length <= maxBytes) {
            return text;
        }
        int end = maxBytes;
        while ((utf8[end] & 0xC0) == 0x80) {
            end--;
        }
        return new String(utf8, 0, end, StandardCharsets.UTF_8);
    }

    /** Returns false if the text has half of a surrogate pair, which has no UTF-8. */
    public static boolean canEncode(CharSequence text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return StandardCharsets.UTF_8.newEncoder().canEncode(text);
            }
        }
        return true;
    }

    public static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
