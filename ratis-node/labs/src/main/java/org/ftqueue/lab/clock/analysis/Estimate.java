package org.ftqueue.lab.clock.analysis;

import java.util.Arrays;

/**
 * One figure over several runs that differ in their seeds only.
 *
 * @param deviation of a single run; 0 for one run
 * @param low       lower end of the 95 % confidence interval of the mean, by Student's t; for one run there is none and the
 *                  interval is everything
 * @param high      upper end
 * @param median    of the runs, as all quantiles by the nearest rank
 */
public record Estimate(
        int runs, double mean, double deviation, double low, double high, double median, double p90, double max) {

    /** 97.5 % quantiles of Student's t with 1 to 30 degrees of freedom. */
    private static final double[] STUDENT = {
        12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.160, 2.145, 2.131, 2.120,
        2.110, 2.101, 2.093, 2.086, 2.080, 2.074, 2.069, 2.064, 2.060, 2.056, 2.052, 2.048, 2.045, 2.042
    };

    private static final double NORMAL = 1.959964;

    /** @throws IllegalArgumentException if there is none */
    public static Estimate of(double... values) {
        if (values.length == 0) {
            throw new IllegalArgumentException("an estimate needs at least one run");
        }
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int runs = sorted.length;
        double mean = Arrays.stream(sorted).sum() / runs;
        double squares = Arrays.stream(sorted)
                .map(value -> (value - mean) * (value - mean))
                .sum();
        double deviation = runs == 1 ? 0 : Math.sqrt(squares / (runs - 1));
        double reach = runs == 1 ? Double.POSITIVE_INFINITY : student(runs - 1) * deviation / Math.sqrt(runs);
        return new Estimate(
                runs,
                mean,
                deviation,
                mean - reach,
                mean + reach,
                nearestRank(sorted, 0.5),
                nearestRank(sorted, 0.9),
                sorted[runs - 1]);
    }

    private static double nearestRank(double[] sorted, double share) {
        return sorted[(int) Math.ceil(share * sorted.length) - 1];
    }

    /** Beyond the table the first term of the expansion about the normal quantile is right to three decimals. */
    static double student(int degrees) {
        return degrees <= STUDENT.length
                ? STUDENT[degrees - 1]
                : NORMAL + (NORMAL * NORMAL * NORMAL + NORMAL) / (4.0 * degrees);
    }
}
