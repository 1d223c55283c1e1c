package org.ftqueue.shell.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PausesTest {
    private final Pauses pauses = new Pauses();

    private List<String> periods() {
        return pauses.periods().stream()
                .map(period ->
                        period.fault().orElse("start") + " " + period.longest().toNanos())
                .toList();
    }

    @Test
    void theTimeBetweenTwoPushesOfALowRateIsNoPause() {
        pauses.sent(0);
        pauses.ended(true, 5);
        pauses.sent(1_000);
        pauses.ended(true, 1_003);
        assertThat(periods()).containsExactly("start 5");
    }

    @Test
    void aPauseGoesOnThroughRejectionsAndFaults() {
        pauses.sent(0);
        pauses.fault("kill n1", 2);
        pauses.ended(false, 50);
        pauses.fault("kill n2", 60);
        pauses.sent(70);
        pauses.ended(true, 100);
        assertThat(periods()).containsExactly("start 2", "kill n1 60", "kill n2 100");
    }

    @Test
    void anyProducersConfirmationEndsAPauseAndOneThatNeverEndsCounts() {
        pauses.sent(0);
        pauses.sent(1);
        pauses.ended(true, 10);
        pauses.ended(false, 40);
        assertThat(periods()).containsExactly("start 30");
    }
}
