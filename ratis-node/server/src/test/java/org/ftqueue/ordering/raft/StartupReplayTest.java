package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StartupReplayTest {
    private final StartupReplay replay = new StartupReplay();

    @Test
    void aShortLogIsReplayedToItsLastEntry() {
        assertThat(isDoneAt(6, 900)).isFalse();
        assertThat(isDoneAt(899, 900)).isFalse();
        assertThat(isDoneAt(900, 900)).isTrue();
        assertThat(isDoneAt(900, 5_000)).as("only the start counts").isTrue();
    }

    @Test
    void theEntriesThatArriveMeanwhileCountButNotForever() {
        assertThat(isDoneAt(0, 900)).isFalse();
        assertThat(isDoneAt(900, 1_300)).isFalse();
        assertThat(isDoneAt(1_300, 1_400)).isFalse();
        assertThat(isDoneAt(1_400, 1_410)).isTrue();
    }

    @Test
    void truncatedEntriesAreNotAwaited() {
        assertThat(isDoneAt(0, 900)).isFalse();
        assertThat(isDoneAt(898, 898)).isTrue();
    }

    private boolean isDoneAt(long applied, long expected) {
        replay.look(applied, expected);
        return replay.isDone();
    }
}
