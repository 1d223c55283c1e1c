package org.ftqueue.spring;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.internal.wire.OneLine;
import org.jspecify.annotations.Nullable;

/**
 * Notices a field that a worker's type has renamed: one object of the body has a value that the job drops, and lacks a field that the
 * job leaves empty. It writes the job again and compares, so aliases and naming strategies need no knowledge here. Thread-safe.
 */
final class RenamedFields {
    private static final int LONGEST_NAME = 100;

    private RenamedFields() {}

    /** Returns the value that was read from this JSON, which the subject names. Throws {@link IllegalArgumentException} at a rename. */
    static <T> T checked(FtqJson json, String subject, byte[] stored, T value) {
        if (!(value instanceof String) && !(value instanceof byte[])) {
            mismatch(json, stored, value).ifPresent(problem -> {
                throw new IllegalArgumentException(subject + " " + problem);
            });
        }
        return value;
    }

    private static Optional<String> mismatch(FtqJson json, byte[] stored, Object value) {
        try {
            return compare(json.read(stored, Object.class), json.read(json.write(value), Object.class));
        } catch (IOException | RuntimeException onlyReadable) {
            return Optional.empty();
        }
    }

    private static Optional<String> compare(@Nullable Object sent, @Nullable Object kept) {
        if (sent instanceof List<?> before && kept instanceof List<?> after && before.size() == after.size()) {
            return IntStream.range(0, before.size())
                    .mapToObj(i -> compare(before.get(i), after.get(i)))
                    .flatMap(Optional::stream)
                    .findFirst();
        }
        if (!(sent instanceof Map<?, ?> before) || !(kept instanceof Map<?, ?> after)) {
            return Optional.empty();
        }
        // An alias keeps the value under another name.
        Optional<String> dropped = firstName(onlyIn(before, after)
                .filter(field -> !isEmpty(field.getValue())
                        && onlyIn(after, before)
                                .noneMatch(other -> field.getValue().equals(other.getValue()))));
        Optional<String> empty = firstName(onlyIn(after, before).filter(field -> isEmpty(field.getValue())));
        if (dropped.isPresent() && empty.isPresent()) {
            return Optional.of(
                    "has the unknown field '" + dropped.get() + "' and lacks '" + empty.get()
                            + "'; if that field was renamed, give it a @JsonAlias, and if it is optional, @JsonInclude(NON_NULL)");
        }
        return before.entrySet().stream()
                .flatMap(field -> compare(field.getValue(), after.get(field.getKey())).stream())
                .findFirst();
    }

    private static Stream<? extends Map.Entry<?, ?>> onlyIn(Map<?, ?> object, Map<?, ?> other) {
        return object.entrySet().stream().filter(field -> !other.containsKey(field.getKey()));
    }

    private static Optional<String> firstName(Stream<? extends Map.Entry<?, ?>> fields) {
        return fields.map(field -> String.valueOf(field.getKey()))
                .map(name -> OneLine.of(name.substring(0, Math.min(name.length(), LONGEST_NAME))))
                .findFirst();
    }

    private static boolean isEmpty(@Nullable Object value) {
        return value == null || value.equals(false) || (value instanceof Number number && number.doubleValue() == 0);
    }
}
