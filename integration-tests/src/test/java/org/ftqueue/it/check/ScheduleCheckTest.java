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
}
