package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Rate;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What failing, expiring and blocked items cost in heap, reads and requests. */
@Slow
class BadDayTest {
    private static final int MANY = Tier.sized(12_000, 120_000);
    private static final QueueRef DEAD = QueueRef.of(Label.of("jobs.dead"));

    private final Random random = new Random(1);
    private PagedQueue queue = new PagedQueue();

    private void push(int count, int bytes, IntFunction<PushOptions> options) {
        for (int first = 0; first < count; first += 500) {
            queue.apply(new QueueCommand.Transaction(IntStream.range(first, Math.min(count, first + 500))
                    .<QueueCommand>mapToObj(i ->
                            new QueueCommand.Push(JOBS, List.of(Arrays.copyOf(Item.of(i), bytes)), options.apply(i)))
                    .toList()));
        }
    }

    /** It has nothing in common with that of any other item. */
    private static String reason(long number) {
        return "%06d".formatted(number).repeat(150);
    }

    private void settle(List<LeasedItem> items, Function<Lease, QueueCommand> how) {
        queue.apply(new QueueCommand.Transaction(
                items.stream().map(item -> how.apply(item.lease())).toList()));
    }

    private QueueCommand failure(Lease lease) {
        return new GiveBack(lease, GiveBack.How.RELEASE, 60_000L + random.nextInt(60_000), reason(lease.item()));
    }

    private void failAll() {
        for (List<LeasedItem> items = queue.take(500); !items.isEmpty(); items = queue.take(500)) {
            settle(items, this::failure);
        }
    }

    private void pass(long millis) {
        queue.nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
        queue.runUntilQuiet();
    }

    private long heapOfEach() {
        queue.tidyAndSpillAll();
        return queue.machine.heldBytes() / queue.machine.itemCount();
    }

    /** Lists all items, and requires full pages. */
    private List<QueuedItem> listed() {
        List<QueuedItem> all = new ArrayList<>();
        Optional<ItemPage.Cursor> from = Optional.empty();
        do {
            ItemPage page = queue.list(from, 500);
            all.addAll(page.items());
            from = page.next();
            assertThat(page.items()).hasSizeGreaterThanOrEqualTo(from.isPresent() ? 500 : 1);
        } while (from.isPresent());
        return all;
    }

    private void assertAllHaveTheirReasons() {
        queue.restart();
        assertThat(listed())
                .hasSize(MANY)
                .allMatch(item -> item.failure()
                        .orElseThrow()
                        .reason()
                        .equals(reason(item.id().number())));
    }

    @Test
    void retriesTakeAnIndexEntryEachAndComeBackWithFewReadsAndRequests() {
        push(MANY, 100, i -> PushOptions.NONE);
        failAll();
        assertThat(heapOfEach()).isLessThanOrEqualTo(48);
        assertAllHaveTheirReasons();

        pass(60_000);
        queue.countAnew();
        while (queue.machine.itemCount() > 0) {
            pass(60_000L * 50 / MANY);
            List<LeasedItem> items = queue.take(100);
            if (!items.isEmpty()) {
                settle(items, QueueCommand.Acknowledge::new);
            }
        }
        assertThat(queue.chunks.readBytes.get()).isLessThan(3 * 1_000L * MANY);
        assertThat(queue.waits).isLessThan(MANY / 50 / 4);
    }

    @ParameterizedTest
    @CsvSource({"0", "86400000"})
    void theEndOfADelayNeedsNoHeapAfterLongOutages(long ttlMillis) {
        long dayMillis = RandomCommands.FIRST_DAY_MILLIS;
        queue.machine.countOutage(queue.nowNanos, dayMillis);
        queue.machine.countOutage(queue.nowNanos, dayMillis + 30 * 86_400_000L);
        push(MANY, 100, i -> {
            PushOptions delayed = PushOptions.NONE.delayedBy(60_000 + random.nextInt(60_000));
            return ttlMillis == 0 ? delayed : delayed.expiringAfter(ttlMillis);
        });
        assertThat(heapOfEach()).isLessThanOrEqualTo(48);
        long admitted = queue.machine.heldBytes();

        queue.nowNanos += 120_000_000_000L;
        while (queue.machine.nextDueNanos() <= queue.nowNanos) {
            queue.machine.timePasses(queue.nowNanos);
        }
        assertThat(queue.machine.sizeOf(1)).hasValue(MANY);
        assertThat(queue.machine.heldBytes() - queue.machine.reservedBytes()).isLessThanOrEqualTo(admitted);
        assertThat(queue.machine.heldBytes() / MANY).isLessThanOrEqualTo(48);
    }

    @Test
    void aRetryWithRememberedCallsTakesNoMore() {
        push(MANY, 100, i -> PushOptions.NONE);
        queue.apply(Rig.create("mail"));
        QueueCommand.Push mail = new QueueCommand.Push(QueueRef.of(Label.of("mail")), List.of(new byte[0]));
        for (List<LeasedItem> items = queue.take(500); !items.isEmpty(); items = queue.take(500)) {
            for (LeasedItem item : items) {
                for (int call = random.nextInt(5); call >= 0; call--) {
                    queue.apply(new RememberedPush(item.lease(), new CallDigest(0, call), mail));
                }
            }
            settle(items, this::failure);
        }
        queue.apply(new QueueCommand.Destroy(mail.queue(), false));

        assertThat(heapOfEach()).isLessThanOrEqualTo(48);
    }

    @Test
    void aRetryWithAKilobyteOfCheckpointsTakesNoMore() {
        push(MANY, 100, i -> PushOptions.NONE);
        for (List<LeasedItem> items = queue.take(500); !items.isEmpty(); items = queue.take(500)) {
            settle(items, lease -> Checkpoint.of(lease, "rows", "1".repeat(800 + random.nextInt(400))));
            settle(items, this::failure);
        }

        assertThat(heapOfEach()).isLessThanOrEqualTo(48);
        queue.restart();
        assertThat(queue.list(Optional.empty(), 100).items())
                .hasSize(100)
                .allMatch(item -> item.checkpoints().containsKey("rows"));
    }

    @Test
    void theReasonsOfItemsThatFailOnDiskGoThereToo() {
        push(MANY, 100, i -> PushOptions.NONE);
        List<List<LeasedItem>> batches =
                Stream.generate(() -> queue.take(500)).limit(MANY / 500).toList();
        queue.tidyAndSpillAll();
        batches.forEach(items -> settle(items, this::failure));

        assertThat(heapOfEach()).isLessThanOrEqualTo(48);
        assertAllHaveTheirReasons();
    }

    @Test
    void theUpgradeFreesAHeapThatRetriesHaveFilledAtLevelThree() {
        queue = new PagedQueue(Level.THIRD);
        push(MANY / 2, 100, i -> PushOptions.NONE);
        push(MANY / 2, 10, i -> PushOptions.NONE);
        failAll();
        assertThat(heapOfEach()).isGreaterThan(1_000);
        queue.restart();

        queue.raiseLevel();

        assertThat(heapOfEach()).isLessThanOrEqualTo(48);
        assertAllHaveTheirReasons();
    }

    @ParameterizedTest
    @CsvSource({"3,false", "3,true", "4,false", "4,true"})
    void expiryNeedsNeitherHeapNorDisk(int level, boolean ofLeases) {
        queue = new PagedQueue(level == 3 ? Level.THIRD : Level.FOURTH);
        queue.apply(new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
        push(
                MANY,
                70,
                i -> ofLeases ? PushOptions.NONE : PushOptions.NONE.expiringAfter(1_000L + random.nextInt(60_000)));
        for (int i = 0; ofLeases && i < MANY; i += 500) {
            queue.take(500);
        }
        assertThat(heapOfEach()).isLessThanOrEqualTo(level == 4 ? 48 : 500);
        long before = queue.machine.heldBytes();
        ChunkList chunks = queue.machine.freeze().chunks();

        pass(HOUR_MILLIS);

        assertThat(queue.machine.sizeOf(2)).hasValue(MANY);
        assertThat(queue.machine.heldBytes()).isLessThanOrEqualTo(before);
        assertThat(queue.machine.freeze().chunks()).isEqualTo(chunks);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itemsThatDieOnDiskAmongOthersEndInPacks(boolean grouped) {
        push(MANY, 70, i -> (grouped ? PushOptions.NONE.inGroup(Label.of(i)) : PushOptions.NONE).expiringAfter(1L + i));
        queue.tidyAndSpillAll();
        push(MANY / 10, 70, i -> PushOptions.NONE.expiringAfter(1 + 10L * i));
        pass(HOUR_MILLIS);
        queue.spill(1 << 30, 0);
        List<ItemId> order = listed().stream().map(QueuedItem::id).toList();

        assertThat(heapOfEach()).isLessThanOrEqualTo(4);

        queue.restart();
        assertThat(listed().stream().map(QueuedItem::id).toList())
                .hasSize(MANY + MANY / 10)
                .isEqualTo(order);
        assertThat(QueueReplies.decodeNumber(queue.apply(new QueueCommand.Move(DEAD, JOBS, 100))))
                .isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEndOfADelayNeedsNoHeap(boolean byTimeOfDay) {
        long now = RandomCommands.FIRST_DAY_MILLIS;
        queue.machine.entryBegins(0, 1, now);
        push(
                2_000,
                70,
                i -> byTimeOfDay
                        ? PushOptions.NONE.at(Instant.ofEpochMilli(now + HOUR_MILLIS))
                        : PushOptions.NONE.delayedBy(HOUR_MILLIS).expiringAfter(24 * HOUR_MILLIS));
        assertThat(heapOfEach()).isLessThanOrEqualTo(48);
        long before = queue.machine.heldBytes();

        queue.machine.entryBegins(0, 2, now + HOUR_MILLIS);
        pass(HOUR_MILLIS);

        assertThat(queue.woken()).isEqualTo(2_000);
        assertThat(queue.machine.heldBytes()).isLessThanOrEqualTo(before);
    }

    @Test
    void theUpgradeAlsoFreesTheFailuresOfManySmallQueues() {
        queue = new PagedQueue(Level.THIRD);
        for (int i = 0; i < 40; i++) {
            queue.apply(Rig.create("q" + i));
            QueueRef small = QueueRef.of(2 + i);
            queue.apply(new QueueCommand.Push(small, Collections.nCopies(50, new byte[100])));
            settle(
                    QueueReplies.decodeLeasedItems(queue.apply(new QueueCommand.Take(List.of(small), 50, 1_000))),
                    this::failure);
        }
        queue.spill(1 << 30, 0);

        queue.raiseLevel();
        queue.machine
                .backlog()
                .view()
                .tidy(4 << 20, 1 << 20, Long.MAX_VALUE, id -> false, true)
                .forEach(queue::load);
        queue.spill(1 << 30, 0);

        assertThat(queue.machine.heldBytes() / 40).isLessThan(2_000 + 50 * 48);
    }

    @Test
    void anItemThatExceedsTheShareOfItsQueueIsNotKept() {
        push(1, 500_000, i -> PushOptions.NONE.expiringAfter(HOUR_MILLIS));

        queue.spill(1 << 30, 10_000);

        assertThat(queue.machine.backlog().memory().movableBytes()).isZero();
    }

    @Test
    void aQueueWithTwoLostChunksStaysStalledAtTheFirst() {
        for (int count : List.of(3, 4)) {
            push(count, 100, i -> PushOptions.NONE.expiringAfter(HOUR_MILLIS));
            queue.spill(1 << 30, 0);
        }
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        queue.apply(Rig.create("other"));

        assertThat(queue.ask(new QueueCommand.Move(JOBS, QueueRef.of(2), 1))).isInstanceOf(Outcome.Rejected.class);

        assertThat(QueueReplies.decodeNumber(queue.apply(new QueueCommand.SkipLost(JOBS))))
                .isEqualTo(3);
    }

    @Test
    void aLostChunkOfDeadLettersDoesNotKeepOtherQueuesFromBeingTidied() {
        push(5_000, 70, i -> PushOptions.NONE.expiringAfter(1));
        queue.spill(1 << 30, 0);
        pass(1);
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        queue.apply(Rig.create("other"));
        QueueRef other = QueueRef.of(3);
        queue.apply(new QueueCommand.Push(other, Collections.nCopies(500, new byte[100])));
        List<LeasedItem> items =
                QueueReplies.decodeLeasedItems(queue.apply(new QueueCommand.Take(List.of(other), 500, 1_000)));
        queue.spill(1 << 30, 0);
        settle(items, this::failure);

        for (int round = 0; round < 3; round++) {
            queue.machine
                    .backlog()
                    .view()
                    .tidy(1 << 20, 64 << 10, Long.MAX_VALUE, id -> false, true)
                    .forEach(queue::load);
            queue.spill(1 << 30, 0);
        }

        assertThat(queue.machine.heldBytes() / 5_500).isLessThanOrEqualTo(48);
    }

    @Test
    void aDeadLetterIsNotLookedForInTheBacklogOfItsQueue() {
        push(100, 70, i -> i == 50 ? PushOptions.NONE.expiringAfter(1) : PushOptions.NONE);
        pass(1);
        queue.spill(1 << 30, 0);

        queue.apply(new QueueCommand.RetryItems(JOBS, List.of(new ItemId(1, 50, 0))));

        assertThat(queue.woken()).isEqualTo(100);
        assertThat(queue.chunks.readBytes.get()).isLessThan(1_000);
    }

    /** Replicas compare the hint, and those of FTQueue 0.3.0 give this one. */
    @Test
    void atLevelThreeAMassExpiryDoesNotHideThePaceOfAnotherQueue() {
        queue = new PagedQueue(Level.THIRD);
        queue.apply(Rig.create("paced"));
        QueueRef paced = QueueRef.of(2);
        QueueCommand take = new QueueCommand.Take(List.of(JOBS, paced), 1, HOUR_MILLIS);
        queue.apply(QueueCommand.Configure.pace(paced, Rate.parse("1/h"), 0));
        queue.apply(new QueueCommand.Push(paced, List.of(Item.of(1), Item.of(2))));
        queue.apply(take);
        push(10_001, 1, i -> PushOptions.NONE.expiringAfter(1));
        queue.nowNanos += 1_000_000;

        assertThat(((Outcome.Rejected) queue.ask(take)).hint()).isEqualTo("queue 'paced' has reached its rate, 1/h");
    }

    enum Shape {
        GROUPS,
        GROUPS_WITH_TIMES_TO_LIVE,
        TIMES_TO_LIVE,
        SCATTERED_DELETES
    }

    @ParameterizedTest
    @EnumSource
    void aBacklogOfAnyShapeIsListedAndDrainedInFullBatches(Shape shape) {
        push(MANY, 200, i -> switch (shape) {
            case GROUPS -> PushOptions.NONE.inGroup(Label.of(i % 20));
            case GROUPS_WITH_TIMES_TO_LIVE ->
                PushOptions.NONE.inGroup(Label.of(i % 20)).expiringAfter(HOUR_MILLIS);
            case TIMES_TO_LIVE -> PushOptions.NONE.expiringAfter(HOUR_MILLIS);
            case SCATTERED_DELETES -> PushOptions.NONE;
        });
        List<LeasedItem> busy = queue.take(20);
        if (shape == Shape.GROUPS) {
            assertThat(queue.take(1)).isEmpty();
        }
        queue.runUntilQuiet();
        queue.tidyAndSpillAll();
        for (int first = 100; shape == Shape.SCATTERED_DELETES && first < MANY; first += 5_000) {
            queue.apply(new QueueCommand.DeleteItems(
                    JOBS,
                    LongStream.iterate(first, i -> i + 5)
                            .limit(1_000)
                            .mapToObj(i -> new ItemId(1, i, 0))
                            .toList()));
        }
        queue.restart();
        queue.countAnew();

        assertThat(listed()).hasSize((int) queue.machine.itemCount());
        assertThat(queue.chunks.readBytes.get()).isLessThan(5 * 200L * MANY);

        queue.countAnew();
        settle(busy, QueueCommand.Acknowledge::new);
        int pops = 0;
        for (; queue.machine.itemCount() > 0; pops++) {
            queue.apply(new QueueCommand.Pop(JOBS, 500, false));
        }
        assertThat(pops + queue.waits).isLessThan(3 * MANY / 500);
        assertThat(queue.chunks.readBytes.get()).isLessThan(5 * 200L * MANY);
    }

    @Test
    void delayedItemsOfManyGroupsLeaveOtherQueuesTheirSearch() {
        queue.machine.limitGroupReferences(1 << 10);
        push(64_000, 1, i -> PushOptions.NONE.inGroup(Label.of(i / 2)).delayedBy(1));
        pass(1);
        queue.apply(Rig.create("orders"));
        QueueRef orders = QueueRef.of(2);
        for (String group : List.of("ann", "ann", "bob")) {
            queue.apply(
                    new QueueCommand.Push(orders, List.of(Item.of(group)), PushOptions.NONE.inGroup(Label.of(group))));
        }

        assertThat(QueueReplies.decodeLeasedItems(queue.apply(new QueueCommand.Take(List.of(orders), 3, 1_000))))
                .hasSize(2);
        assertThat(queue.chunks.stored.size()).isLessThan(20);
    }

    @Test
    void aSearchStopsWhileTheHeapIsShortAndSaysSo() {
        push(12_000, 1, i -> PushOptions.NONE.inGroup(Label.of(i % 3)));
        assertThat(queue.take(3)).hasSize(3);
        queue.runUntilQuiet();
        queue.order(queue.machine.backlog().view().searchLimits(10_000, Long.MAX_VALUE));
        queue.push("0", 0, 1);
        queue.push("free", -1, 1);
        queue.restart();

        assertThat(queue.hint())
                .startsWith("the heap or the disk has no space for more than 11997 items behind blocked groups");
        assertThat(queue.machine.backlog().view().figures().stoppedSearches()).isEqualTo(1);
        assertThat(queue.machine.nextDueNanos()).isPositive();

        queue.order(queue.machine.backlog().view().searchLimits(Long.MAX_VALUE, Long.MAX_VALUE));
        assertThat(queue.take(1)).extracting(PagedQueue::number).containsExactly(-1);
    }

    @Test
    void aShortSearchGoesOnAsSoonAsOnlyLongOnesMustStop() {
        push(200, 1, i -> PushOptions.NONE.inGroup(Label.of(0)));
        assertThat(queue.take(1)).hasSize(1);
        queue.order(queue.machine.backlog().view().searchLimits(100, Long.MAX_VALUE));
        queue.push("0", 0, 1);
        queue.push("free", -1, 1);
        assertThat(queue.take(1)).isEmpty();

        queue.order(queue.machine.backlog().view().searchLimits(10_000, Long.MAX_VALUE));

        assertThat(queue.take(1)).extracting(PagedQueue::number).containsExactly(-1);
    }

    @Test
    void duringAMassExpiryTheQueueIsThrottledAndWakesNobody() {
        push(10_001, 1, i -> PushOptions.NONE.expiringAfter(1));
        queue.push("", -1, 1);
        queue.nowNanos += 1_000_000;

        assertThat(RejectionHints.withDetails((Outcome.Rejected) queue.ask(PagedQueue.taking(1)))
                        .detail())
                .contains(Obstacle.SEARCHING);
        assertThat(queue.woken()).isZero();
        assertThat(queue.take(1)).extracting(PagedQueue::number).containsExactly(-1);
    }

    @ParameterizedTest
    @CsvSource({"UNCOUNTED,400,DEAD", "UNCOUNTED,2000,DEAD", "RELEASE,400,READY"})
    void onlyADeliveryThatCountsEndsTheTimeToLive(GiveBack.How how, long heldMillis, ItemState after) {
        push(1, 1, i -> PushOptions.NONE.expiringAfter(1_000));
        List<LeasedItem> items = queue.take(1);
        queue.restart();
        pass(heldMillis);
        settle(items, lease -> new GiveBack(lease, how, 0, ""));
        assertThat(queue.woken()).isEqualTo(heldMillis < 1_000 ? 1 : 0);

        pass(600);

        assertThat(listed()).extracting(QueuedItem::state).containsExactly(after);
    }

    @Test
    void aClockThatWasWrongOnceMakesNoItemEarly() {
        long now = RandomCommands.FIRST_DAY_MILLIS;
        queue.machine.entryBegins(0, 1, now + HOUR_MILLIS - 1);
        queue.machine.entryBegins(0, 2, now);

        push(1, 1, i -> PushOptions.NONE.at(Instant.ofEpochMilli(now + HOUR_MILLIS / 2)));

        assertThat(queue.take(1)).isEmpty();
    }
}
