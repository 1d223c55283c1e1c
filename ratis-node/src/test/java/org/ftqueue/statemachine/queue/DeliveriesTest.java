package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;

/** What leases cost beside the items. */
class DeliveriesTest {
    @Test
    void leasesThatWereUsedBeforeTheirTimeLeaveNothing() {
        QueueTable queues = new QueueTable(new HeapItemStore());
        Queue queue = queues.create(Label.of("jobs"), QueueOptions.DEFAULT).orElseThrow();
        Deliveries deliveries = new Deliveries(queues, Ignored.CHANGES);
        Deque<Lease> held = new ArrayDeque<>();
        long withOneLease = 0;
        for (int now = 0; now < 1_000; now++) {
            queue.push(List.of(Item.of(now)));
            Take take = new Take(List.of(QueueRef.of(queue.id())), 1, Lease.MAX_MILLIS);
            held.addAll(((Result.Leased) apply(deliveries, now, take)).leases());
            withOneLease = now == 0 ? deliveries.schedule().heldBytes() : withOneLease;
            if (held.size() > 2) {
                assertThat(apply(deliveries, now, new Acknowledge(held.poll()))).isEqualTo(Result.DONE);
            }
        }
        assertThat(deliveries.schedule().heldBytes()).isEqualTo(withOneLease);
    }

    private static Result apply(Deliveries deliveries, long now, QueueCommand command) {
        return deliveries.handlers().stream()
                .filter(handler -> handler.op() == QueueOps.of(command))
                .findFirst()
                .orElseThrow()
                .apply(new Handler.Call(now, Permissions.ALL), command);
    }
}
