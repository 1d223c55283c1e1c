package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;

/** Spills, loads and lost chunks. */
class PagerTest extends PagerRig {
    @Test
    void queuesThatStayShortMakeNoChunk() {
        for (int round = 0; round < 100; round++) {
            fill(JOBS, 100, PushOptions.NONE);
            assertThat(pop(JOBS, 100)).isEqualTo(range(0, 100));
        }
        pass(10);
        assertThat(chunks.stored).isEmpty();
    }

    @Test
    void withoutMemoryForItemsNothingGoesToDisk() {
        pager = pager(0, 1L << 30);
        fill(JOBS, 2_000, PushOptions.NONE);
        pass(10);
        assertThat(chunks.stored).isEmpty();
    }

    @Test
    void aBacklogLeavesTheHeapAndComesBackInOrderWrittenOnce() {
        fill(JOBS, 10_000, PushOptions.NONE);
        assertThat(replica.heldBytes()).isLessThan(MEMORY_BYTES);
        assertThat(replica.backlog().view().figures().bytes()).isGreaterThan(9_700_000);

        for (int first = 0; first < 10_000; first += 20) {
            assertThat(pop(JOBS, 20)).isEqualTo(range(first, 20));
            assertThat(movableBytes()).isLessThan(MEMORY_BYTES);
        }
        assertThat(chunkBytes()).isZero();
        assertThat(chunks.stored.keySet().stream().mapToLong(ChunkName::length).sum())
                .isLessThan(10_100_000);
    }

    @Test
    void aDrainBeginsWithSmallLoadsAndThenLoadsOneWholeChunkAtATime() {
        pager = pager(16 << 20, 1L << 30);
        fill(JOBS, 30_000, PushOptions.NONE);
        long onDisk = replica.backlog().view().figures().bytes();
        assertThat(pop(JOBS, 100)).isEqualTo(range(0, 100));
        assertThat(onDisk - replica.backlog().view().figures().bytes()).isBetween(1L, Item.MAX_BYTES / 2L);
        for (int first = 100; first < 5_000; first += 100) {
            assertThat(pop(JOBS, 100)).isEqualTo(range(first, 100));
        }

        for (int first = 5_000; first < 25_000; first += 100) {
            long bytesBefore = replica.backlog().view().figures().bytes();
            long chunksBefore = chunkBytes();

            assertThat(pop(JOBS, 100)).isEqualTo(range(first, 100));

            long loaded = bytesBefore - replica.backlog().view().figures().bytes();
            assertThat(loaded).isLessThan(Item.MAX_BYTES * 3 / 2).isLessThanOrEqualTo(chunksBefore - chunkBytes());
        }
    }

    @Test
    void aRequestGetsAllItsItemsThoughTheyExceedTheMemory() {
        fill(JOBS, 2_000, PushOptions.NONE);
        assertThat(pop(JOBS, 1_000)).isEqualTo(range(0, 1_000));
    }

    @Test
    void theLargestItemsWithTheLongestAttributesPassThroughChunks() {
        PushOptions attributes = PushOptions.NONE.withAttribute("a", "x".repeat(16_000));
        for (int i = 0; i < 3; i++) {
            session.reply(new QueueCommand.Push(JOBS, items(i, 1, Item.MAX_BYTES), attributes));
            session.reply(
                    new QueueCommand.Push(OTHER, items(i, 1, Item.MAX_BYTES), attributes.expiringAfter(HOUR_MILLIS)));
        }
        assertThat(movableBytes()).isZero();
        for (int i = 0; i < 3; i++) {
            assertThat(pop(JOBS, 2)).containsExactly(i);
            assertThat(pop(OTHER, 2)).containsExactly(i);
        }
    }

    @Test
    void manyQueuesThatAreReadAtOnceStayWithinTheMemory() {
        List<QueueRef> queues = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            session.reply(Rig.create("q" + i));
            queues.add(QueueRef.of(3 + i));
            fill(queues.get(i), 100, PushOptions.NONE);
        }
        for (int first = 0; first < 100; first += 2) {
            for (QueueRef queue : queues) {
                assertThat(pop(queue, 2)).isEqualTo(range(first, 2));
            }
            pass(1);
            assertThat(movableBytes()).isLessThanOrEqualTo(MEMORY_BYTES);
        }
    }

    @Test
    void theDiskIsFreedThoughOneItemInAHundredStaysLeased() {
        fill(JOBS, 10_000, PushOptions.NONE);
        List<LeasedItem> taken = new ArrayList<>();
        while (taken.size() < 10_000) {
            taken.addAll(QueueReplies.decodeLeasedItems(
                    session.reply(new QueueCommand.Take(List.of(JOBS), 100, HOUR_MILLIS))));
        }
        assertThat(chunkBytes()).as("the bodies of leased items").isGreaterThan(9_000_000);
        for (int i = 0; i < taken.size(); i++) {
            if (i % 100 > 0) {
                session.reply(new QueueCommand.Acknowledge(taken.get(i).lease()));
            }
        }
        pass(10);
        assertThat(chunkBytes()).isLessThanOrEqualTo(200_000);
    }

    @Test
    void smallChunksAreMergedWhenTheirReferencesTakeTooMuchHeap() {
        pager = pager(16 << 10, 1L << 30);
        fill(JOBS, 3_000, PushOptions.NONE);
        assertThat(replica.freeze().chunks().names().size()).isGreaterThan(2_900);

        pager = pager(MEMORY_BYTES, 8 << 20);
        pass(30);
        assertThat(replica.freeze().chunks().names().size()).isLessThan(1_700);
        for (int first = 0; first < 3_000; first += 100) {
            assertThat(pop(JOBS, 100)).isEqualTo(range(first, 100));
        }
    }

    @Test
    void aThousandIdsAllOverTheDiskAreDeletedByOneCommand() {
        fill(JOBS, 10_000, PushOptions.NONE);
        List<ItemId> ids = IntStream.range(0, QueueCommand.MAX_IDS)
                .mapToObj(i -> new ItemId(1, 10L * i, 0))
                .toList();

        assertThat(ItemCodec.decodeStates(session.reply(new QueueCommand.DeleteItems(JOBS, ids))))
                .isEqualTo(Collections.nCopies(ids.size(), Optional.of(ItemState.READY)));
        assertThat(ItemCodec.decodeStates(session.reply(new QueueCommand.DeleteItems(JOBS, ids))))
                .isEqualTo(Collections.nCopies(ids.size(), Optional.empty()));
        assertThat(pop(JOBS, 10)).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 11);
    }

    @Test
    void aFullChunkOfItemsFromManyQueuesFitsItsLoad() {
        pager = pager(16 << 20, 1L << 30);
        for (int i = 0; i < 2_000; i++) {
            session.reply(Rig.create("q" + i));
            session.reply(new QueueCommand.Push(QueueRef.of(3 + i), items(i, 1, 500)));
            session.reply(new QueueCommand.Move(QueueRef.of(3 + i), JOBS, 1));
        }
        fill(JOBS, 17_000, PushOptions.NONE);
        assertThat(firstChunk().length()).isGreaterThan(Item.MAX_BYTES - 1_000);

        assertThat(pop(JOBS, 2_000)).isEqualTo(range(0, 2_000));
    }

    @Test
    void aTransactionOfManyStepsWaitsForOneLoad() {
        fill(JOBS, 2_000, PushOptions.NONE);
        long before = index;
        session.reply(new QueueCommand.Transaction(Collections.nCopies(500, new QueueCommand.Pop(JOBS, 1, false))));

        assertThat(index - before)
                .as("two attempts, and a command for each chunk")
                .isLessThan(50);
        assertThat(pop(JOBS, 1)).containsExactly(500);
    }

    @Test
    void aTransactionCannotFillTheHeapWithAttributes() {
        PushOptions attributes = PushOptions.NONE.withAttribute("a", "x".repeat(16_000));
        for (int first = 0; first < 1_000; first += 50) {
            session.reply(new QueueCommand.Push(JOBS, items(first, 50, 4), attributes));
        }
        Outcome outcome = session.send(
                        new QueueCommand.Transaction(Collections.nCopies(20, new QueueCommand.Pop(JOBS, 50, false))))
                .getNow(null);

        assertThat(((Outcome.Rejected) outcome).reason()).isEqualTo(Reason.TOO_LARGE);
        assertThat(movableBytes()).isLessThan(ItemMemory.ROUND_BYTES);
    }

    @Test
    void manyStalledQueuesGoOnWithoutFillingTheHeap() {
        for (int i = 0; i < 40; i++) {
            session.reply(Rig.create("q" + i));
            session.reply(new QueueCommand.Push(QueueRef.of(3 + i), items(i, 1, Item.MAX_BYTES)));
            chunks.damaged.addAll(chunks.stored.keySet());
            assertThat(session.send(new QueueCommand.Pop(QueueRef.of(3 + i), 1, false)))
                    .isDone();
        }
        assertThat(replica.backlog().view().figures().stalledQueues()).isEqualTo(40);
        chunks.damaged.clear();
        pass(10);

        assertThat(replica.backlog().view().figures().stalledQueues()).isZero();
        assertThat(mostMovableBytes).isLessThan(ItemMemory.ROUND_BYTES);
    }

    @Test
    void aChunkThatNobodyHasStallsItsQueueAloneUntilItIsBack() {
        fill(JOBS, 1_000, PushOptions.NONE);
        ChunkName first = firstChunk();
        chunks.damaged.add(first);
        fill(OTHER, 1_000, PushOptions.NONE);

        Outcome.Rejected refusal = (Outcome.Rejected)
                session.send(new QueueCommand.Pop(JOBS, 1, false)).getNow(null);
        assertThat(refusal.reason()).isEqualTo(Reason.QUEUE_EMPTY);
        assertThat(refusal.hint()).contains("'jobs' is stalled", first.toString());
        assertThat(replica.backlog().view().figures().stalled()).containsExactly(refusal.hint());
        assertThat(QueueReplies.decodeLeasedItems(
                        session.reply(new QueueCommand.Take(List.of(JOBS, OTHER), 500, HOUR_MILLIS))))
                .hasSize(500);

        chunks.damaged.clear();
        pass(6);
        assertThat(replica.backlog().view().figures().stalledQueues()).isZero();
        assertThat(pop(JOBS, 1_000)).isEqualTo(range(0, 1_000));
    }

    @Test
    void aLostChunkIsGivenUpWithExactlyItsItems() {
        fill(JOBS, 1_000, PushOptions.NONE);
        ChunkName second = replica.freeze().chunks().names().get(1);
        chunks.damaged.add(second);
        assertThat(skipLost(JOBS)).as("before the queue stalls").isZero();
        List<Integer> before = popAll(JOBS);
        assertThat(replica.backlog().view().figures().stalled())
                .singleElement()
                .asString()
                .contains("'ftq queue skip-lost'");
        assertThat(skipLost(OTHER)).isZero();

        int lost = skipLost(JOBS);

        assertThat(lost).isEqualTo(second.length() / 1_000);
        assertThat(replica.freeze().chunks().contains(second)).isFalse();
        assertThat(replica.backlog().view().figures().stalledQueues()).isZero();
        assertThat(skipLost(JOBS)).isZero();
        assertThat(before).isEqualTo(range(0, before.size()));
        assertThat(popAll(JOBS)).isEqualTo(range(before.size() + lost, 1_000 - before.size() - lost));
        assertThat(replica.figures().items()).isZero();
    }

    @Test
    void aLargePopThatReachesALostChunkGetsTheItemsBeforeIt() {
        fill(JOBS, 1_000, PushOptions.NONE);
        chunks.damaged.add(replica.freeze().chunks().names().get(30));

        Outcome outcome = Backlog.NOT_LOADED;
        for (int tries = 0; tries < 30 && outcome.equals(Backlog.NOT_LOADED); tries++, session.number--) {
            CompletableFuture<Outcome> answer = session.send(new QueueCommand.Pop(JOBS, 900, false));
            pass(1);
            outcome = answer.getNow(null);
        }

        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void aTransactionTakesWhatItHasGivenBackFromDisk() {
        fill(JOBS, 500, PushOptions.NONE);
        List<LeasedItem> held =
                QueueReplies.decodeLeasedItems(session.reply(new QueueCommand.Take(List.of(JOBS), 500, HOUR_MILLIS)));
        pass(1);
        assertThat(replica.backlog().view().figures().items()).isEqualTo(500);

        List<byte[]> replies = QueueReplies.decodeReplies(session.reply(new QueueCommand.Transaction(List.of(
                new QueueCommand.Release(held.get(7).lease(), 0),
                new QueueCommand.Pop(JOBS, 1, false),
                new QueueCommand.Reject(held.get(3).lease()),
                new QueueCommand.Pop(QueueRef.of(Label.of("jobs.dead")), 1, false)))));

        assertThat(numbers(QueueReplies.decodeItems(replies.get(1)))).containsExactly(7);
        assertThat(numbers(QueueReplies.decodeItems(replies.get(3)))).containsExactly(3);
    }

    private int skipLost(QueueRef queue) {
        return (int) QueueReplies.decodeNumber(session.reply(new QueueCommand.SkipLost(queue)));
    }

    private List<Integer> popAll(QueueRef queue) {
        List<Integer> popped = new ArrayList<>();
        while (true) {
            CompletableFuture<Outcome> outcome = session.send(new QueueCommand.Pop(queue, 10, false));
            // After a read that failed, the leader pauses before the next.
            pass(outcome.isDone() ? 0 : 1);
            if (outcome.getNow(null) instanceof Outcome.Applied answer) {
                popped.addAll(numbers(QueueReplies.decodeItems(answer.reply())));
            } else if (Backlog.NOT_LOADED.equals(outcome.getNow(null))) {
                assertThat(nanos).as("the time without an answer").isLessThan(TimeUnit.MINUTES.toNanos(1));
                session.number--;
            } else {
                return popped;
            }
        }
    }

    @Test
    void aFullDiskGetsNoChunkAndConsumersGoOn() {
        fill(JOBS, 1_000, PushOptions.NONE);
        int made = chunks.stored.size();
        spareDiskBytes = 1_000;
        fill(OTHER, 1_000, PushOptions.NONE);
        pass(1);

        assertThat(pop(JOBS, 1_000)).isEqualTo(range(0, 1_000));
        assertThat(chunks.stored).hasSize(made);
        assertThat(gauge.measure().spilling())
                .as("so a full heap refuses pushes for good")
                .isFalse();

        spareDiskBytes = Long.MAX_VALUE;
        pass(1);
        assertThat(movableBytes()).isLessThanOrEqualTo(MEMORY_BYTES);
    }

    @Test
    void aNewLeaderSpillsOnlyAfterItsFollowersHaveReported() {
        reported = false;
        fill(JOBS, 1_000, PushOptions.NONE);
        pass(1);

        assertThat(chunks.stored).isEmpty();
        assertThat(gauge.measure().spilling())
                .as("so a full heap only delays pushes")
                .isTrue();

        reported = true;
        pass(1);
        assertThat(movableBytes()).isLessThanOrEqualTo(MEMORY_BYTES);
    }

    @Test
    void readsDoNotOverfillTheHeapWhileTheDiskIsFull() {
        long heapBytes = 32 << 20;
        pager = pager(MEMORY_BYTES, heapBytes);
        int queues = 40;
        for (int i = 0; i < queues; i++) {
            session.reply(Rig.create("q" + i));
            session.reply(new QueueCommand.Push(QueueRef.of(3 + i), items(i, 1, Item.MAX_BYTES)));
        }
        spareDiskBytes = 0;
        for (int i = 0; i < queues; i++) {
            // It needs the item and leaves it there, since that is no int.
            CompletableFuture<Outcome> look = new Session().send(new QueueCommand.Pop(QueueRef.of(3 + i), 1, true));
            pass(1);
            assertThat(look).isDone();
        }
        assertThat(mostMovableBytes).isLessThan(new HeapBudget(heapBytes).secondLimitBytes() + ItemMemory.ROUND_BYTES);

        for (int i = 0; i < queues; i++) {
            pass(1);
            assertThat(pop(QueueRef.of(3 + i), 1)).containsExactly(i);
        }
    }

    @Test
    void aReadThatHangsHoldsUpItsOwnSessionOnlyWhichKeepsItsOrder() {
        fill(JOBS, 1_000, PushOptions.NONE);
        chunks.hanging.add(firstChunk());
        fill(OTHER, 1_000, PushOptions.NONE);
        Session waiting = new Session();
        CompletableFuture<Outcome> first = waiting.send(new QueueCommand.Pop(JOBS, 1, false));
        CompletableFuture<Outcome> second = waiting.send(new QueueCommand.Pop(OTHER, 1, false));

        assertThat(pop(OTHER, 500)).isEqualTo(range(0, 500));
        assertThat(first).isNotDone();
        assertThat(second).isNotDone();

        chunks.hang.complete(null);
        settle();
        assertThat(numbers(QueueReplies.decodeItems(((Outcome.Applied) first.join()).reply())))
                .containsExactly(0);
        assertThat(numbers(QueueReplies.decodeItems(((Outcome.Applied) second.join()).reply())))
                .containsExactly(500);
    }

    @Test
    void aReadThatTimesOutGivesBusyAndStallsNoQueue() {
        fill(JOBS, 1_000, PushOptions.NONE);
        chunks.hanging.add(firstChunk());
        chunks.hang.completeExceptionally(new InterruptedIOException());

        CompletableFuture<Outcome> waiting = session.send(new QueueCommand.Pop(JOBS, 1, false));
        pass(1);

        assertThat(waiting).isCompletedWithValue(Backlog.NOT_LOADED);
        assertThat(replica.backlog().view().figures().stalledQueues()).isZero();
    }

    @Test
    void aRequestThatWaitsTooLongHearsBusyAndKeepsItsNumber() {
        fill(JOBS, 1_000, PushOptions.NONE);
        chunks.hanging.add(firstChunk());
        CompletableFuture<Outcome> waiting = session.send(new QueueCommand.Pop(JOBS, 1, false));
        pass(1);
        assertThat(waiting).isCompletedWithValue(Backlog.NOT_LOADED);

        session.number--;
        assertThat(session.send(Rig.create("another")).join()).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void aStaleTopReadsTheChunkWithoutWaitingAndWithoutTheLog() {
        fill(JOBS, 1_000, PushOptions.NONE);
        chunks.hanging.add(firstChunk());
        byte[] top = QueueOps.encode(new Query.Top(JOBS, false));

        assertThat(replica.staleRead(Machine.QUEUE, top)).isEqualTo(Backlog.NOT_LOADED);
        chunks.hang.complete(null);
        assertThat(numbers(QueueReplies.decodeItems(((Outcome.Applied) replica.staleRead(Machine.QUEUE, top)).reply())))
                .containsExactly(0);
    }
}
