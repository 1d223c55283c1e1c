package org.ftqueue.shell.command.definitions.file;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.NearMiss;
import org.ftqueue.config.YamlValue;
import org.ftqueue.config.YamlValue.Pair;
import org.ftqueue.shell.render.Fitting;
import org.jspecify.annotations.Nullable;

/** Takes values from a file's tree, and collects each mistake with its line, so that all are told at once. For one thread. */
final class Mistakes {
    private static final int MOST_TOLD = 50;
    private static final int LONGEST_NAME = 60;

    private final String file;
    private final Set<Mistake> told = new LinkedHashSet<>();
    private int count;

    private record Mistake(int line, String problem) {}

    Mistakes(String file) {
        this.file = file;
    }

    void add(int line, String problem) {
        count++;
        if (told.size() < MOST_TOLD) {
            told.add(new Mistake(line, problem));
        }
    }

    /** Adds a mistake in a key or its value. */
    void add(Pair at, String problem) {
        add(at.line(), name(at.key()) + ": " + problem);
    }

    int count() {
        return count;
    }

    /** Throws a {@link ConfigException} if there is a mistake. */
    void throwIfAny() {
        if (count > 0) {
            Stream<String> lines = told.stream()
                    .sorted(Comparator.comparingInt(Mistake::line))
                    .map(each -> file + ":" + each.line() + ": " + each.problem());
            throw new ConfigException(Stream.concat(
                            lines,
                            told.size() < MOST_TOLD
                                    ? Stream.empty()
                                    : Stream.of(file + ": only the first " + MOST_TOLD + " mistakes are shown"))
                    .toList());
        }
    }

    /** Returns the pairs of a mapping with any keys; none if it is absent or has no value. {@code example} shows one pair. */
    Collection<Pair> pairs(@Nullable Pair parent, String example) {
        // PHP and Lua write an empty map as [].
        if (parent == null
                || parent.value().isNull()
                || (parent.value() instanceof YamlValue.Sequence list
                        && list.values().isEmpty())) {
            return List.of();
        }
        if (!(parent.value() instanceof YamlValue.Mapping mapping)) {
            add(parent, "it must be a mapping, such as {" + example + "}");
            return List.of();
        }
        Map<String, Pair> pairs = new LinkedHashMap<>();
        for (Pair pair : mapping.pairs()) {
            Pair first = pairs.putIfAbsent(pair.key(), pair);
            if (first != null) {
                add(
                        pair.line(),
                        "key '" + name(pair.key()) + "' is given twice, first in line " + first.line() + "; keep one");
            }
        }
        return pairs.values();
    }

    /** As {@link #pairs}, by key, for a mapping with known keys. */
    Map<String, Pair> fields(Pair parent, Collection<String> known, String example) {
        Map<String, Pair> fields = new LinkedHashMap<>();
        for (Pair pair : pairs(parent, example)) {
            if (known.contains(pair.key())) {
                fields.put(pair.key(), pair);
            } else if (told.size() < MOST_TOLD) {
                add(pair.line(), "unknown key '" + name(pair.key()) + "'" + NearMiss.of(name(pair.key()), known));
            }
        }
        return fields;
    }

    /** Returns the parsed text of a key; empty if the key is absent or its value is wrong. */
    <T> Optional<T> value(@Nullable Pair pair, Function<String, T> parse) {
        return pair == null
                ? Optional.empty()
                : checked(pair, () -> parse.apply(scalar(pair.value()).text()));
    }

    /** Returns the result of {@code make}. Its {@link IllegalArgumentException} is a mistake at this key. */
    <T> Optional<T> checked(Pair at, Supplier<T> make) {
        try {
            return Optional.of(make.get());
        } catch (IllegalArgumentException wrong) {
            String problem = String.valueOf(wrong.getMessage());
            add(
                    at,
                    at.value() instanceof YamlValue.Scalar given
                            ? problem.replace(given.text(), name(given.text()))
                            : problem);
            return Optional.empty();
        }
    }

    /** Returns a single value, or throws {@link IllegalArgumentException}. */
    static YamlValue.Scalar scalar(YamlValue value) {
        if (value.isNull()) {
            throw new IllegalArgumentException(
                    "it has no value; give one, put the text in quotes, or leave the key out");
        } else if (value instanceof YamlValue.Scalar scalar) {
            return scalar;
        }
        throw new IllegalArgumentException("it must be a single value; put a text with brackets or braces in quotes");
    }

    /** Returns the texts of a list, or a single text as a list, or throws {@link IllegalArgumentException}. */
    static List<String> texts(YamlValue value) {
        return (value instanceof YamlValue.Sequence list ? list.values() : List.of(value))
                .stream().map(each -> scalar(each).text()).toList();
    }

    /** Returns a user's text, short enough for a message. */
    static String name(String text) {
        return Fitting.cut(text, LONGEST_NAME);
    }
}
