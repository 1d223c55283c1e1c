package org.ftqueue.api;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Names with text values that travel beside the body of an item. Immutable.
 *
 * @param values in the order of their names
 */
public record Attributes(Map<String, String> values) {
    /** Most attributes of one item. */
    public static final int MAX_COUNT = 16;

    /** Most bytes of UTF-8 in all names and values of one item. */
    public static final int MAX_BYTES = 16 << 10;

    /** Longest name, in characters. */
    public static final int MAX_NAME_LENGTH = 256;

    /** Bytes that an attribute takes in a command or in a queue, beside its name and its value. */
    public static final int BYTES_BESIDE_EACH = 4;

    /** The upper bound of {@link #storedBytes}. */
    public static final int MAX_STORED_BYTES = MAX_BYTES + MAX_COUNT * BYTES_BESIDE_EACH;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1," + MAX_NAME_LENGTH + "}");

    /** No attributes. */
    public static final Attributes NONE = new Attributes(Map.of());

    /** @throws IllegalArgumentException if a name is not allowed, or the attributes are too many or too long */
    public Attributes {
        if (values.size() > MAX_COUNT) {
            throw new IllegalArgumentException(
                    "an item has at most " + MAX_COUNT + " attributes, not " + values.size());
        }
        // Not the copy constructor, which would take over the order of a sorted map.
        TreeMap<String, String> sorted = new TreeMap<>();
        sorted.putAll(values);
        values = Collections.unmodifiableMap(sorted);
        for (String name : values.keySet()) {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("the name of an attribute has 1 to " + MAX_NAME_LENGTH
                        + " characters out of A-Z, a-z, 0-9, '_', '.' and '-'");
            }
        }
        long bytes = bytes(values);
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException("the names and values of an item's attributes have at most " + MAX_BYTES
                    + " bytes of UTF-8, not " + bytes);
        }
    }

    private static long bytes(Map<String, String> values) {
        long bytes = 0;
        for (Map.Entry<String, String> each : values.entrySet()) {
            bytes += each.getKey().length() + (long) each.getValue().getBytes(StandardCharsets.UTF_8).length;
        }
        return bytes;
    }

    /**
     * Returns these attributes with one more, or with another value for this name.
     *
     * @throws IllegalArgumentException as the constructor
     */
    public Attributes with(String name, String value) {
        Map<String, String> more = new TreeMap<>(values);
        more.put(name, value);
        return new Attributes(more);
    }

    /** Returns whether there are none. */
    public boolean isEmpty() {
        return values.isEmpty();
    }

    /** Returns the bytes that they add to each item in a queue. */
    public int storedBytes() {
        return isEmpty() ? 0 : (int) bytes(values) + values.size() * BYTES_BESIDE_EACH;
    }
}
