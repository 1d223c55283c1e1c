package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.Script.JOBS;

import java.time.Duration;
import java.util.List;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.Replica;
import org.junit.jupiter.api.Test;

/** Counts the entries of a minute without requests. */
class IdleClusterTest {
    private final Script script = new Script();

    private long entriesOfAMinute() {
        Replica leader = script.node(script.awaitLeader()).replica;
        long before = leader.deliveredIndex();
        script.pass(Duration.ofMinutes(1));
        return leader.deliveredIndex() - before;
    }

    @Test
    void openSessionsCostAnEntryEveryTenSecondsAndALeaseOneEachSecond() {
        script.call(Script.push("job"));
        assertThat(entriesOfAMinute()).isBetween(5L, 7L);

        script.call(new QueueCommand.Take(List.of(JOBS), 1, 3_600_000));
        assertThat(entriesOfAMinute()).isGreaterThan(50);
    }
}
