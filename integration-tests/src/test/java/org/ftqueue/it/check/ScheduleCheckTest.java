package org.ftqueue.it.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Broken histories of a schedule that is due every two seconds. */
class ScheduleCheckTest {
    private static List<String> violations(long counted, long... dueSeconds) {
        List<ScheduleCheck.Pushed> items = LongStream.of(dueSeconds)
                .mapToObj(due ->
                        new ScheduleCheck.Pushed("1-" + due, Instant.ofEpochSecond(due), Instant.ofEpochSecond(20)))
                .toList();
        return ScheduleCheck.violations(items, 2_000, counted, Instant.ofEpochSecond(10));
    }

    @Test
    void anOutageAndAPushAfterTheListingAreAllowed() {
        assertThat(violations(3, 2, 4, 10, 12)).isEmpty();
    }

    @Test
    void eachViolationIsFound() {
        assertThat(violations(3, 2, 4, 4)).singleElement().asString().contains("fired twice");
        assertThat(violations(2, 4, 2)).singleElement().asString().contains("after it had fired");
        assertThat(violations(2, 2, 5)).singleElement().asString().contains("no due time");
        assertThat(violations(1, 2, 22)).singleElement().asString().contains("too early");
        assertThat(violations(3, 2, 4)).singleElement().asString().contains("counted 3 pushes");
    }

    @Test
    void aPushForATimeOfAPauseAndALostPauseAreFound() {
        Instant from = Instant.ofEpochSecond(3);
        Instant until = Instant.ofEpochSecond(7);
        List<ScheduleCheck.Pause> kept = List.of(new ScheduleCheck.Pause(from, until, true));
        List<Instant> around = List.of(Instant.ofEpochSecond(2), Instant.ofEpochSecond(8));

        assertThat(ScheduleCheck.duringPauses(around, kept)).isEmpty();
        assertThat(ScheduleCheck.duringPauses(List.of(Instant.ofEpochSecond(6)), kept))
                .singleElement()
                .asString()
                .contains("fired for 1970-01-01T00:00:06Z, during its pause");
        assertThat(ScheduleCheck.duringPauses(around, List.of(new ScheduleCheck.Pause(from, until, false))))
                .singleElement()
                .asString()
                .contains("has lost its pause");
    }

    /** Clients push every 100 ms from second 2 to second 8, and get no answer during the outage. Second 4 has no item. */
    private static List<String> skipped(long outageFromMillis, long outageToMillis) {
        List<ScheduleCheck.Served> served = LongStream.iterate(2_000, at -> at < 8_000, at -> at + 100)
                .mapToObj(at -> new ScheduleCheck.Served(
                        Instant.ofEpochMilli(at),
                        Instant.ofEpochMilli((at < outageFromMillis ? at : Math.max(at, outageToMillis)) + 10)))
                .toList();
        List<ScheduleCheck.Pushed> items = LongStream.of(2, 6)
                .mapToObj(Instant::ofEpochSecond)
                .map(due -> new ScheduleCheck.Pushed("1-0", due, due))
                .toList();
        return ScheduleCheck.skipped(items, ScheduleCheck.required(served, 2_000));
    }

    @Test
    void aSkippedDueTimeIsFoundUnlessAnOutageExcusesIt() {
        assertThat(skipped(0, 0)).singleElement().asString().contains("skipped 1970-01-01T00:00:04Z");
        assertThat(skipped(3_000, 4_200)).as("a new leader had time for it").hasSize(1);
        assertThat(skipped(4_100, 6_100))
                .as("the leader died before its next look")
                .isEmpty();
        assertThat(skipped(3_000, 5_900)).as("the new leader came too late").isEmpty();
    }
}
