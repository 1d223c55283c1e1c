package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Member;
import org.junit.jupiter.api.Test;

/** A new node beside a leader that commits one entry in each millisecond, in simulated time. */
class NewcomerPauseTest {
    private static final Member N4 = new Member(
            new NodeId("n4"), 1, new Endpoints("h:1", "h:2", Optional.empty(), Optional.empty(), Optional.empty()));

    private final List<Runnable> pauses = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private long millis;
    private long lagMillis;
    private final NewcomerPause pause = new NewcomerPause(
            () -> new StoredIndices(millis, Map.of(N4.name(), millis - lagMillis)),
            pauses::add,
            () -> TimeUnit.MILLISECONDS.toNanos(millis),
            600,
            warnings::add);

    private void catchUp(int seconds) {
        for (int look = 0; look < 10 * seconds; look++) {
            millis += 100;
            pause.look(N4, () -> true);
        }
    }

    @Test
    void entriesWaitForANodeThatIsSlightlyBehind() {
        lagMillis = 200;
        catchUp(1);
        assertThat(pauses).hasSize(1);
        assertThat(warnings).isEmpty();
    }

    @Test
    void aNodeThatStaysTooFarBehindIsNamedEveryHalfMinute() {
        lagMillis = 700;
        catchUp(61);
        assertThat(pauses).isEmpty();
        assertThat(warnings)
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("n4 is not added yet", "600 ms", "stop it"));
    }

    @Test
    void eachAdditionHasItsOwnHalfMinute() {
        lagMillis = 700;
        catchUp(20);
        millis += 60_000;
        catchUp(20);
        assertThat(warnings).isEmpty();
    }
}
