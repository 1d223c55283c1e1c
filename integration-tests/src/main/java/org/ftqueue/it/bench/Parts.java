package org.ftqueue.it.bench;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lets flags choose the parts of a benchmark that run. */
public final class Parts {
    private Parts() {}

    /** Returns whether the part with a flag runs: those that the arguments name do, or all if they name none. */
    static Predicate<String> chosen(String[] args, String... flags) {
        List<String> named = Stream.of(flags).filter(List.of(args)::contains).toList();
        return flag -> named.isEmpty() || named.contains(flag);
    }

    /** Returns the arguments that are not flags. */
    public static List<Double> numbers(String[] args) {
        return Stream.of(args)
                .filter(argument -> !argument.startsWith("--"))
                .map(Double::valueOf)
                .toList();
    }
}
