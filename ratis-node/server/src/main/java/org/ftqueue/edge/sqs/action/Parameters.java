package org.ftqueue.edge.sqs.action;

import static org.ftqueue.edge.sqs.action.SqsError.INVALID_PARAMETER;
import static org.ftqueue.edge.sqs.action.SqsError.MISSING_PARAMETER;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the parameters of a request, or of one of its entries. Each method throws {@link SqsException} for a wrong value. */
record Parameters(Map<?, ?> values) {
    private static final int MOST_QUOTED = 80;

    /** Returns the beginning of a caller's text in quotes, for an error message. */
    static String quote(String text) {
        return "'" + (text.length() > MOST_QUOTED ? text.substring(0, MOST_QUOTED) + "..." : text) + "'";
    }

    /** Returns a text as one line that both encodings can carry. */
    static String oneLine(String text) {
        StringBuilder line = new StringBuilder();
        text.codePoints()
                .forEach(each -> line.appendCodePoint(isAllowed(each) && !Character.isISOControl(each) ? each : '?'));
        return line.toString();
    }

    /** Returns whether a text has only characters that SQS allows, which are those of XML 1.0. */
    static boolean isAllowed(String text) {
        // Reading the string by its index took half of the node's time for a large message.
        char[] block = new char[Math.min(text.length(), 1 << 10)];
        for (int from = 0; from < text.length(); from += block.length) {
            int count = Math.min(block.length, text.length() - from);
            text.getChars(from, from + count, block, 0);
            for (int i = 0; i < count; i++) {
                if ((block[i] < ' ' || block[i] >= Character.MIN_SURROGATE)
                        && !isAllowed(codePointOf(text, from + i))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the same code point for both halves of a surrogate pair. */
    private static int codePointOf(String text, int at) {
        return Character.isLowSurrogate(text.charAt(at)) ? text.codePointBefore(at + 1) : text.codePointAt(at);
    }

    private static boolean isAllowed(int each) {
        return each < ' '
                ? each == '\t' || each == '\n' || each == '\r'
                : each < 0xD800 || (each >= 0xE000 && each != 0xFFFE && each != 0xFFFF);
    }

    /** Returns a text; empty if it is missing. */
    String text(String name) {
        Object value = values.get(name);
        return value == null ? "" : asText(name, value);
    }

    private static String asText(String name, Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw INVALID_PARAMETER.because(quote(name) + " has a list or an object where a single value is expected");
    }

    /** Returns a text that is not empty. */
    String required(String name) {
        String text = text(name);
        if (text.isEmpty()) {
            throw MISSING_PARAMETER.because("the request must contain the parameter " + name);
        }
        return text;
    }

    /** Returns the id of a group, a message or an attempt; empty if it is missing. */
    String id(String name) {
        String id = text(name);
        if (id.length() > 128 || !id.chars().allMatch(each -> each > ' ' && each <= '~')) {
            throw INVALID_PARAMETER.because(name + " must have 1 to 128 letters, digits or punctuation marks of ASCII");
        }
        return id;
    }

    OptionalInt number(String name, int least, int most) {
        String text = text(name);
        if (text.isEmpty()) {
            return OptionalInt.empty();
        }
        boolean digits = text.length() < 10 && text.chars().allMatch(each -> each >= '0' && each <= '9');
        int number = digits ? Integer.parseInt(text) : -1;
        if (number < least || number > most) {
            throw INVALID_PARAMETER.because(name + " is " + quote(text) + "; it must be from " + least + " to " + most);
        }
        return OptionalInt.of(number);
    }

    private List<?> list(String name) {
        Object value = values.get(name);
        if (isAbsent(value)) {
            return List.of();
        } else if (value instanceof List<?> list) {
            return list;
        }
        throw INVALID_PARAMETER.because(name + " must be a list");
    }

    /** A form sends an empty list as an empty text, and PHP sends an empty object as a list. */
    private static boolean isAbsent(@Nullable Object value) {
        return value == null || value.equals("") || value.equals(List.of());
    }

    List<String> texts(String name) {
        return list(name).stream().map(each -> asText(name, each)).toList();
    }

    List<Parameters> objects(String name) {
        return list(name).stream().map(each -> asObject(name, each)).toList();
    }

    /** Returns an object, which is empty if it is missing. */
    Parameters object(String name) {
        return asObject(name, values.get(name));
    }

    private static Parameters asObject(String name, @Nullable Object value) {
        if (isAbsent(value)) {
            return new Parameters(Map.of());
        } else if (value instanceof Map<?, ?> map) {
            return new Parameters(map);
        }
        throw INVALID_PARAMETER.because(quote(name) + " has a single value or a list where an object is expected");
    }

    List<String> names() {
        return values.keySet().stream().map(String::valueOf).sorted().toList();
    }

    /** Returns all values by name, in a new map. */
    Map<String, String> asTexts() {
        Map<String, String> texts = new TreeMap<>();
        for (String name : names()) {
            if (!isAllowed(name) || !isAllowed(text(name))) {
                throw INVALID_PARAMETER.because(
                        quote(name) + " has a character that XML 1.0 does not allow; remove it");
            }
            texts.put(name, text(name));
        }
        return texts;
    }
}
