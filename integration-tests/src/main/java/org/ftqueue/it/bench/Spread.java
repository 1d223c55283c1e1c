package org.ftqueue.it.bench;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * One figure of several repetitions.
 *
 * @param median of an even number of repetitions, the mean of the two in the middle
 */
public record Spread(double median, double min, double max) {

    /** Not numbers if there are no repetitions. */
    public static <T> Spread of(List<T> repetitions, ToDoubleFunction<T> figure) {
        double[] sorted = repetitions.stream().mapToDouble(figure).sorted().toArray();
        if (sorted.length == 0) {
            return new Spread(Double.NaN, Double.NaN, Double.NaN);
        }
        double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        return new Spread(median, sorted[0], sorted[sorted.length - 1]);
    }

    public static Spread of(List<Double> figures) {
        return of(figures, Double::doubleValue);
    }

    /** {@code 2,000 (1,000 to 4,000)}. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,.0f (%,.0f to %,.0f)", median, min, max);
    }
}
