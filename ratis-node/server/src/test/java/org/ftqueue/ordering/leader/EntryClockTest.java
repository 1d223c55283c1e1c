package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.ftqueue.internal.env.VirtualClock;
import org.junit.jupiter.api.Test;

class EntryClockTest {
    private static final Duration LOOK = Duration.ofMillis(100);

    private final VirtualClock time = new VirtualClock();
    private final EntryClock clock = new EntryClock(time, 600);

    /** This node leads for as long, in this term, and looks whether it does as often as a node looks. */
    private void lead(long term, Duration length) {
        for (Duration passed = Duration.ZERO; passed.compareTo(length) < 0; passed = passed.plus(LOOK)) {
            time.advance(LOOK);
            // What was applied last is known only when the node begins to lead, so it must count for nothing
            // afterwards.
            clock.leads(term, 0);
        }
    }

    private Duration next() {
        return Duration.ofNanos(clock.next());
    }

    private void begin(long term, Duration lastStamp) {
        clock.leads(term, lastStamp.toNanos());
    }

    /** One entry is on its way at all times, and each is stamped when the one before was applied. */
    @Test
    void timeRunsAsFastUnderLoadAsElsewhere() {
        begin(1, Duration.ofSeconds(100));
        Duration applied = Duration.ZERO;
        for (int entry = 0; entry < 10_000; entry++) {
            applied = next();
            time.advance(Duration.ofMillis(3));
            clock.leads(1, applied.toNanos());
        }
        assertThat(next()).isEqualTo(Duration.ofSeconds(130));
    }

    @Test
    void anEntryThatIsRefusedTakesNoTimeAway() {
        begin(1, Duration.ofSeconds(100));
        lead(1, Duration.ofSeconds(3));
        next();
        lead(1, Duration.ofSeconds(4));
        assertThat(next()).isEqualTo(Duration.ofSeconds(107));
    }

    /** Otherwise everybody would be logged out by the first entry after a minute without a majority. */
    @Test
    void timeInWhichNobodyLedDoesNotCount() {
        begin(1, Duration.ofSeconds(100));
        lead(1, Duration.ofSeconds(5));
        time.advance(Duration.ofMinutes(1));
        begin(2, Duration.ofSeconds(104));
        assertThat(next()).isEqualTo(Duration.ofSeconds(104));
        lead(2, Duration.ofSeconds(1));
        assertThat(next()).isEqualTo(Duration.ofSeconds(105));
    }

    @Test
    void aNodeThatLeadsAgainGoesOnFromWhereTheOthersWere() {
        begin(1, Duration.ofSeconds(100));
        lead(1, Duration.ofSeconds(5));
        begin(3, Duration.ofSeconds(900));
        assertThat(next()).isEqualTo(Duration.ofSeconds(900));
    }

    /** It still believes that it leads, and does if the others were paused as well. */
    @Test
    void aLeaderThatWasPausedGoesOnFromWhereItWas() {
        begin(1, Duration.ofSeconds(100));
        lead(1, Duration.ofSeconds(5));
        time.advance(Duration.ofHours(1));
        assertThat(next()).isEqualTo(Duration.ofMillis(105_600));
        lead(1, Duration.ofSeconds(5));
        assertThat(next()).isEqualTo(Duration.ofMillis(110_600));
    }
}
