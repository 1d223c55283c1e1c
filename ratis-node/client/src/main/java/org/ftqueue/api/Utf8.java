package org.ftqueue.api;

import java.nio.charset.StandardCharsets;

/** Bounds text by its length in UTF-8. */
final class Utf8 {
    private Utf8() {}

    /** Returns the text, or its longest beginning that has at most so many bytes and no part of a character. */
    static String cut(String text, int maxBytes) {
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
}
