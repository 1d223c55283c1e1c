package org.ftqueue.shell.command.labs.clocks;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Whole numbers as people list them: {@code 1,2,4}, {@code 1..6}, or both. */
final class NumberList implements ITypeConverter<NumberList.Numbers> {
    private static final int MOST = 10_000;

    /** In ascending order, each once. */
    record Numbers(List<Integer> values) {
        Numbers {
            values = List.copyOf(values);
        }
    }

    @Override
    public Numbers convert(String text) {
        TreeSet<Integer> values = new TreeSet<>();
        for (String part : text.split(",", -1)) {
            values.addAll(range(part.strip(), text));
        }
        return new Numbers(new ArrayList<>(values));
    }

    private static List<Integer> range(String part, String text) {
        String[] ends = part.split("\\.\\.", -1);
        try {
            int first = Integer.parseInt(ends[0]);
            int last = Integer.parseInt(ends[ends.length - 1]);
            if (ends.length <= 2 && first <= last && (long) last - first < MOST) {
                return IntStream.rangeClosed(first, last).boxed().toList();
            }
        } catch (NumberFormatException none) {
            // Told as any other text that is no list.
        }
        throw new TypeConversionException("'" + text + "' is not a list of numbers such as 1,2,4 or 1..6");
    }
}
