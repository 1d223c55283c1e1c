package org.ftqueue.outbox;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the tokens of JSON (RFC 8259), since this module depends on no JSON library. Methods throw {@link IllegalArgumentException} for
 * any other text. For one thread.
 */
final class JsonScanner {
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final Pattern LITERAL =
            Pattern.compile("null|true|false|-?(0|[1-9][0-9]*+)([.][0-9]++)?([eE][+-]?[0-9]++)?");
    private static final int MAX_DEPTH = 500;

    private final String text;
    private final String rule;
    private int position;

    /** {@code rule} begins each error, and says what the text must be. */
    JsonScanner(String text, String rule) {
        this.text = text;
        this.rule = rule;
    }

    /** Requires that the rest is one value of any type. */
    void requireValue() {
        value(0);
        requireEnd();
    }

    private void value(int depth) {
        require(depth < MAX_DEPTH);
        if (skip('[')) {
            elements(']', () -> value(depth + 1));
        } else if (skip('{')) {
            elements('}', () -> {
                string();
                require(skip(':'));
                value(depth + 1);
            });
        } else if (text.startsWith("\"", position)) {
            string();
        } else {
            Matcher literal = LITERAL.matcher(text).region(position, text.length());
            require(literal.lookingAt());
            position = literal.end();
        }
    }

    /** Reads the rest of an array or object, through its closing bracket. */
    void elements(char end, Runnable element) {
        if (!skip(end)) {
            do {
                element.run();
            } while (skip(','));
            require(skip(end));
        }
    }

    String string() {
        require(skip('"'));
        StringBuilder value = new StringBuilder();
        for (char each = next(); each != '"'; each = next()) {
            require(each >= ' ');
            value.append(each == '\\' ? escaped() : each);
        }
        // Half of a surrogate pair has no UTF-8.
        require(StandardCharsets.UTF_8.newEncoder().canEncode(value));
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

    boolean skip(char token) {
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

    void requireEnd() {
        skipSpace();
        require(position == text.length());
    }

    void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException(rule + ", and is not near offset " + position);
        }
    }
}
