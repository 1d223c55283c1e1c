package org.ftqueue.lab.clock.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DistributionTest {
    private static Distribution of(long... values) {
        Distribution distribution = new Distribution();
        for (long value : values) {
            distribution.add(value);
        }
        return distribution;
    }

    @Test
    void quantilesAreNearestRanks() {
        Distribution distribution = of(1, 1, 1, 2, 5, 5, 9, 9, 9, 30);
        assertThat(distribution.mean()).isEqualTo(7.2);
        assertThat(distribution.max()).isEqualTo(30);
        assertThat(distribution.quantile(0)).isEqualTo(1);
        assertThat(distribution.quantile(0.3)).isEqualTo(1);
        assertThat(distribution.quantile(0.31)).isEqualTo(2);
        assertThat(distribution.quantile(0.5)).isEqualTo(5);
        assertThat(distribution.quantile(0.9)).isEqualTo(9);
        assertThat(distribution.quantile(1)).isEqualTo(30);
        assertThat(distribution.counts()).isEqualTo(Map.of(1L, 3L, 2L, 1L, 5L, 2L, 9L, 3L, 30L, 1L));
        assertThatIllegalArgumentException().isThrownBy(() -> distribution.quantile(1.1));
    }

    @Test
    void nothingSeenIsZero() {
        assertThat(of().mean()).isZero();
        assertThat(of().max()).isZero();
        assertThat(of().quantile(0.5)).isZero();
    }

    /** By hand: mean 3, squares 10, deviation sqrt(10/4); 2.776 is Student's 97.5 % quantile of 4 degrees. */
    @Test
    void anIntervalIsByStudentsT() {
        Estimate estimate = Estimate.of(5, 1, 4, 2, 3);
        double reach = 2.776 * Math.sqrt(2.5) / Math.sqrt(5);
        assertThat(estimate.mean()).isEqualTo(3);
        assertThat(estimate.deviation()).isEqualTo(Math.sqrt(2.5), within(1e-12));
        assertThat(estimate.low()).isEqualTo(3 - reach, within(1e-9));
        assertThat(estimate.high()).isEqualTo(3 + reach, within(1e-9));
        assertThat(estimate.median()).isEqualTo(3);
        assertThat(estimate.p90()).isEqualTo(5);
        assertThat(estimate.max()).isEqualTo(5);
    }

    @Test
    void oneRunSaysNothingOfTheOthers() {
        assertThat(Estimate.of(4).low()).isEqualTo(Double.NEGATIVE_INFINITY);
        assertThat(Estimate.of(4).high()).isEqualTo(Double.POSITIVE_INFINITY);
        assertThatIllegalArgumentException().isThrownBy(Estimate::of);
    }

    /** Published values of Student's t for 40, 60 and 120 degrees. */
    @Test
    void studentsTBeyondTheTable() {
        assertThat(Estimate.student(40)).isEqualTo(2.021, within(0.003));
        assertThat(Estimate.student(60)).isEqualTo(2.000, within(0.002));
        assertThat(Estimate.student(120)).isEqualTo(1.980, within(0.001));
    }
}
