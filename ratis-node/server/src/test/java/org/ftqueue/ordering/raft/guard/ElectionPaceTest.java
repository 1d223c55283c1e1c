package org.ftqueue.ordering.raft.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionPaceTest {
    @ParameterizedTest
    @CsvSource({"0,0", "49,0", "220,880", "2000,8000", "3600000,60000"})
    void theExtraTimeFollowsTheFsyncs(long fsyncMillis, long extraMillis) {
        assertThat(new ElectionPace(() -> fsyncMillis).extraMillis()).isEqualTo(extraMillis);
    }

    @Test
    void itGrowsWithEachUnansweredElectionUntilOneIsWon() {
        ElectionPace pace = new ElectionPace(() -> 1);
        List<Long> extras = new ArrayList<>();
        for (int round = 0; round < 4; round++) {
            pace.unanswered();
            extras.add(pace.extraMillis());
        }
        assertThat(extras).containsExactly(2_000L, 4_000L, 6_000L, 6_000L);
        pace.elected();
        assertThat(pace.extraMillis()).isZero();
    }

    @Test
    void aSlowOwnVoteLengthensItsElectionBeforeAnyFsyncIsMeasured() {
        ElectionPace fresh = new ElectionPace(() -> 1);
        fresh.gotPreVote(3, 0);
        fresh.roundBegins(3, 500_000_000);
        assertThat(fresh.extraMillis()).as("another round of pre-votes").isZero();

        fresh.gotPreVote(3, 0);
        fresh.roundBegins(4, 20_000_000);
        fresh.roundBegins(4, 900_000_000);
        assertThat(fresh.extraMillis()).as("a fast vote").isZero();

        fresh.gotPreVote(4, 0);
        fresh.roundBegins(5, 300_000_000);
        assertThat(fresh.extraMillis()).isEqualTo(1_200);
        fresh.gotPreVote(5, 0);
        fresh.elected();
        fresh.roundBegins(6, 3_600_000_000_000L);
        assertThat(fresh.extraMillis()).as("long after another node has won").isZero();
    }
}
