package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;
import static org.ftqueue.statemachine.queue.PagedQueue.number;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.Slow;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups at sizes that {@link QueueModelTest} does not reach. */
@Slow
class GroupsTest {
    private static final int BATCH = 10_000;
    private static final long SMALL_HEAP = 24 << 20;

    private PagedQueue queue = new PagedQueue();

    @Test
    void aRetryHoldsItsGroupBackAndAnAcknowledgementFreesIt() {
        queue.push("a", 0, 3);
        queue.push("b", 10, 1);
        List<LeasedItem> first = queue.take(10);
        assertThat(first).extracting(PagedQueue::number).containsExactly(0, 10);

        queue.apply(new QueueCommand.Release(first.get(0).lease(), 1_000));
        assertThat(queue.woken()).isZero();
        assertThat(queue.hint()).contains("waits for an earlier item of its group");
        queue.nowNanos += 1_000_000_000;
        LeasedItem again = queue.take(10).get(0);
        assertThat(number(again)).isZero();

        queue.wakeUps = 0;
        queue.apply(new QueueCommand.Acknowledge(again.lease()));
        assertThat(queue.wakeUps).isPositive();
        assertThat(queue.woken()).isEqualTo(1);
        assertThat(queue.take(10)).extracting(PagedQueue::number).containsExactly(1);
    }

    @Test
    void chunksOfOneBlockedGroupArePassedUnread() {
        for (int i = 0; i < 100; i++) {
            queue.push("stuck", i * BATCH, BATCH);
        }
        queue.spill(1 << 30, 0);
        queue.push("other", -1, 1);
        assertThat(queue.take(1)).extracting(PagedQueue::number).containsExactly(0);
        queue.runUntilQuiet();
        queue.restart();

        assertThat(queue.take(10)).extracting(PagedQueue::number).containsExactly(-1);
        assertThat(queue.loadedBytes).as("of 7 MB").isLessThan(1 << 20);
        assertThat(queue.peakBytes).isLessThan(SMALL_HEAP);
    }

    /** The workers acknowledge and take in one transaction, which is undone whenever the group that it frees is on disk. */
    @ParameterizedTest
    @CsvSource({"1,4", "7,3", "7,4", "300,4"})
    void interleavedGroupsThatAreAllBlockedGoToDiskAndComeBackInOrder(int groups, int level) {
        queue = new PagedQueue(level == 3 ? Level.THIRD : Level.FOURTH);
        int each = 40_000 / groups / 2 * 2;
        for (int at = 0; at < each; at += 2) {
            for (int group = 0; group < groups; group++) {
                queue.push("g" + group, group * each + at, 2);
            }
        }
        queue.push("", -1, 1);
        List<LeasedItem> held = new ArrayList<>();
        // One of these takes may meet a long search.
        for (int takes = 0; takes < groups + 2; takes++) {
            held.addAll(queue.take(1));
            queue.runUntilQuiet();
        }
        assertThat(number(held.remove(groups))).isEqualTo(-1);
        queue.machine
                .backlog()
                .view()
                .tidy(4 << 20, 256 << 10, 0, id -> false, true)
                .forEach(queue::load);
        queue.restart();

        queue.countAnew();
        for (int at = 1; at < Math.min(each, 1_000); at++) {
            for (int group = 0; group < groups; group++) {
                byte[] reply = queue.apply(new QueueCommand.Transaction(
                        List.of(new QueueCommand.Acknowledge(held.get(group).lease()), PagedQueue.taking(5))));
                List<LeasedItem> next = QueueReplies.decodeLeasedItems(
                        QueueReplies.decodeReplies(reply).get(1));
                assertThat(next).extracting(PagedQueue::number).containsExactly(group * each + at);
                held.set(group, next.get(0));
            }
        }
        assertThat(queue.waits).isLessThan(groups * Math.min(each, 1_000) / 100);
        assertThat(queue.peakBytes).isLessThan(SMALL_HEAP);
    }

    @Test
    void aLongSearchAnswersEmptyGoesOnByItselfAndWakesTheConsumers() {
        for (int i = 0; i < 3_000; i++) {
            queue.push(i % 2 == 0 ? "a" : "b", 100 * i, 100);
        }
        queue.push("c", -1, 1);
        queue.spill(1 << 30, 0);
        assertThat(queue.take(2)).hasSize(2);

        assertThat(queue.hint()).contains("is still searching");
        assertThat(queue.woken()).isZero();
        queue.apply(Rig.create("other"));
        assertThat(queue.ask(new QueueCommand.Move(JOBS, QueueRef.of(2), 1))).isInstanceOf(Outcome.Rejected.class);
        assertThat(((Outcome.Rejected) queue.ask(new QueueCommand.Take(List.of(QueueRef.of(2), JOBS), 1, 1))).hint())
                .contains("is still searching");
        queue.restart();
        queue.runUntilQuiet();

        assertThat(queue.woken()).isEqualTo(1);
        assertThat(queue.take(2)).extracting(PagedQueue::number).containsExactly(-1);
        assertThat(queue.peakBytes).isLessThan(SMALL_HEAP);
    }

    @Test
    void manyDifferentGroupsTakeLittleHeap() {
        int groups = 50_000;
        for (int i = 0; i < groups; i++) {
            queue.push("customer-" + i, i, 1);
        }
        int next = 0;
        while (next < groups) {
            List<LeasedItem> taken = queue.take(100);
            assertThat(taken)
                    .extracting(PagedQueue::number)
                    .isNotEmpty()
                    .containsExactlyElementsOf(
                            IntStream.range(next, next + taken.size()).boxed().toList());
            next += taken.size();
            queue.apply(new QueueCommand.Transaction(taken.stream()
                    .<QueueCommand>map(item -> new QueueCommand.Acknowledge(item.lease()))
                    .toList()));
        }
        assertThat(queue.peakBytes).isLessThan(8 << 20);
        assertThat(queue.machine.heldBytes()).isLessThan(64 << 10);
    }

    @Test
    void withoutADiskTheWaitingItemsAreLimitedAndNothingSpins() {
        QueueStateMachine machine = queue.machine;
        QueueCommand push = new QueueCommand.Push(
                JOBS, Collections.nCopies(BATCH, new byte[0]), PushOptions.NONE.inGroup(Label.of("a")));
        for (QueueCommand command : List.of(push, push, push, push, PagedQueue.taking(1), push, push, push)) {
            machine.timePasses(0);
            assertThat(machine.apply(Position.NONE, 0, QueueOps.encode(command)))
                    .isInstanceOf(Outcome.Applied.class);
        }

        assertThat(machine.heldBytes()).isLessThan(8 << 20);
        assertThat(machine.nextDueNanos()).isPositive();
        assertThat(queue.woken()).isZero();
    }

    @Test
    void anItemAmongOverlappingChunksIsDeletedByReadingOnlyItsOwn() {
        queue = new PagedQueue(Level.THIRD);
        for (int i = 0; i < 2_000; i++) {
            queue.push("g" + i % 100, i, 1);
        }
        assertThat(queue.take(1_000)).hasSize(100);
        queue.spill(1 << 30, 0);
        queue.machine.backlog().takeWants();
        QueueCommand delete = new QueueCommand.DeleteItems(JOBS, List.of(new ItemId(1, 1_234, 0)));

        assertThat(queue.machine.apply(Position.NONE, 0, QueueOps.encode(delete)))
                .isEqualTo(Backlog.NOT_LOADED);
        Backlog.Want want = queue.machine.backlog().takeWants().get(0);
        assertThat(queue.machine
                        .backlog()
                        .view()
                        .load(want, 0)
                        .get(0)
                        .read()
                        .get()
                        .join()
                        .commands())
                .hasSize(1);
        queue.apply(delete);
        assertThat(queue.machine.itemCount()).isEqualTo(1_999);
    }

    @Test
    void deletingItemsOfManyGroupsCutsOnlyTheirOwnParts() {
        queue = new PagedQueue(Level.THIRD);
        for (int i = 0; i < 5_000; i++) {
            queue.push("g" + i % 50, i, 1);
        }
        assertThat(queue.take(1_000)).hasSize(50);
        queue.spill(1 << 30, 0);
        long before = queue.machine.heldBytes();

        queue.apply(new QueueCommand.DeleteItems(
                JOBS,
                IntStream.range(1, 100)
                        .mapToObj(i -> new ItemId(1, 49L * i + 50, 0))
                        .toList()));

        assertThat(queue.machine.itemCount()).isEqualTo(5_000 - 99);
        assertThat(queue.machine.heldBytes() - before).isLessThan(99 * 1_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyPageOfTheLargestItemsOnDiskGetsOn(boolean grouped) {
        for (int i = 0; i < 14; i++) {
            queue.pushLarge(grouped ? "g" + i % 7 : "");
        }
        queue.take(1);
        for (int i = 0; grouped && i < 7; i++) {
            queue.take(1);
        }
        queue.spill(1 << 30, 0);
        int listed = 0;
        Optional<ItemPage.Cursor> from = Optional.empty();
        do {
            ItemPage page = queue.list(from, 100);
            assertThat(page.items()).isNotEmpty();
            listed += page.items().size();
            from = page.next();
        } while (from.isPresent());
        assertThat(listed).isEqualTo(14);
    }

    @Test
    void anItemThatASearchHasFoundMayGoToDiskAndStayThere() {
        for (String group : List.of("a", "a", "a", "a", "a", "a", "b")) {
            queue.pushLarge(group);
        }
        queue.take(1);
        queue.runUntilQuiet();
        queue.spill(1 << 30, 0);

        assertThat(queue.machine.nextDueNanos()).isPositive();
        assertThat(queue.take(1)).hasSize(1);
    }

    @Test
    void manyQueuesTogetherSetOnlyALimitedNumberAside() {
        QueueStateMachine machine = queue.machine;
        for (int i = 0; i < 1_000; i++) {
            QueueRef ref = QueueRef.of(Label.of("q" + i));
            for (QueueCommand command : List.of(
                    Rig.create("q" + i),
                    new QueueCommand.Push(
                            ref, Collections.nCopies(65, new byte[0]), PushOptions.NONE.inGroup(Label.of("a"))),
                    new QueueCommand.Take(List.of(ref), 1, 1_000))) {
                assertThat(machine.apply(Position.NONE, 0, QueueOps.encode(command)))
                        .isInstanceOf(Outcome.Applied.class);
            }
        }
        assertThat(machine.backlog().memory().movableBytes()).isLessThan(11 << 20);
        assertThat(machine.nextDueNanos()).isPositive();
    }

    @Test
    void aPurgeDuringASearchLeavesAFrozenStateAsItWas() throws IOException {
        for (int i = 0; i < 4; i++) {
            queue.push("a", 0, BATCH);
        }
        queue.machine.apply(Position.NONE, 0, QueueOps.encode(PagedQueue.taking(1)));
        FrozenQueues frozen = queue.machine.freeze();
        byte[] atOnce = QueueModelTest.write(frozen);

        assertThat(queue.machine.apply(Position.NONE, 0, QueueOps.encode(new QueueCommand.Purge(JOBS))))
                .isInstanceOf(Outcome.Applied.class);

        assertThat(QueueModelTest.write(frozen)).isEqualTo(atOnce);
        assertThat(queue.machine.nextDueNanos()).isPositive();
    }

    @Test
    void delayedItemsOfManyGroupsAreReadAheadTogether() {
        for (int i = 0; i < 200; i++) {
            queue.apply(new QueueCommand.Push(
                    JOBS, List.of(new byte[100]), PushOptions.NONE.delayedBy(1).inGroup(Label.of(i))));
        }
        queue.spill(1 << 30, 0);
        queue.nowNanos += 1_000_000;
        assertThat(queue.take(200)).hasSize(200);
    }

    @Test
    void aLostChunkOfAGroupStallsTheQueueUntilItIsGivenUp() {
        queue.push("a", 0, 5);
        Lease first = queue.take(1).get(0).lease();
        queue.spill(1 << 30, 0);
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        queue.push("a", 5, 1);
        queue.apply(new QueueCommand.Acknowledge(first));

        assertThat(queue.hint()).contains("is stalled");
        assertThat(queue.apply(new QueueCommand.SkipLost(JOBS))).isEqualTo(QueueReplies.number(4));
        assertThat(queue.take(5)).extracting(PagedQueue::number).containsExactly(5);
    }
}
