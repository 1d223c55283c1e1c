package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.wire.WorkCodec;
import org.junit.jupiter.api.Test;

/** What leases cost beside the items. */
class DeliveriesTest {
    private static final Position ANYWHERE = new Position(1, 0);

    @Test
    void leasesThatWereUsedBeforeTheirTimeLeaveNothing() {
        QueueTable queues = new QueueTable();
        Queue queue = queues.create(Label.of("jobs"), QueueOptions.DEFAULT).orElseThrow();
        Deliveries deliveries = new Deliveries(queues, Ignored.CHANGES);
        Deque<Lease> held = new ArrayDeque<>();
        long withOneLease = 0;
        for (int now = 0; now < 1_000; now++) {
            queue.push(List.of(Item.of(now)));
            Take take = new Take(List.of(QueueRef.of(queue.id())), 1, Lease.MAX_MILLIS);
            Outcome.Applied taken = (Outcome.Applied) deliveries.take(ANYWHERE, now, take);
            held.add(WorkCodec.decodeLeasedItems(taken.reply()).get(0).lease());
            withOneLease = now == 0 ? deliveries.schedule().heldBytes() : withOneLease;
            if (held.size() > 2) {
                assertThat(deliveries.settle(ANYWHERE, now, new Acknowledge(held.poll())))
                        .isInstanceOf(Outcome.Applied.class);
            }
        }
        assertThat(deliveries.schedule().heldBytes()).isEqualTo(withOneLease);
    }
}
