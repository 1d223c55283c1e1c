package org.ftqueue.shell.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.shell.recording.Span.Kind.FOLLOWER;
import static org.ftqueue.shell.recording.Span.Kind.LEADER;
import static org.ftqueue.shell.recording.Span.Kind.NO_LEADER;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Each sample comes 100 ms after the one before. */
class LogComparisonTest {
    private final LogComparison logs = new LogComparison();
    private final List<LostEntries> overwritten = new ArrayList<>();
    private long nowMillis;

    private void sample(String node, Span.Kind role, long term, long committed, long lastIndex, long lastTerm) {
        nowMillis += 100;
        logs.add(new NodeSample(node, role, term, committed, lastIndex, lastTerm), nowMillis)
                .ifPresent(overwritten::add);
    }

    private void isolateLeaderWithTwoMoreEntries() {
        sample("n2", FOLLOWER, 1, 5, 6, 1);
        sample("n1", LEADER, 1, 6, 7, 1);
        sample("n2", FOLLOWER, 1, 5, 6, 1);
        sample("n1", NO_LEADER, 1, 6, 8, 1);
    }

    @Test
    void theEntriesOfAnIsolatedLeaderAreLostAndThenOverwritten() {
        isolateLeaderWithTwoMoreEntries();
        sample("n2", LEADER, 2, 30, 31, 2);
        assertThat(logs.remaining())
                .containsExactly(new LostEntries("n1", 6, 7, 8, 1, 200, OptionalLong.empty(), "n2", 2));

        sample("n1", FOLLOWER, 2, 31, 31, 2);
        assertThat(overwritten).containsExactly(new LostEntries("n1", 6, 7, 8, 1, 200, OptionalLong.of(600), "n2", 2));
        assertThat(logs.remaining()).isEmpty();
    }

    @Test
    void nothingIsLostUntilTheNewLeaderHasCommitted() {
        isolateLeaderWithTwoMoreEntries();
        sample("n2", LEADER, 2, 5, 7, 2);

        assertThat(logs.remaining()).isEmpty();
    }

    @Test
    void anEntryThatTheNewLeaderHasIsNotLost() {
        sample("n1", LEADER, 1, 6, 7, 1);
        sample("n2", FOLLOWER, 1, 6, 7, 1);
        sample("n2", FOLLOWER, 1, 6, 7, 1);
        sample("n2", LEADER, 2, 9, 9, 2);
        sample("n1", FOLLOWER, 2, 9, 9, 2);

        assertThat(overwritten).isEmpty();
    }

    @Test
    void aHandoverUnderLoadLosesNothing() {
        sample("n2", FOLLOWER, 1, 10, 11, 1);
        sample("n2", FOLLOWER, 1, 20, 21, 1);
        sample("n1", LEADER, 1, 24, 25, 1);
        sample("n2", LEADER, 2, 30, 30, 2);
        sample("n1", FOLLOWER, 2, 30, 31, 2);

        assertThat(overwritten).isEmpty();
    }

    @Test
    void aCommittedEntryIsNotLostEvenIfSamplesWereMissed() {
        sample("n2", FOLLOWER, 1, 4, 4, 1);
        sample("n2", FOLLOWER, 1, 4, 4, 1);
        sample("n1", LEADER, 1, 6, 7, 1);
        sample("n2", LEADER, 2, 8, 8, 2);

        assertThat(logs.remaining()).extracting(LostEntries::entries).containsExactly("entry 7");
    }
}
