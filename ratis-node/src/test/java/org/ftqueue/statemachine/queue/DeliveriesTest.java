package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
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
import org.ftqueue.statemachine.queue.command.DeadLetters;
import org.ftqueue.statemachine.queue.command.Deliveries;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.command.Takes;
import org.ftqueue.statemachine.queue.state.Heads;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.Timers;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;

/** What leases cost beside the items. */
class DeliveriesTest {
    @Test
    void leasesThatWereUsedBeforeTheirTimeLeaveNothing() {
        QueueTable queues = new QueueTable(new HeapItemStore());
        Queue queue = queues.create(Label.of("jobs"), QueueOptions.DEFAULT).orElseThrow();
        Timers timers = new Timers(queues);
        List<Handler<?>> handlers =
                new ArrayList<>(new Takes(queues, timers, new Heads(queues, timers, Ignored.CHANGES)).handlers());
        handlers.addAll(
                new Deliveries(queues, timers, new DeadLetters(queues, Ignored.CHANGES), Ignored.CHANGES).handlers());
        Deque<Lease> held = new ArrayDeque<>();
        long withOneLease = 0;
        for (int now = 0; now < 1_000; now++) {
            queue.push(List.of(Item.of(now)), ItemExtras.NONE);
            Take take = new Take(List.of(QueueRef.of(queue.id())), 1, Lease.MAX_MILLIS);
            held.addAll(((Result.Leased) apply(handlers, now, take)).leases());
            withOneLease = now == 0 ? timers.heldBytes() : withOneLease;
            if (held.size() > 2) {
                assertThat(apply(handlers, now, new Acknowledge(held.poll()))).isEqualTo(Result.DONE);
            }
        }
        assertThat(timers.heldBytes()).isEqualTo(withOneLease);
    }

    /** Uncounted deliveries have no limit, and a negative number in a lease would stop every replica. */
    @Test
    void theNumberOfADeliveryDoesNotOverflow() {
        int most = Integer.MAX_VALUE;
        Body body = new HeapItemStore().add(new byte[0]);
        StoredItem item = new StoredItem(
                0, body, most, most - 2, (byte) 0, false, 0, 0, false, 0, StoredItem.NOBODY, ItemExtras.NONE);

        StoredItem leased = item.leasedUntil(1, 0, StoredItem.NOBODY);

        assertThat(new Lease(1, 0, leased.deliveries()).delivery()).isNotEqualTo(most);
        assertThat(leased.counted()).isEqualTo(3);
    }

    private static Result apply(List<Handler<?>> handlers, long now, QueueCommand command) {
        return handlers.stream()
                .filter(handler -> handler.op() == QueueOps.of(command))
                .findFirst()
                .orElseThrow()
                .apply(new Handler.Call(now, Permissions.ALL), command);
    }
}
