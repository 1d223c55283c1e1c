package org.ftqueue.config;

import java.util.List;

/** A part of a YAML or JSON file. Each scalar stays the text that was written, so {@code no} and {@code 007} are text. Immutable. */
public sealed interface YamlValue {
    /** Returns the line where it begins, from 1. */
    int line();

    /** Returns whether nothing, {@code null} or {@code ~} was written, without quotes. */
    default boolean isNull() {
        return this instanceof Scalar scalar
                && !scalar.quoted()
                && List.of("", "null", "~").contains(scalar.text());
    }

    /** A single value. A block scalar counts as quoted. */
    record Scalar(int line, String text, boolean quoted) implements YamlValue {}

    /** A list. */
    record Sequence(int line, List<YamlValue> values) implements YamlValue {}

    /** Keys with their values. A key that is written twice is there twice. */
    record Mapping(int line, List<Pair> pairs) implements YamlValue {}

    /** One key of a mapping, with the line of the key. */
    record Pair(int line, String key, YamlValue value) {}
}
