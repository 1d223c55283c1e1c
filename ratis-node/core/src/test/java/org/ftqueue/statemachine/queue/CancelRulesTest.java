package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.report.RejectionHints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cancellation ends an item with a record, unless its acknowledgement came first. */
class CancelRulesTest extends LongJobScenario {

    CancelRulesTest() {
        super(Level.NEWEST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itEndsItemsOfEveryStateButDoneAndDead(boolean onDisk) {
        keepDone();
        ItemId[] ids = Stream.generate(() -> push("job", NONE)).limit(5).toArray(ItemId[]::new);
        queue.apply(together(
                new Acknowledge(take()),
                new Reject(take()),
                new Release(take(), HOUR_MILLIS),
                Checkpoint.of(take(), "a", "1")));
        if (onDisk) {
            toDisk();
        }

        assertThat(cancel(ids)).containsExactly("none", "dead", "delayed", "leased", "ready");

        toDisk();
        assertThat(cancel(ids)).containsExactly("none", "dead", "none", "none", "none");
        assertThat(items(JOBS, ItemFilter.ALL.in(ItemState.DONE)))
                .map(QueuedItem::stateWord)
                .containsExactly("done", "cancelled", "cancelled", "cancelled");
        assertThat(details(JOBS).outcomes()).isEqualTo(new QueueOutcomes(1, 2, 1, 0, 4, 0, 3));
        assertThat(details(JOBS).dead()).isOne();
        QueuedItem leased = status(ids[3]);
        assertThat(leased.state()).isEqualTo(ItemState.DEAD);
        assertThat(leased.failure().orElseThrow().reason()).isEqualTo("cancelled");
        assertThat(leased.body()).isEqualTo(Item.of("job"));
        assertThat(leased.checkpoints()).isEmpty();
    }

    @Test
    void itsWorkerHearsTheCauseAndCanFinishNothing() throws IOException {
        ItemId id = push("job", NONE);
        Lease lease = take();

        cancel(id);
        queue.restart();

        for (QueueCommand late : List.of(
                new Extend(lease, 1),
                Checkpoint.of(lease, HALF),
                new Reject(lease),
                together(pushing("result", NONE), new Acknowledge(lease)))) {
            assertRejected(late, Reason.LEASE_LOST, "was cancelled");
            assertThat(RejectionHints.withDetails((Outcome.Rejected) queue.ask(late))
                            .detail())
                    .contains(new RejectionDetail.Cancelled());
        }
        assertRejected(read(new Query.Status(JOBS, id)), Reason.ITEM_GONE, "cancelled");
    }

    @Test
    void anEarlierDeliveryHasOnlyLostItsLease() throws IOException {
        ItemId id = push("job", NONE);
        Lease stale = take();
        after(HOUR_MILLIS);
        Lease current = take();

        cancel(id);
        queue.restart();

        assertRejected(new Acknowledge(stale), Reason.LEASE_LOST, "given to another worker");
        assertRejected(new Acknowledge(current), Reason.LEASE_LOST, "was cancelled");
    }

    @Test
    void onlyTheLastThousandLeasesAreRemembered() throws IOException {
        queue.push("", 0, 1_001);
        List<LeasedItem> all = queue.take(1_001);

        all.forEach(item -> cancel(new ItemId(1, item.lease().item(), 0)));
        queue.restart();

        assertRejected(new Acknowledge(all.get(0).lease()), Reason.LEASE_LOST, "was settled");
        assertRejected(new Acknowledge(all.get(1).lease()), Reason.LEASE_LOST, "was cancelled");
    }

    @Test
    void itsGroupGoesOnAndItsBatchCountsAFailure() {
        open();
        ItemId id = push("job", MEMBER.inGroup(Label.of("g")));
        queue.push("g", 0, 1);
        queue.apply(new CloseBatch(BATCH));
        take();

        cancel(id);

        assertThat(queue.woken()).isOne();
        assertThat(followUps()).containsExactly("{batch=b, done=0, failed=1}");
    }
}
