package org.ftqueue.lab.causal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.causal.config.LinkDelay;
import org.junit.jupiter.api.Test;

class DelayLineTest {
    private static final long MILLI = 1_000_000;

    private static DelayLine<Integer> line(String delay, long seed) {
        return new DelayLine<>(LinkDelay.parse(delay), Randomness.seeded(seed));
    }

    /** When each of some messages goes that all came at 0, in milliseconds. */
    private static List<Long> departures(DelayLine<Integer> line, int messages) {
        IntStream.range(0, messages).forEach(message -> line.add(message, 0));
        List<Long> departures = new ArrayList<>();
        long now = 0;
        for (int message = 0; message < messages; message++) {
            now += line.millisUntilDue(now * MILLI);
            assertThat(line.isDue(now * MILLI)).isTrue();
            assertThat(line.take()).isEqualTo(message);
            departures.add(now);
        }
        assertThat(line.size()).isZero();
        return departures;
    }

    @Test
    void noMessageOvertakesAnotherWhateverIsDrawn() {
        List<Long> departures = departures(line("1s..5s", 7), 200);
        assertThat(departures).isSorted();
        assertThat(departures.get(0)).isBetween(1_000L, 5_000L);
        assertThat(departures.get(199)).isBetween(4_500L, 5_000L);
    }

    @Test
    void theSameSeedDrawsTheSame() {
        assertThat(departures(line("0s..5s", 7), 20))
                .isEqualTo(departures(line("0s..5s", 7), 20))
                .isNotEqualTo(departures(line("0s..5s", 8), 20));
    }

    @Test
    void aMessageGoesAtItsTimeAndNotBefore() {
        DelayLine<Integer> line = line("250ms", 1);
        line.add(1, 0);
        assertThat(line.isDue(250 * MILLI - 1)).isFalse();
        assertThat(line.millisUntilDue(250 * MILLI - 1)).isEqualTo(1);
        assertThat(line.isDue(250 * MILLI)).isTrue();
    }

    @Test
    void aChangedDelayHoldsForWhatComesLater() {
        DelayLine<Integer> line = line("10s", 1);
        line.add(1, 0);
        line.delay(LinkDelay.NONE);
        line.add(2, 0);
        assertThat(line.isDue(MILLI))
                .as("the second does not overtake the first")
                .isFalse();
        line.take();
        assertThat(line.isDue(MILLI)).isTrue();
    }
}
