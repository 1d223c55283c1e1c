package org.ftqueue.lab.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.env.Randomness;
import org.junit.jupiter.api.Test;

class VirtualRunTest {
    private static final RunSettings SETTINGS = RunSettings.of(List.of(1, 3, 6, 7), 60);

    private static List<Event> events(RunSettings settings, long seed) {
        List<Event> events = new ArrayList<>();
        VirtualRun.run(settings, seed, events::add);
        return events;
    }

    @Test
    void theSameSeedGivesTheSameEvents() {
        assertThat(events(SETTINGS, 7)).isEqualTo(events(SETTINGS, 7)).isNotEqualTo(events(SETTINGS, 8));
    }

    @Test
    void whatWasSentIsReceivedOrStillQueued() {
        for (long seed = 1; seed <= 50; seed++) {
            long sent = 0;
            long found = 0;
            for (VirtualRun.Ending ending : VirtualRun.run(SETTINGS, seed, event -> {})) {
                sent += ending.sent();
                found += ending.received() + ending.queued();
            }
            assertThat(found).as("seed %d", seed).isEqualTo(sent).isPositive();
        }
    }

    /** Periods of 1/3 and 1/7 of a second are no whole numbers of nanoseconds. */
    @Test
    void everyMachineMakesItsTicksToTheLast() {
        for (long seed = 1; seed <= 20; seed++) {
            assertThat(VirtualRun.run(SETTINGS, seed, event -> {}))
                    .extracting(VirtualRun.Ending::ticks)
                    .containsExactly(60L, 180L, 360L, 420L);
        }
    }

    @Test
    void timeNeverGoesBack() {
        List<Long> times = new ArrayList<>();
        VirtualRun.run(SETTINGS, 1, event -> times.add(event.timeNanos()));
        assertThat(times).isSorted().last().satisfies(time -> assertThat(time).isLessThan(SETTINGS.durationNanos()));
    }

    @Test
    void aMessageIsNotReceivedBeforeTheNetworkHasBroughtIt() {
        RunSettings slow = new RunSettings(
                List.of(5, 6), Die.CLASSIC, Choices.SHIPPED, 20 * RunSettings.SECOND, RunSettings.SECOND);
        List<Event> events = events(slow, 1);
        assertThat(events).anyMatch(event -> event.kind() == Event.Kind.RECEIVE);
        for (Event receive : events) {
            if (receive.kind() == Event.Kind.RECEIVE) {
                Event send = events.stream()
                        .filter(event ->
                                event.machine() == receive.peers().get(0) && event.number() == receive.message())
                        .findFirst()
                        .orElseThrow();
                assertThat(receive.timeNanos() - send.timeNanos()).isGreaterThanOrEqualTo(RunSettings.SECOND);
            }
        }
    }

    @Test
    void ratesAreDrawnFromTheWholeRange() {
        assertThat(RunSettings.drawRates(500, 1, 6, Randomness.seeded(1))).containsOnly(1, 2, 3, 4, 5, 6);
        assertThat(RunSettings.drawRates(3, 4, 4, Randomness.seeded(1))).containsExactly(4, 4, 4);
    }
}
