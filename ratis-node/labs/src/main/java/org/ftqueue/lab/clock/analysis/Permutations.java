package org.ftqueue.lab.clock.analysis;

import java.util.stream.DoubleStream;
import org.ftqueue.internal.env.Randomness;

/**
 * Fisher's permutation test of two means. If two groups of runs do not differ, every way to deal their values to groups of
 * the same sizes is as likely as the one that was seen. It needs no assumption about how values are distributed, and a few
 * runs of whole numbers are seldom distributed as Student's t wants them.
 */
public final class Permutations {
    /** Every way to deal so many is tried; of more, a sample. */
    private static final int MOST_DEALT_IN_EVERY_WAY = 20;

    private static final int SAMPLES = 5_000;

    /** Sums of the same values in another order are the same. */
    private static final double ROUNDING = 1e-9;

    private final double[] values;
    private final int first;
    private final double total;
    private final double seen;
    private long ways;
    private long asFar;

    private Permutations(double[] one, double[] other) {
        values = DoubleStream.concat(DoubleStream.of(one), DoubleStream.of(other))
                .toArray();
        first = one.length;
        total = DoubleStream.of(values).sum();
        seen = distance(DoubleStream.of(one).sum()) * (1 - ROUNDING);
    }

    /**
     * The share of all ways to deal the values that leave the means at least as far apart as they are. The same values give
     * the same share.
     *
     * @param one at least one value, as {@code other}
     */
    public static double chance(double[] one, double[] other) {
        Permutations test = new Permutations(one, other);
        if (test.values.length <= MOST_DEALT_IN_EVERY_WAY) {
            test.deal(0, test.first, 0);
        } else {
            test.sample(Randomness.seeded(test.values.length));
        }
        return test.asFar / (double) test.ways;
    }

    /** Of groups of these sizes, however far apart: with equal sizes, the groups can also be exchanged. */
    public static double leastChance(int one, int other) {
        double ways = 1;
        for (int i = 1; i <= one; i++) {
            ways = ways * (other + i) / i;
        }
        return (one == other ? 2 : 1) / ways;
    }

    private double distance(double sumOfFirst) {
        return Math.abs(sumOfFirst / first - (total - sumOfFirst) / (values.length - first));
    }

    private void count(double sumOfFirst) {
        ways++;
        if (distance(sumOfFirst) >= seen) {
            asFar++;
        }
    }

    /** Deals the values from an index on, so many of them to the first group. */
    private void deal(int index, int missing, double sum) {
        if (missing == 0) {
            count(sum);
        } else if (values.length - index >= missing) {
            deal(index + 1, missing - 1, sum + values[index]);
            deal(index + 1, missing, sum);
        }
    }

    /** The way that was seen is one of them, so a share is never 0. */
    private void sample(Randomness randomness) {
        count(DoubleStream.of(values).limit(first).sum());
        while (ways < SAMPLES) {
            double sum = 0;
            for (int i = 0; i < first; i++) {
                int from = i + randomness.below(values.length - i);
                double value = values[from];
                values[from] = values[i];
                values[i] = value;
                sum += value;
            }
            count(sum);
        }
    }
}
