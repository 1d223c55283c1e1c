package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.Script.JOBS;
import static org.ftqueue.simulation.Script.N1;
import static org.ftqueue.simulation.Script.N2;
import static org.ftqueue.simulation.Script.N3;
import static org.ftqueue.simulation.Script.NODES;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.junit.jupiter.api.Test;

/** An hourly schedule on three nodes, of which n2 gets a wrong clock. */
class WrongClockTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final long YEARS_AHEAD = 5 * 365 * 24;

    private final Script script = new Script();

    @Test
    void noDueTimeIsLostOrRepeatedWhenANodeWithAWrongClockLeadsForAWhile() {
        NODES.forEach(node -> script.setClock(node, at(0)));
        script.call(new QueueCommand.AddSchedule(
                new ScheduleDefinition("hourly", Timetable.every(Duration.ofHours(1)), Script.LABEL, Item.of("x")),
                false));

        assertThat(itemsAfterLeading(N1, 1)).isEqualTo(1);
        assertThat(itemsAfterLeading(N2, YEARS_AHEAD)).isEqualTo(2);
        assertThat(itemsAfterLeading(N1, 2)).isEqualTo(3);
        // Set back, n2 passes the hours 1 and 2 again.
        for (long hour = 0; hour <= 2; hour++) {
            assertThat(itemsAfterLeading(N2, hour)).isEqualTo(3);
        }
        assertThat(itemsAfterLeading(N3, 3)).isEqualTo(4);

        QueueCommand take = new QueueCommand.TakeItems(new QueueCommand.Take(List.of(JOBS), 10, 0), "test");
        assertThat(DeliveryOps.TAKE_ITEMS.decodeReply(script.call(take).reply()))
                .map(taken -> Instant.parse(taken.item().attributes().values().get(ScheduleDefinition.DUE_ATTRIBUTE)))
                .containsExactly(at(1), at(YEARS_AHEAD), at(2), at(3));
    }

    /** Lets a node lead for two seconds with its clock at this hour, and returns the size of the queue. */
    private long itemsAfterLeading(NodeId leader, long hour) {
        script.setClock(leader, at(hour));
        script.handOver(leader);
        script.pass(Duration.ofSeconds(2));
        return script.size();
    }

    private static Instant at(long hour) {
        return START.plus(Duration.ofHours(hour));
    }
}
