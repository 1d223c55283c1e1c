package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.junit.jupiter.api.Test;

/** What leases cost beside the items, and what an item remembers of them. */
class DeliveriesTest {
    @Test
    void leasesThatWereUsedBeforeTheirTimeLeaveNothing() {
        PagedQueue queue = new PagedQueue();
        Deque<Lease> held = new ArrayDeque<>();
        Set<Long> heldBytes = new TreeSet<>();
        for (; queue.nowNanos < 1_000; queue.nowNanos++) {
            // With a time to live, so that no packed list grows beside the records.
            queue.apply(
                    new QueueCommand.Push(PagedQueue.JOBS, List.of(Item.of(1)), PushOptions.NONE.expiringAfter(1_000)));
            held.add(queue.take(1).get(0).lease());
            if (held.size() > 2) {
                queue.apply(new Acknowledge(held.poll()));
                heldBytes.add(queue.machine.heldBytes());
            }
        }
        assertThat(heldBytes).hasSize(1);
    }

    private static TakenItem take(PagedQueue queue) {
        var take = new QueueCommand.Take(List.of(PagedQueue.JOBS), 1, PagedQueue.HOUR_MILLIS);
        return ItemCodec.decodeTaken(queue.apply(new QueueCommand.TakeItems(take, "worker")))
                .get(0);
    }

    private static void expire(PagedQueue queue) {
        queue.nowNanos += TimeUnit.HOURS.toNanos(2);
        queue.machine.timePasses(queue.nowNanos);
    }

    @Test
    void expiredLeasesAreCountedOnDiskAndInSnapshotsUntilARetry() {
        PagedQueue queue = new PagedQueue();
        queue.apply(new QueueCommand.Push(PagedQueue.JOBS, List.of(new byte[100_000])));
        for (int earlier = 0; earlier < 20; earlier++) {
            assertThat(take(queue).expired()).isEqualTo(ExpiredLeases.of(Math.min(earlier, 15), earlier == 19));
            queue.restart();
            expire(queue);
            queue.tidyAndSpillAll();
            queue.restart();
        }
        assertThat(queue.waits).as("loads from disk").isGreaterThanOrEqualTo(19);

        queue.apply(new QueueCommand.RetryItems(PagedQueue.JOBS, List.of(new ItemId(1, 0, 0))));

        assertThat(take(queue).expired()).isEqualTo(ExpiredLeases.NONE);
    }

    @Test
    void anAttemptCountsOnceAndOnlyIfItsWorkerNeverSettlesIt() {
        PagedQueue queue = new PagedQueue();
        queue.push("", 0, 1);
        Lease late = take(queue).lease();
        expire(queue);
        queue.apply(new QueueCommand.Release(late, 0));
        TakenItem second = take(queue);
        assertThat(second.expired()).isEqualTo(ExpiredLeases.NONE);

        expire(queue);
        queue.apply(new QueueCommand.Extend(second.lease(), 1_000));
        expire(queue);
        queue.apply(new QueueCommand.GiveBack(take(queue).lease(), QueueCommand.GiveBack.How.UNCOUNTED, 0, ""));
        queue.apply(new QueueCommand.Release(take(queue).lease(), 0));

        assertThat(take(queue).expired()).isEqualTo(new ExpiredLeases(1, false));
    }

    /** Uncounted deliveries have no limit, and a negative number in a lease would stop every replica. */
    @Test
    void theNumberOfADeliveryDoesNotOverflow() {
        int most = Integer.MAX_VALUE;
        Body body = new HeapItemStore().add(new byte[0]);
        StoredItem item = new StoredItem(
                0,
                body,
                most,
                most - 2,
                (byte) 0,
                false,
                0,
                0,
                StoredItem.REPLICATED,
                0,
                StoredItem.NOBODY,
                ItemExtras.NONE);

        StoredItem leased = item.leasedUntil(1, 0, StoredItem.NOBODY);

        assertThat(new Lease(1, 0, leased.deliveries()).delivery()).isNotEqualTo(most);
        assertThat(leased.counted()).isEqualTo(3);
    }
}
