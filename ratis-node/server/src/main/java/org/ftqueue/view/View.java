package org.ftqueue.view;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The named fields of one kind of thing, in the order of JSON and CSV. Add a new field at the end, because a CSV column keeps its place.
 *
 * <p>A value is a whole number, a {@code BigDecimal}, a boolean, bytes, {@link Millis}, {@link Json}, a map or a list of values, or an
 * optional value. Any other value is written as its {@code toString()}. A view is thread-safe once it has all its fields.
 *
 * @param <T> the thing that has the fields
 */
public final class View<T> {
    /** A duration. It is a number for programs, and has a unit in a table. */
    public record Millis(long value) {}

    /** One valid JSON value, which is written as it is. */
    public record Json(String text) {}

    private final Map<String, Function<T, ?>> fields = new LinkedHashMap<>();
    private final Map<String, Function<T, ?>> flatFields = new LinkedHashMap<>();

    View<T> field(String name, Function<T, ?> value) {
        fields.put(name, value);
        flatFields.put(name, value);
        return this;
    }

    /** Adds all fields of a part that is always there. */
    <P> View<T> include(Function<T, P> part, View<P> view) {
        view.fields.forEach((name, value) -> field(name, part.andThen(value)));
        return this;
    }

    /** Adds an object that may be missing. */
    <P> View<T> object(String name, Function<T, Optional<P>> part, View<P> view) {
        fields.put(name, thing -> part.apply(thing).map(view::of));
        view.fields.forEach((inner, value) ->
                flatFields.put(name + "." + inner, thing -> part.apply(thing).map(value)));
        return this;
    }

    /** Returns the fields by their names. */
    public Map<String, Function<T, ?>> fields() {
        return Collections.unmodifiableMap(fields);
    }

    /** Returns the fields for CSV, which has {@code holder.since} and its like in place of the object {@code holder}. */
    public Map<String, Function<T, ?>> flatFields() {
        return Collections.unmodifiableMap(flatFields);
    }

    /** Returns the values of one thing, in a new map that the caller may change. */
    public Map<String, Object> of(T thing) {
        Map<String, Object> values = new LinkedHashMap<>();
        fields.forEach((name, value) -> values.put(name, value.apply(thing)));
        return values;
    }

    static Optional<String> unlessEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
