package org.ftqueue.internal.text;

/** Decides which characters of a user's text are displayed as codes, because they are invisible or control the terminal. */
public final class HiddenCharacters {
    private static final int NON_JOINER = 0x200C;
    private static final int JOINER = 0x200D;

    /** Arabic begins here. The scripts before it are written without joiners. */
    private static final int FIRST_THAT_JOINS = 0x0600;

    private HiddenCharacters() {}

    /**
     * Returns whether the character at this index must be displayed as a code. A joiner is part of the spelling after a
     * Persian or Indic letter and inside an emoji. Elsewhere it only makes two different names look the same.
     *
     * @param index in UTF-16 units, at the start of a code point
     */
    public static boolean isAt(String text, int index) {
        int point = text.codePointAt(index);
        if (point == JOINER || point == NON_JOINER) {
            return index == 0 || !joins(text.codePointBefore(index));
        }
        return isControl(point);
    }

    private static boolean joins(int point) {
        if (point < FIRST_THAT_JOINS || isControl(point) || Character.isSpaceChar(point)) {
            return false;
        }
        return switch (Character.UnicodeScript.of(point)) {
            case LATIN, GREEK, CYRILLIC, HAN, HIRAGANA, KATAKANA, HANGUL -> false;
            default -> true;
        };
    }

    private static boolean isControl(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
