package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;

/** Compares two rates in pairs of turns, of which the first alternates. */
final class Pairs {
    private Pairs() {}

    /** Runs a quarter more pairs to warm up, and returns a cell with the measured rate and its ratio to the other. Blocks. */
    static String compare(int pairs, DoubleSupplier measured, DoubleSupplier other) {
        List<Double> ours = new ArrayList<>();
        List<Double> others = new ArrayList<>();
        for (int pair = -pairs / 4; pair < pairs; pair++) {
            boolean leads = pair % 2 == 0;
            double first = (leads ? measured : other).getAsDouble();
            double second = (leads ? other : measured).getAsDouble();
            if (pair >= 0) {
                ours.add(leads ? first : second);
                others.add(leads ? second : first);
            }
        }
        Spread ratios = Spread.of(IntStream.range(0, pairs)
                .mapToObj(pair -> ours.get(pair) / others.get(pair))
                .toList());
        return String.format(
                Locale.ROOT,
                "%,.0f a second: **%.2f** (pairs: median %.2f, %.2f to %.2f)",
                Spread.overall(ours),
                Spread.overall(ours) / Spread.overall(others),
                ratios.median(),
                ratios.min(),
                ratios.max());
    }

    /** Returns the turns of each side in {@link #compare}. */
    static int turns(int pairs) {
        return pairs + pairs / 4;
    }
}
