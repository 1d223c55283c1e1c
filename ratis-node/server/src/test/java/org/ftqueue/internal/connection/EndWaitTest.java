package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.worker.UnreliableCluster;
import org.ftqueue.internal.worker.WorkerFixture;
import org.ftqueue.report.LocalView;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Waits for items and batches, in virtual time. 'jobs' keeps done items, and has one item from the start. */
class EndWaitTest extends WorkerFixture {
    private static final ItemId FIRST = ItemId.parse("1-0");
    private static final Label BATCH = Label.of("import");
    private static final Duration LONG = Duration.ofDays(1);
    private static final byte[] STATUS = QueueOps.encode(new Query.Status(QUEUE, FIRST));

    private final AtomicInteger wakes = new AtomicInteger();

    @BeforeEach
    void keepDone() {
        cluster.tellTimeOfDay();
        order(QueueCommand.Configure.keepDone(QUEUE, HOUR));
        push("a");
    }

    private CompletableFuture<QueuedItem> waiting(Duration wait) {
        cluster.announceItems();
        CompletableFuture<QueuedItem> item = client.status(QUEUE, FIRST, wait);
        cluster.pass(SECOND + 100);
        assertThat(item).isNotDone();
        return item;
    }

    private Lease take() {
        Outcome taken = order(new QueueCommand.Take(List.of(QUEUE), 1, HOUR));
        return DeliveryOps.TAKE
                .decodeReply(((Outcome.Applied) taken).reply())
                .get(0)
                .lease();
    }

    private void acknowledge() {
        order(new QueueCommand.Acknowledge(take()));
    }

    private static void assertState(CompletableFuture<QueuedItem> item, ItemState state) {
        assertThat(item.thenApply(QueuedItem::state)).isCompletedWithValue(state);
    }

    private static void assertRejected(CompletableFuture<?> wait, Reason reason) {
        assertThatThrownBy(() -> wait.getNow(null)).cause().hasFieldOrPropertyWithValue("reason", reason);
    }

    @Test
    void anHourOfWaitingCostsOneReadAtEachEnd() {
        CompletableFuture<QueuedItem> item = waiting(LONG);
        order(new QueueCommand.Release(take(), 0));
        push("other");
        order(new QueueCommand.DeleteItems(QUEUE, List.of(FIRST.plus(1))));
        cluster.pass(HOUR);
        assertThat(cluster.submitted()).isEqualTo(1);

        acknowledge();
        cluster.pass(20);
        assertState(item, ItemState.DONE);
        assertThat(cluster.submitted()).isEqualTo(2);
    }

    @Test
    void aCancellationEndsTheWait() {
        CompletableFuture<QueuedItem> item = waiting(LONG);

        order(new Cancel(QUEUE, List.of(FIRST)));
        cluster.pass(20);

        assertThat(item.thenApply(QueuedItem::cancelled)).isCompletedWithValue(true);
    }

    @Test
    void aDeadLetterEndsTheWait() {
        CompletableFuture<QueuedItem> item = waiting(LONG);
        order(new QueueCommand.Reject(take()));
        cluster.pass(20);
        assertState(item, ItemState.DEAD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pop", "purge", "delete", "move", "destroy"})
    void everyOtherWayOutEndsTheWait(String way) {
        CompletableFuture<QueuedItem> item = waiting(LONG);
        order(
                switch (way) {
                    case "pop" -> new QueueCommand.Pop(QUEUE, 1, false);
                    case "purge" -> new QueueCommand.Purge(QUEUE);
                    case "delete" -> new QueueCommand.DeleteItems(QUEUE, List.of(FIRST));
                    case "move" -> new QueueCommand.Move(QUEUE, RESULTS, 1);
                    default -> new QueueCommand.Destroy(QUEUE, false);
                });
        cluster.pass(20);
        assertRejected(item, way.equals("destroy") ? Reason.NO_SUCH_QUEUE : Reason.ITEM_GONE);
    }

    @Test
    void theTimeoutReturnsTheCurrentState() {
        CompletableFuture<QueuedItem> item = waiting(Duration.ofSeconds(5));
        take();
        cluster.pass(3_800);
        assertThat(item).isNotDone();
        cluster.pass(200);
        assertState(item, ItemState.LEASED);
    }

    @Test
    void aTransactionThatIsUndoneEndsNothing() {
        CompletableFuture<QueuedItem> item = waiting(LONG);
        QueueCommand ack = new QueueCommand.Acknowledge(take());
        order(new QueueCommand.Transaction(List.of(ack, new QueueCommand.Pop(RESULTS, 1, false))));
        cluster.pass(100);
        assertThat(item).isNotDone();
        order(ack);
        cluster.pass(20);
        assertState(item, ItemState.DONE);
    }

    @Test
    void noEndIsMissedWhileTheFirstReadIsInFlight() {
        cluster.announceItems();
        for (int i = 0; i < 100; i++) {
            CompletableFuture<QueuedItem> item = client.status(QUEUE, FIRST.plus(i), LONG);
            cluster.pass(i % 10);
            acknowledge();
            cluster.pass(30);
            assertState(item, ItemState.DONE);
            push("next");
        }
    }

    @Test
    void aWaitOutlastsAPausedNodeAndALongOutage() {
        CompletableFuture<QueuedItem> item = waiting(LONG);
        cluster.pauseConnectedNodes();
        cluster.lose(UnreliableCluster.Lost.READS);
        acknowledge();
        cluster.pass(MINUTE);
        assertThat(item).isNotDone();
        cluster.lose(UnreliableCluster.Lost.NOTHING);
        cluster.pass(5 * SECOND);
        assertState(item, ItemState.DONE);
    }

    private List<CompletableFuture<QueuedItem>> thousandWaits(Duration wait) {
        cluster.announceItems();
        push(IntStream.range(1, 1_000).mapToObj(String::valueOf).toArray(String[]::new));
        return IntStream.range(0, 1_000)
                .mapToObj(i -> client.status(QUEUE, FIRST.plus(i), wait))
                .toList();
    }

    @Test
    void aClusterThatNeverAnsweredIsReportedToAllWaitsAtOnce() {
        cluster.lose(UnreliableCluster.Lost.READS);
        List<CompletableFuture<QueuedItem>> items = thousandWaits(LONG);
        cluster.pass(2 * SECOND);
        assertThat(items).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 120})
    void aThousandWaitsDoNotFailWhileReadsArePaced(int seconds) {
        cluster.paceReads(40);
        List<CompletableFuture<QueuedItem>> items = thousandWaits(Duration.ofSeconds(seconds));
        cluster.pass(125 * SECOND);
        items.forEach(item -> assertState(item, ItemState.READY));
    }

    @Test
    void aShortWaitDoesNotQueueBehindLongOnes() {
        cluster.paceReads(40);
        thousandWaits(LONG);
        CompletableFuture<QueuedItem> item = client.status(QUEUE, FIRST, Duration.ofSeconds(1));
        cluster.pass(10 * SECOND);
        assertState(item, ItemState.READY);
    }

    @Test
    void aRouteWithoutAnnouncementsIsPolled() {
        CompletableFuture<QueuedItem> item = client.status(QUEUE, FIRST, LONG);
        cluster.pass(SECOND);
        acknowledge();
        cluster.pass(200);
        assertState(item, ItemState.DONE);
    }

    @Test
    void aCancelledWaitReadsNoMore() {
        waiting(LONG).cancel(false);
        cluster.pass(10);
        acknowledge();
        cluster.pass(MINUTE);
        assertThat(cluster.submitted()).isEqualTo(1);
    }

    @Test
    void closingTheClientEndsTheWait() {
        CompletableFuture<QueuedItem> item = waiting(LONG);
        client.abort();
        cluster.pass(10);
        assertThatThrownBy(() -> item.getNow(null)).hasMessageContaining("the client was closed");
    }

    @Test
    void aWaitNeedsTheRightToRead() {
        order(new AccessCommand.Grant(new AccessGrant("admin", Rights.ALL, "*")));
        order(new AccessCommand.Grant(new AccessGrant("web", Rights.of(Right.READ), "jobs")));
        order(new AccessCommand.Enable());
        cluster.identify("web");
        CompletableFuture<QueuedItem> item = waiting(LONG);
        order(new AccessCommand.Revoke("web", Rights.of(Right.READ), Optional.of("jobs")));
        cluster.pass(2 * SECOND);
        assertRejected(item, Reason.ACCESS_DENIED);
        assertThatThrownBy(() -> register(STATUS)).hasFieldOrPropertyWithValue("reason", Reason.ACCESS_DENIED);
    }

    @Test
    void aBlockedBatchIsShownAndTheWaitGoesOn() {
        cluster.announceItems();
        order(new QueueCommand.OpenBatch(new BatchDefinition(BATCH, Label.of("results"), Item.of("end"))));
        CompletableFuture<Answer> batch = client.batches()
                .showWaiting(BATCH, LONG, seen -> heard.add(seen.state().word()));
        cluster.pass(MINUTE);
        order(new QueueCommand.Destroy(RESULTS, false));
        order(new QueueCommand.CloseBatch(BATCH));
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("open", "blocked");
        assertThat(batch).isNotDone();

        order(new QueueCommand.Create(Label.of("results")));
        cluster.pass(5 * SECOND);
        assertThat(EndWait.decoded(batch, JobOps.SHOW_BATCH).thenApply(BatchInfo::state))
                .isCompletedWithValue(BatchInfo.State.FINISHED);
        assertThat(cluster.submitted()).isEqualTo(3);
    }

    // ---- the node's side

    private LocalView.Waiter register(byte[] query) {
        return cluster.replica().awaitEnd(query, wakes::incrementAndGet);
    }

    @Test
    void aSnapshotWakesEachWaiterOnce() throws IOException {
        LocalView.Waiter waiter = register(STATUS);
        register(QueueOps.encode(new Query.ShowBatch(BATCH)));
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        cluster.replica().freeze().writeTo(snapshot);
        cluster.replica().restore(new ByteArrayInputStream(snapshot.toByteArray()));
        assertThat(wakes).hasValue(2);
        acknowledge();
        assertThat(wakes).hasValue(2);
        assertThat(waiter.check()).isEqualTo(WaitState.RETRY);
    }

    @Test
    void aNodeThatFallsBehindPromisesNothing() {
        LocalView.Waiter waiter = register(STATUS);
        assertThat(waiter.check()).isEqualTo(WaitState.EMPTY);
        cluster.pass(3 * SECOND);
        assertThat(waiter.check()).isEqualTo(WaitState.RETRY);
    }

    @Test
    void onlyTheNamedQueueWakesEvenIfTheNodeLearnsOfItLater() {
        QueueRef later = QueueRef.of(Label.of("later"));
        register(QueueOps.encode(new Query.Status(later, FIRST)));
        order(new QueueCommand.Create(Label.of("later")));
        order(new QueueCommand.Move(QUEUE, later, 1));
        assertThat(wakes).hasValue(0);
        order(new QueueCommand.Pop(later, 1, false));
        assertThat(wakes).hasValue(1);
    }

    @Test
    void aNodeRefusesOtherQueriesAndTooManyWaitsOfOneQueue() {
        for (byte[] query : List.of(new byte[0], new byte[] {0x4b}, QueueOps.encode(new Query.Size(QUEUE)))) {
            assertThatThrownBy(() -> register(query)).hasFieldOrPropertyWithValue("reason", Reason.MALFORMED);
        }
        cluster.replica().limitWaits(100_000);
        LocalView.Waiter first = register(STATUS);
        List<LocalView.Waiter> further = new ArrayList<>();
        assertThatThrownBy(() -> IntStream.range(0, 1_000).forEach(i -> further.add(register(STATUS))))
                .hasFieldOrPropertyWithValue("reason", Reason.BUSY);
        order(new QueueCommand.Create(Label.of("quiet")));
        register(QueueOps.encode(new Query.Status(QueueRef.of(Label.of("quiet")), FIRST)))
                .cancel();
        first.cancel();
        register(STATUS);
        acknowledge();
        assertThat(wakes).hasValue(further.size() + 1);
    }
}
