package org.ftqueue.lab.clock.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.ftqueue.internal.env.Randomness;
import org.junit.jupiter.api.Test;

class PermutationsTest {

    /** There are 6 ways to deal 1, 2, 3 and 4 to two pairs. Means of two of them are 2 apart, of two 1 and of two 0. */
    @Test
    void allWaysAreCounted() {
        assertThat(Permutations.chance(new double[] {1, 2}, new double[] {3, 4}))
                .isEqualTo(2 / 6.0);
        assertThat(Permutations.chance(new double[] {1, 3}, new double[] {2, 4}))
                .isEqualTo(4 / 6.0);
        assertThat(Permutations.chance(new double[] {5, 5, 5}, new double[] {5, 5}))
                .isEqualTo(1);
    }

    /** One way in 252 and its reverse. */
    @Test
    void fiveRunsOfEachCanTellADifference() {
        double[] low = {1, 2, 3, 4, 5};
        assertThat(Permutations.chance(low, new double[] {6, 7, 8, 9, 10}))
                .isEqualTo(2 / 252.0)
                .isEqualTo(Permutations.leastChance(5, 5));
        assertThat(Permutations.leastChance(2, 1)).isEqualTo(1 / 3.0, within(1e-12));
    }

    /** What is said of groups that do not differ is wrong in as many cases as it says, by a sample of the ways too. */
    @Test
    void groupsThatDoNotDifferAreTakenForOthersAsOftenAsSaid() {
        for (int runs : new int[] {6, 11}) {
            Randomness randomness = Randomness.seeded(runs);
            long wrong = IntStream.range(0, 400)
                    .filter(i -> Permutations.chance(draw(runs, randomness), draw(runs, randomness)) < 0.1)
                    .count();
            assertThat(wrong).as("%d runs", runs).isBetween(16L, 64L);
        }
    }

    private static double[] draw(int runs, Randomness randomness) {
        return IntStream.range(0, runs)
                .mapToDouble(i -> randomness.below(1_000_000))
                .toArray();
    }
}
