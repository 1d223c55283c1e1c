package org.ftqueue.statemachine.queue;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.RetryItems;
import org.ftqueue.api.QueueCommand.SetLimits;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.ordering.Backlog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checkpoints are fenced and atomic, and stay with their item wherever it is. */
class CheckpointRulesTest extends LongJobScenario {

    private static final Label GROUP = Label.of("g");

    CheckpointRulesTest() {
        super(Level.NEWEST);
    }

    @Test
    void theNextDeliveryAfterACrashGetsTheLastValuesAsTheyWereSent() {
        push("job", NONE.withAttribute("a", "b"));
        Lease lease = take();
        save(lease, "row", "1");
        save(lease, "größe", "{ \"n\": 1.0 }");
        report(lease);
        save(lease, "row", "12345678901234567890123");
        after(HOUR_MILLIS);

        QueuedItem item = deliver(JOBS).item();

        assertThat(item.checkpoints())
                .containsExactly(entry("row", "12345678901234567890123"), entry("größe", "{ \"n\": 1.0 }"));
        assertThat(item.progress()).contains(HALF);
        assertThat(item.body()).isEqualTo(Item.of("job"));
        assertThat(item.attributes().values()).containsExactly(entry("a", "b"));
        assertThat(item.deliveries()).isEqualTo(2);
    }

    @Test
    void aStaleWorkerStoresNeitherValueNorPushes() throws IOException {
        ItemId id = push("job", NONE);
        Lease stale = take();
        after(HOUR_MILLIS);
        save(stale, "row", "1");
        save(take(), "row", "7");

        assertRejected(together(pushing("mail", NONE), Checkpoint.of(stale, "row", "2")), Reason.LEASE_LOST, "is over");
        assertRejected(Checkpoint.of(stale, HALF).dropped(), Reason.LEASE_LOST, "is over");
        assertThat(status(id).checkpoints()).containsExactly(entry("row", "7"));
    }

    @Test
    void aRefusedStepUndoesAllCheckpointsOfItsTransaction() throws IOException {
        push("job", NONE);
        Lease lease = take();
        Checkpoint first = Checkpoint.of(lease, "a", "1");

        assertRejected(
                together(first, Checkpoint.of(lease, "b", "2"), pushing("x", MEMBER)), Reason.NO_SUCH_BATCH, "3 of 3");
        assertRejected(together(new Acknowledge(lease), first), Reason.LEASE_LOST, "2 of 2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDoneItemHasNoValues(boolean onDisk) {
        keepDone();
        ItemId id = push("job", NONE);
        Lease lease = take();
        save(lease, "a", json(50_000));
        if (onDisk) {
            toDisk();
        }

        queue.apply(
                onDisk
                        ? new Acknowledge(lease)
                        : together(Checkpoint.of(lease, "b", "1"), Checkpoint.of(lease, HALF), new Acknowledge(lease)));

        assertThat(status(id).saved()).isEqualTo(Checkpoints.NONE);
        assertThat(status(id).body()).isEqualTo(Item.of("job"));
        assertThat(queue.machine.heldBytes()).isLessThan(50_000);
    }

    @Test
    void valuesStayThroughADeadLetterARetryAndAMoveOnDisk() {
        ItemId id = push("job", NONE);
        Lease lease = take();
        for (QueueCommand command : List.of(
                Checkpoint.of(lease, "a", "1"),
                together(pushing("mail", NONE.delayedBy(1)), Checkpoint.of(lease, "b", "2")),
                new Reject(lease),
                new RetryItems(JOBS, List.of(id)),
                new Move(JOBS, QueueRef.of(THEN), 1))) {
            toDisk();
            queue.apply(command);
        }
        toDisk();

        assertThat(deliver(QueueRef.of(THEN)).item().checkpoints()).containsExactly(entry("a", "1"), entry("b", "2"));
        assertThat(queue.machine.itemCount()).isEqualTo(2);
    }

    @Test
    void oneLoadServesAllCheckpointsOfATransaction() {
        queue.push("", 0, 50);
        List<QueueCommand> saves = queue.take(50).stream()
                .<QueueCommand>map(item -> Checkpoint.of(item.lease(), "a", "1"))
                .toList();
        toDisk();

        queue.apply(new Transaction(saves));

        assertThat(queue.waits).isOne();
    }

    @Test
    void theLeaderSpillsNoItemOfARequestWhileItLoadsAnother() {
        queue.push("", 0, 2);
        Checkpoint onDisk = Checkpoint.of(take(), "a", "1");
        toDisk();
        Lease inHeap = take();
        save(inHeap, "a", json(1_000));
        QueueCommand both = together(onDisk, Checkpoint.of(inHeap, "a", "1"));
        assertThat(queue.machine.apply(Position.NONE, 0, QueueOps.encode(both))).isEqualTo(Backlog.NOT_LOADED);

        queue.page();
        queue.spill(Long.MAX_VALUE, Backlog.KEEP_ALL);

        queue.countAnew();
        queue.apply(both);
        assertThat(queue.waits).isZero();
    }

    @Test
    void aJobGoesOnWhenItsChunkHasReturned() {
        push("job", NONE);
        Lease lease = take();
        loseAllChunks();
        assertThat(report(lease)).isFalse();

        queue.chunks.damaged.clear();
        queue.tidyAndSpillAll();

        save(lease, "a", "1");
    }

    @Test
    void aLostChunkHoldsNoRequestUp() throws IOException {
        ItemId id = push("job", NONE);
        Lease lease = take();
        save(lease, "a", "1");
        loseAllChunks();

        assertThat(report(lease)).isFalse();
        assertRejected(Checkpoint.of(lease, "a", "2"), Reason.LEASE_LOST, "valid copy of chunk");
        queue.apply(new Release(lease, HOUR_MILLIS));
        assertRejected(new RetryFromStart(JOBS, List.of(id)), Reason.QUEUE_EMPTY, "valid copy of chunk");
        assertThat(cancel(id)).containsExactly("delayed");
    }

    @Test
    void aRetryFromTheStartDropsAllOfTheItemsThatItRetries() {
        List<ItemId> ids = List.of(push("dead", NONE), push("delayed", NONE), push("leased", NONE));
        List<Lease> leases = List.of(take(), take(), take());
        leases.forEach(
                lease -> queue.apply(together(Checkpoint.of(lease, "a", json(5_000)), Checkpoint.of(lease, HALF))));
        queue.apply(together(new Reject(leases.get(0)), new Release(leases.get(1), HOUR_MILLIS)));
        toDisk();

        queue.apply(new RetryFromStart(JOBS, ids));

        assertThat(ids)
                .map(this::status)
                .map(item -> Item.text(item.body()) + " " + item.stateWord() + " "
                        + item.saved().all().size())
                .containsExactly("dead ready 0", "delayed ready 0", "leased leased 2");
    }

    @Test
    void noCommandRewritesMoreThanAFewMebibytes() throws IOException {
        List<ItemId> ids = Stream.generate(() -> push("x".repeat(1_000_000), NONE))
                .limit(5)
                .toList();
        List<Checkpoint> saves =
                ids.stream().map(id -> Checkpoint.of(take(), "a", "1")).toList();

        assertRejected(new Transaction(List.copyOf(saves)), Reason.TOO_LARGE, "save fewer");
        assertRejected(new Transaction(Collections.nCopies(5, saves.get(0))), Reason.TOO_LARGE, "save fewer");
        saves.forEach(save -> queue.apply(together(save, new Release(save.lease(), HOUR_MILLIS))));
        assertRejected(new RetryFromStart(JOBS, ids), Reason.LIMIT_EXCEEDED, "name fewer");
        queue.apply(new RetryFromStart(JOBS, ids.subList(0, 2)));
    }

    @Test
    void theLimitIsExactAndLeavesSpaceForProgress() throws IOException {
        push("job", NONE);
        Lease lease = take();
        save(lease, "a", json(Checkpoints.MAX_BYTES - 9));
        assertThat(report(lease)).isTrue();
        save(lease, "b", "1");
        save(lease, "b", "2");

        assertRejected(
                Checkpoint.of(lease, "b", "10"), Reason.TOO_LARGE, "61441 bytes, and at most 61440 are allowed;");
    }

    @Test
    void progressGivesWayBesideALargeBodyAndTheReplyFits() throws IOException {
        push("x".repeat(Item.MAX_BYTES - 110), NONE);
        Lease lease = take();
        assertThat(report(lease)).isTrue();

        save(lease, "a", json(96));

        assertThat(report(lease)).isFalse();
        assertRejected(
                Checkpoint.of(lease, "a", json(97)), Reason.TOO_LARGE, "at most 100 are allowed beside this body");
        after(HOUR_MILLIS);
        assertThat(deliver(JOBS).item().saved().all()).containsOnlyKeys("a");
    }

    @Test
    void checkpointsCountTowardsTheSizeOfAReply() {
        queue.push("", 0, 30);
        queue.take(30).forEach(item -> save(item.lease(), "a", json(60_000)));
        after(HOUR_MILLIS);

        assertThat(read(ItemOps.ITEMS, new Query.Items(JOBS, ItemFilter.ALL, Optional.empty(), 30, 0))
                        .items())
                .hasSize(17);
        assertThat(ItemCodec.decodeTaken(queue.apply(new TakeItems(new Take(List.of(JOBS), 30, 1), ""))))
                .hasSize(17);
    }

    @Test
    void aCheckpointEndsATimeToLiveAndProgressDoesNot() {
        List<ItemId> ids = List.of(push("saved", NONE.expiringAfter(10)), push("reported", NONE.expiringAfter(10)));
        for (Checkpoint save : List.of(Checkpoint.of(take(), "a", "1"), Checkpoint.of(take(), HALF))) {
            queue.apply(together(save, new GiveBack(save.lease(), GiveBack.How.UNCOUNTED, 0, "")));
        }

        after(20);

        assertThat(ids).map(id -> status(id).stateWord()).containsExactly("ready", "dead");
    }

    @Test
    void aStopAtACheckpointIsNoFailureAndRaisesNoAlertButACrashCounts() {
        queue.apply(new SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
        ItemId id = push("job", NONE);
        Lease lease = take();

        queue.apply(together(Checkpoint.of(lease, "a", "1"), new GiveBack(lease, GiveBack.How.UNCOUNTED, 0, "")));

        assertThat(details(JOBS).outcomes().failed()).isZero();
        assertThat(queue.machine.overview(1).get().jobs().uncountedReturns()).isZero();
        save(take(), "a", "2");
        after(HOUR_MILLIS);
        assertThat(status(id).state()).isEqualTo(ItemState.DEAD);
    }

    @Test
    void aReplacingPushLeavesABegunJobAlone() {
        ItemId id = push("old", NONE.uniqueBy(GROUP));
        Lease lease = take();
        queue.apply(together(Checkpoint.of(lease, "a", "1"), new GiveBack(lease, GiveBack.How.UNCOUNTED, 0, "")));

        assertThat(status(push("new", NONE.replacing(GROUP))).checkpoints()).isEmpty();
        assertThat(status(id).body()).isEqualTo(Item.of("old"));
        assertThat(status(id).checkpoints()).hasSize(1);
    }

    @Test
    void itsPushesPassTheLimitsOfItsOwnQueueAndGroupAndTheJobCanStillEnd() throws IOException {
        queue.apply(FairScenario.configuring(FairScenario.FAIR.withGroupMaxItems(1)));
        push("job", NONE.inGroup(GROUP));
        push("other tenant", NONE);
        Checkpoint save = Checkpoint.of(take(), "a", json(100));
        queue.apply(new SetLimits(new QueueLimits(9, 1, 1)));

        queue.apply(together(save, pushing("a", NONE.inGroup(GROUP)), pushing("b", NONE.inGroup(GROUP))));

        assertThat(queue.machine.itemCount()).isEqualTo(4);
        assertRejected(
                together(save, new Push(QueueRef.of(THEN), List.of(new byte[2]))), Reason.LIMIT_EXCEEDED, "'then'");
        assertRejected(together(save, pushing("c", NONE)), Reason.LIMIT_EXCEEDED, "the unnamed group");
        QueueCommand last = pushing("last", NONE.inGroup(GROUP));
        assertRejected(together(Checkpoint.of(save.lease(), HALF), last), Reason.LIMIT_EXCEEDED, "'jobs' holds");
        assertRejected(together(new Acknowledge(save.lease()), last, last), Reason.LIMIT_EXCEEDED, "3 of 3");
        queue.apply(together(new Acknowledge(save.lease()), last));
    }

    @Test
    void aMemberAddsToItsClosedBatchAndStaysPending() {
        open();
        ItemId id = push("job", MEMBER);
        queue.apply(new CloseBatch(BATCH));

        queue.apply(together(Checkpoint.of(take(), "a", "1"), pushing("more", MEMBER)));

        assertThat(show().pending()).isEqualTo(2);
        assertThat(status(id).batch()).contains(BATCH);
        assertThat(status(id).checkpoints()).hasSize(1);
    }

    @Test
    void aJobHoldsItsOrderedGroupAndSavesWhileItsQueueBecomesFair() {
        ItemId id = push("job", NONE.inGroup(GROUP));
        queue.push("g", 0, 5_000);
        Lease lease = take();
        save(lease, "a", "1");
        assertThat(queue.take(1)).isEmpty();
        toDisk();

        queue.apply(FairScenario.configuring(FairScenario.FAIR));
        save(lease, "b", "2");
        queue.runUntilQuiet();

        assertThat(status(id).checkpoints()).hasSize(2);
        assertThat(queue.take(1)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void sqsAndPopsGetBodyAndAttributesUnchanged(int largeAttributes) {
        List<SqsCommands.LargeAttribute> large = Collections.nCopies(
                largeAttributes, new SqsCommands.LargeAttribute("l", "Binary", Item.of("R".repeat(70_000))));
        Attributes attributes = NONE.withAttribute("a", "b").attributes();
        queue.apply(new SqsCommands.SqsSend(
                Label.of("jobs"),
                "",
                List.of(new SqsCommands.Message(
                        Item.of(7), attributes, 71_000, 0, Optional.empty(), "", false, large))));
        save(take(), "a", "1");
        after(HOUR_MILLIS);

        var received = SqsOps.RECEIVE
                .decodeReply(queue.apply(new SqsCommands.SqsReceive(Label.of("jobs"), "", 1, 1, "")))
                .deliveries()
                .get(0);

        assertThat(received.item().body()).isEqualTo(Item.of(7));
        assertThat(received.item().attributes()).isEqualTo(attributes);
        assertThat(received.large()).usingRecursiveComparison().isEqualTo(large);
        assertThat(status(received.item().id()).checkpoints()).containsExactly(entry("a", "1"));
        after(HOUR_MILLIS);
        assertThat(QueueReplies.decodeItems(queue.apply(new QueueCommand.Pop(JOBS, 1, true))))
                .containsExactly(Item.of(7));
    }
}
