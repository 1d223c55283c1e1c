package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.Script.JOBS;
import static org.ftqueue.simulation.Script.NODES;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A job with a delay of a minute, while the leader tells an outage from a clock that was set. */
class OutageTest {
    private final Script script = new Script();

    @BeforeEach
    void push() {
        script.call(new QueueCommand.Push(JOBS, List.of(Item.of("x")), PushOptions.NONE.delayedBy(60_000)));
    }

    private void stopAllFor(Duration time) {
        NODES.forEach(script::kill);
        script.pass(time);
        NODES.forEach(script::restart);
    }

    private void moveClock(NodeId id, Duration step) {
        script.setClock(
                id, Instant.ofEpochMilli(script.node(id).timeOfDayMillis()).plus(step));
    }

    @Test
    void theTimeWhileAllNodesAreDownCounts() {
        stopAllFor(Duration.ofSeconds(50));
        assertThat(script.size()).isZero();
        script.pass(Duration.ofSeconds(10));
        assertThat(script.size()).isOne();
        script.assertReplicasEqual();
    }

    @Test
    void settingTheClocksOfARunningClusterDoesNotEndTheDelay() {
        for (Duration step : List.of(Duration.ofHours(1), Duration.ofDays(-2), Duration.ofDays(3))) {
            NODES.forEach(node -> moveClock(node, step));
            script.pass(Duration.ofSeconds(19));
            assertThat(script.size()).isZero();
        }
        script.pass(Duration.ofSeconds(3));
        assertThat(script.size()).isOne();
        script.assertReplicasEqual();
    }
}
