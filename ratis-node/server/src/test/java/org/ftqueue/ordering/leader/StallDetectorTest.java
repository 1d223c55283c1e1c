package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.ordering.leader.StallDetector.Remedy;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private long entryNanos;
    private final StallDetector stallDetector = new StallDetector(600, () -> entryNanos);

    /** What a hundred looks at a log that stands still say, but for those that say nothing, each with its number. */
    private List<String> looks(boolean needsTime, boolean awaited, boolean begins) {
        stallDetector.look(7, false, false, false);
        return IntStream.rangeClosed(1, 100)
                .mapToObj(look -> look + " " + stallDetector.look(7, needsTime, awaited, begins))
                .filter(said -> !said.endsWith("NONE"))
                .toList();
    }

    @Test
    void whoeverWaitsIsHelpedSoonAndThenWithPausesOfTwoElections() {
        assertThat(looks(true, true, false)).startsWith("3 ENTRY", "15 ENTRY", "27 ENTRY");
    }

    @Test
    void afterASlowEntryTheNextHasTwiceItsTimeButAtMostThreeSeconds() {
        entryNanos = 500_000_000;
        assertThat(looks(true, true, false)).startsWith("10 ENTRY", "22 ENTRY");
        entryNanos = 60_000_000_000L;
        stallDetector.look(8, false, false, false);
        assertThat(looks(true, true, false)).startsWith("30 ENTRY", "60 ENTRY");
    }

    @Test
    void timeGoesOnOnceASecond() {
        assertThat(looks(true, false, false)).startsWith("10 ENTRY", "20 ENTRY").hasSize(10);
    }

    @Test
    void aLeaderThatCannotBeginGivesItUpAndWaitsTwiceAsLongEachTime() {
        assertThat(looks(false, true, true)).containsExactly("30 ELECTION", "90 ELECTION");
        stallDetector.look(8, false, true, false);
        assertThat(looks(false, true, true)).startsWith("30 ELECTION");
    }

    /** The log may have stood still for long, because nobody led or nobody wanted anything. */
    @Test
    void anOfficeHasItsTimeFromWhenItBegins() {
        looks(false, false, false);
        assertThat(looks(false, true, true)).startsWith("30 ELECTION");
    }

    @Test
    void nobodyNeedsAnythingOfAnIdleLogOrOneThatGoesOn() {
        assertThat(looks(false, false, false)).isEmpty();
        assertThat(IntStream.range(0, 100).mapToObj(index -> stallDetector.look(index, true, true, true)))
                .containsOnly(Remedy.NONE);
    }
}
