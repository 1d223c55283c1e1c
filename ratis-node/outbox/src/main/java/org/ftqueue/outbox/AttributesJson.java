package org.ftqueue.outbox;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.ftqueue.api.Attributes;

/** Reads the column {@code attributes}: a JSON object (RFC 8259) whose values are strings. The outbox depends on no JSON library. */
final class AttributesJson {
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private final String text;
    private int position;

    private AttributesJson(String text) {
        this.text = text;
    }

    /** @throws IllegalArgumentException if the text is anything else, has a name twice, or exceeds the limits of attributes */
    static Attributes parse(String text) {
        return new Attributes(new AttributesJson(text).object());
    }

    private Map<String, String> object() {
        Map<String, String> values = new HashMap<>();
        require(skip('{'));
        if (!skip('}')) {
            do {
                String name = string();
                require(skip(':'));
                require(values.put(name, string()) == null);
            } while (values.size() <= Attributes.MAX_COUNT && skip(','));
            if (values.size() > Attributes.MAX_COUNT) {
                throw new IllegalArgumentException("attributes must have at most " + Attributes.MAX_COUNT + " names");
            }
            require(skip('}'));
        }
        skipSpace();
        require(position == text.length());
        return values;
    }

    private String string() {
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

    private boolean skip(char token) {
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

    private void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException(
                    "attributes must be a JSON object with distinct names and string values, and is not near offset "
                            + position);
        }
    }
}
