package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureSuspectorTest {
    private static final long MILLI = 1_000_000;

    private final FailureSuspector suspector = new FailureSuspector(3, 0, 0);
    private final List<FailureSuspector.Change> changes = new ArrayList<>();

    /** Looks every 50 ms up to the moment; member 1 is heard each time, member 2 up to {@code lastHeardMillis}. */
    private void until(long fromMillis, long toMillis, long lastHeardMillis) {
        for (long at = fromMillis; at <= toMillis; at += 50) {
            suspector.heard(1, at * MILLI);
            if (at <= lastHeardMillis) {
                suspector.heard(2, at * MILLI);
            }
            changes.addAll(suspector.look(at * MILLI));
        }
    }

    @Test
    void aMemberIsSilentAfterSevenTenthsOfASecond() {
        until(50, 750, 100);
        assertThat(changes).isEmpty();
        until(800, 800, 100);
        assertThat(changes).containsExactly(new FailureSuspector.Change(2, true, 700 * MILLI));
        assertThat(suspector.silent(900 * MILLI)).containsExactly(new FailureSuspector.Quiet(2, 800 * MILLI));
    }

    @Test
    void itIsSaidOnceAndAgainWhenTheMemberIsBack() {
        until(50, 2_000, 100);
        assertThat(changes).hasSize(1);
        until(2_050, 2_100, 3_000);
        assertThat(changes).hasSize(2).last().isEqualTo(new FailureSuspector.Change(2, false, 1_950 * MILLI));
        assertThat(suspector.silent(2_100 * MILLI)).isEmpty();
    }

    @Test
    void whoSleptHimselfDoesNotBlameTheOthers() {
        until(50, 100, 100);
        assertThat(suspector.look(60_000 * MILLI)).isEmpty();
        until(60_050, 60_400, 60_000);
        assertThat(changes).isEmpty();
        until(60_450, 61_000, 60_000);
        assertThat(changes).extracting(FailureSuspector.Change::member).containsExactly(2);
    }

    @Test
    void aMemberDoesNotMissItself() {
        until(50, 5_000, 5_000);
        assertThat(changes).isEmpty();
    }
}
