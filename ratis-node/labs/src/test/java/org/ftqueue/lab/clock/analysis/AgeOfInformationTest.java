package org.ftqueue.lab.clock.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.clock.RunSettings;
import org.junit.jupiter.api.Test;

/** The derivation against a queue that is made of nothing but its definition, and against virtual runs. */
class AgeOfInformationTest {
    private static final int MESSAGES = 300_000;

    /** The mean age over time, added up message by message. */
    private static double simulated(double load, Randomness randomness) {
        double sentAt = 0;
        double takenAt = 0;
        double area = 0;
        for (int i = 0; i < MESSAGES; i++) {
            double uniform = ((randomness.bits64() >>> 11) + 1) * 0x1p-53;
            double between = -Math.log(uniform) / load;
            sentAt += between;
            takenAt = Math.max(takenAt + 1, Math.ceil(sentAt));
            area += between * (takenAt - sentAt) + between * between / 2;
        }
        return area / sentAt;
    }

    /** Of so many messages the busiest of these queues is known to better than two in a hundred. */
    @Test
    void theFormulaIsTheMeanOfTheQueue() {
        for (double load : new double[] {0.1, 0.3, 0.6, 0.8}) {
            assertThat(AgeOfInformation.meanTicks(load))
                    .as("load %s", load)
                    .isEqualTo(simulated(load, Randomness.seeded(1)), within(0.02 * AgeOfInformation.meanTicks(load)));
        }
    }

    /** With hardly any messages the age is the time between two of them, and half a tick to the next look. */
    @Test
    void rareMessagesAreAsOldAsTheyAreRare() {
        assertThat(AgeOfInformation.meanTicks(0.001)).isEqualTo(1000.5, within(0.01));
    }

    @Test
    void thereIsABestLoad() {
        double best = AgeOfInformation.meanTicks(0.629);
        for (double load = 0.05; load < 0.99; load += 0.01) {
            assertThat(AgeOfInformation.meanTicks(load)).as("load %s", load).isGreaterThanOrEqualTo(best);
        }
    }

    @Test
    void aQueueThatGrowsHasNoMeanAge() {
        assertThatIllegalArgumentException().isThrownBy(() -> AgeOfInformation.meanTicks(1));
        assertThatIllegalArgumentException().isThrownBy(() -> AgeOfInformation.meanTicks(0));
        RunSettings lost = RunSettings.of(List.of(1, 3, 6), 60);
        assertThat(AgeOfInformation.behind(lost, Expectation.of(lost), 0)).isEmpty();
        assertThat(AgeOfInformation.behind(lost, Expectation.of(lost), 2)).hasValue(0);
        RunSettings onTheLine = RunSettings.of(List.of(2, 6, 6), 60);
        assertThat(AgeOfInformation.behind(onTheLine, Expectation.of(onTheLine), 0))
                .isEmpty();
    }

    /** Twenty seeds of 3,000 s on both sides of the best die. One clock value is what the derivation leaves out. */
    @Test
    void aSlowClockIsAsFarBehindAsItsNewsIsOld() {
        for (int sides : new int[] {16, 20, 28, 58}) {
            RunSettings settings = RunSettings.of(List.of(2, 6, 6), 3_000).withDie(sides);
            Estimate measured =
                    OverRuns.virtual(settings, 1, 20).machines().get(0).meanDrift();
            double expected = AgeOfInformation.behind(settings, Expectation.of(settings), 0)
                    .orElseThrow();
            assertThat(measured.high()).as("die %d", sides).isGreaterThan(expected - 1);
            assertThat(measured.low()).as("die %d", sides).isLessThan(expected + 1);
        }
    }
}
