package org.ftqueue.internal.text;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the tokens of JSON (RFC 8259), since this module depends on no JSON library. Methods throw {@link IllegalArgumentException} for
 * any other text. For one thread.
 */
public final class JsonScanner {
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final Pattern LITERAL =
            Pattern.compile("null|true|false|-?(0|[1-9][0-9]*+)([.][0-9]++)?([eE][+-]?[0-9]++)?");
    private static final Pattern COUNT = Pattern.compile("0|[1-9][0-9]{0,18}+");

    private final String text;
    private final String rule;
    private int position;

    /** {@code rule} begins each error, and says what the text must be. */
    public JsonScanner(String text, String rule) {
        this.text = text;
        this.rule = rule;
    }

    /** Requires that the rest is one value of any type, with at most so many arrays or objects inside each other. */
    public void requireValue(int levels) {
        value(levels);
        requireEnd();
    }

    private void value(int levels) {
        if (skip('[')) {
            require(levels > 0);
            elements(']', () -> value(levels - 1));
        } else if (skip('{')) {
            require(levels > 0);
            elements('}', () -> {
                string();
                require(skip(':'));
                value(levels - 1);
            });
        } else {
            scalar();
        }
    }

    /** Reads a string like {@link #string}, or a number, a boolean or null as it is written. */
    public String scalar() {
        skipSpace();
        if (text.startsWith("\"", position)) {
            return string();
        }
        Matcher literal = LITERAL.matcher(text).region(position, text.length());
        require(literal.lookingAt());
        position = literal.end();
        return literal.group();
    }

    /** Reads the rest of an array or object, through its closing bracket. */
    public void elements(char end, Runnable element) {
        if (!skip(end)) {
            do {
                element.run();
            } while (skip(','));
            require(skip(end));
        }
    }

    /** Reads an integer from 0 to {@link Long#MAX_VALUE}. */
    public long count() {
        skipSpace();
        Matcher digits = COUNT.matcher(text).region(position, text.length());
        require(digits.lookingAt());
        long count = Long.parseUnsignedLong(digits.group());
        require(count >= 0);
        position = digits.end();
        return count;
    }

    /** Reads {@code null} if it is the next token, and returns whether it was. */
    public boolean skipNull() {
        skipSpace();
        boolean found = text.startsWith("null", position);
        position += found ? "null".length() : 0;
        return found;
    }

    /** Returns the JSON string that {@link #string} reads as this text. */
    public static String quote(String text) {
        StringBuilder json = new StringBuilder().append('"');
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each < ' ') {
                json.append("\\u").append(HexFormat.of().toHexDigits(each));
            } else {
                json.append(each == '"' || each == '\\' ? "\\" : "").append(each);
            }
        }
        return json.append('"').toString();
    }

    /** Reads a string, and returns it without quotes and escapes. */
    public String string() {
        require(skip('"'));
        StringBuilder value = new StringBuilder();
        for (char each = next(); each != '"'; each = next()) {
            require(each >= ' ');
            value.append(each == '\\' ? escaped() : each);
        }
        require(Utf8.canEncode(value));
        return value.toString();
    }

    private char escaped() {
        char kind = next();
        if (kind != 'u') {
            require(ESCAPES.indexOf(kind) >= 0);
            return ESCAPED.charAt(ESCAPES.indexOf(kind));
        }
        int code = 0;
        for (int i = 0; i < 4; i++) {
            char digit = next();
            require(HexFormat.isHexDigit(digit));
            code = 16 * code + HexFormat.fromHexDigit(digit);
        }
        return (char) code;
    }

    private char next() {
        require(position < text.length());
        return text.charAt(position++);
    }

    /** Reads this character if it is the next token, and returns whether it was. */
    public boolean skip(char token) {
        skipSpace();
        boolean found = position < text.length() && text.charAt(position) == token;
        position += found ? 1 : 0;
        return found;
    }

    private void skipSpace() {
        while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
    }

    /** Requires that only white space is left. */
    public void requireEnd() {
        skipSpace();
        require(position == text.length());
    }

    /** Reports an error at the current offset unless the condition holds. */
    public void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException(rule + ", and is not near offset " + position);
        }
    }
}
