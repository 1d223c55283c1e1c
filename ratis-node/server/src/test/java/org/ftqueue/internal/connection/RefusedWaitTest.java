package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.internal.worker.WorkerFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker at a node that has no heap for further waits. */
class RefusedWaitTest extends WorkerFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itPollsOnceASecondAndWaitsAgainWhenThereIsSpace(boolean holdsTakes) {
        if (holdsTakes) {
            cluster.holdTakes();
        } else {
            cluster.announceItems();
        }
        cluster.replica().limitWaits(0);
        work(JOBS, 50, this::note);

        assertThat(commandsInAMinute()).isBetween(50L, 65L);
        push("a");
        cluster.pass(2 * SECOND);
        assertThat(heard).contains("done a");

        cluster.replica().limitWaits(1 << 20);
        assertThat(commandsInAMinute()).isLessThan(10);
    }

    private long commandsInAMinute() {
        long before = cluster.submittedCommands();
        cluster.pass(MINUTE);
        return cluster.submittedCommands() - before;
    }
}
