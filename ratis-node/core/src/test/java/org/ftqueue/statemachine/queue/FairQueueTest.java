package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.GroupFull;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules of a fair queue. Several cases are reported failures of other job systems. */
class FairQueueTest extends FairScenario {
    private static final GroupOverrides NO_OVERRIDES = GroupOverrides.NONE;

    @BeforeEach
    void makeFair() {
        configure(FAIR);
    }

    // ---- turns

    @Test
    void groupsTakeTurnsEvenWithOneWorkerAndKeepTheOrderOfTheirPushes() {
        queue.push("a", 0, 4);
        queue.push("b", 10, 2);
        queue.push("c", 20, 1);
        assertThat(queue.take(9)).extracting(PagedQueue::number).containsExactly(0, 10, 20, 1, 11, 2, 3);
    }

    @Test
    void itemsWithoutAGroupAreOneTenantAndDoNotGoFirst() {
        push("", 100);
        push("a", 2);
        assertThat(work(5)).containsExactly("", "a", "", "a", "");
    }

    @Test
    void slowJobsDoNotOccupyAllWorkersAndALoneTenantGetsThemAll() {
        push("slow", 100);
        push("fast", 40);
        List<LeasedItem> running = new ArrayList<>(queue.take(8));
        for (int round = 0; round < 9; round++) {
            List<LeasedItem> finished = running.stream()
                    .filter(item -> groupOf(item.item()).equals("fast"))
                    .toList();
            assertThat(finished).hasSize(4);
            acknowledge(finished);
            running.removeAll(finished);
            running.addAll(queue.take(4));
        }
        acknowledge(running);
        assertThat(groupsOf(queue.take(8))).hasSize(8).containsOnly("slow");
    }

    @Test
    void aNewPriorityCountsForTheBacklogAndWithinOneBatch() {
        push("a", 3);
        push("b", 3);
        push("c", 3);
        override("c", NO_OVERRIDES.withPriority(1));
        override("a", NO_OVERRIDES.withPriority(5));
        assertThat(groupsOf(queue.take(7))).containsExactly("c", "c", "c", "b", "b", "b", "a");
    }

    @Test
    void aRetryHoldsNothingBackAndReturnsToItsPlace() {
        configure(FAIR.withGroupMaxLeased(1));
        queue.push("a", 0, 3);
        queue.apply(new QueueCommand.Release(take(), 1_000));
        List<LeasedItem> second = queue.take(3);
        assertThat(second).extracting(PagedQueue::number).containsExactly(1);
        acknowledge(second);
        after(1_000);
        assertThat(queue.take(3)).extracting(PagedQueue::number).containsExactly(0);
    }

    @Test
    void aMoveKeepsTheOrderOfAllPushesAndIgnoresTheLimits() {
        configure(FAIR.withGroupRate(new Rate(1, HOUR_MILLIS)));
        push("a", 3);
        push("b", 2);
        assertThat(work(9)).containsExactly("a", "b");
        toDisk();
        while (QueueReplies.decodeNumber(queue.apply(new QueueCommand.Move(JOBS, QueueRef.of(THEN), 9))) > 0) {
            queue.restart();
        }
        assertThat(items(QueueRef.of(THEN), ItemFilter.ALL))
                .extracting(item -> item.group().orElseThrow().toString())
                .containsExactly("a", "a", "b");
    }

    // ---- limits

    @Test
    void aDeadWorkerLeaksNoPlace() {
        configure(FAIR.withGroupMaxLeased(2));
        push("a", 10);
        for (int death = 0; death < 5; death++) {
            assertThat(queue.take(9)).hasSize(2);
            queue.restart();
            assertThat(queue.take(9)).isEmpty();
            after(HOUR_MILLIS);
        }
    }

    @ParameterizedTest
    @MethodSource("exits")
    void noWayOutLeavesAnythingOfTheGroup(Exit exit, boolean onDisk) {
        configure(FAIR.withGroupMaxLeased(1).withGroupMaxItems(1));
        ItemId id = push("x", exit.options(in("a")));
        if (onDisk) {
            toDisk();
        }
        leave(exit, id);
        if (exit != Exit.DESTROY) {
            assertThat(groups()).isEmpty();
            push("a", 1);
            assertThat(queue.take(1)).hasSize(1);
        }
    }

    @Test
    void aLateExtensionDoesNotExceedTheLimit() throws IOException {
        configure(FAIR.withGroupMaxLeased(2));
        push("a", 4);
        List<LeasedItem> late = queue.take(2);
        override("a", NO_OVERRIDES.withMaxLeased(1));
        after(HOUR_MILLIS);
        take();
        assertRejected(
                new QueueCommand.Extend(late.get(1).lease(), 1_000), Reason.LEASE_LOST, "its group has since reached");
        assertThat(groups()).extracting(GroupInfo::leased).containsExactly(1L);
    }

    @Test
    void aGroupAtALimitHidesNoOtherAndLeavesNoWorkerIdle() {
        override("full", NO_OVERRIDES.withMaxLeased(1).withPriority(1));
        override("paced", NO_OVERRIDES.withRate(new Rate(1, HOUR_MILLIS)).withPriority(1));
        push("full", 1_000);
        push("paced", 1_000);
        push("free", 8);
        assertThat(queue.woken()).isEqualTo(10);
        assertThat(groupsOf(queue.take(20))).hasSize(10).containsOnlyOnce("full", "paced");
    }

    @Test
    void anOverrideCanLiftTheLimitOfTheQueueUntilItIsRemoved() {
        configure(FAIR.withGroupMaxLeased(1));
        push("a", 9);
        override("a", NO_OVERRIDES.withMaxLeased(0));
        assertThat(queue.take(5)).hasSize(5);
        queue.apply(new QueueCommand.UnsetGroup(JOBS, Label.of("a")));
        assertThat(queue.take(5)).isEmpty();
    }

    @Test
    void aRateAndALimitOnLeasesDoNotDeadlockWhicheverEndsFirst() {
        configure(FAIR.withGroupMaxLeased(1).withGroupRate(Rate.perSecond(1)));
        push("a", 3);
        List<LeasedItem> first = queue.take(1);
        after(1_000);
        assertThat(queue.woken()).isZero();
        acknowledge(first);
        assertThat(work(3)).hasSize(1);
        after(1_000);
        assertThat(work(3)).hasSize(1);
    }

    @Test
    void aRateCountsRedeliveriesHasItsBurstAndOutlastsAnEmptyGroup() {
        Rate rate = Rate.perSecond(20);
        configure(FAIR.withGroupRate(rate));
        int deliveries = 0;
        for (int millis = 0; millis <= 5_000; millis += 10) {
            if (queue.machine.itemCount() == 0) {
                push("a", 1);
            }
            for (LeasedItem item : queue.take(1)) {
                Lease lease = item.lease();
                queue.apply(
                        ++deliveries % 3 == 0
                                ? new QueueCommand.Release(lease, 0)
                                : new QueueCommand.Acknowledge(lease));
            }
            queue.restart();
            after(10);
        }
        assertThat(deliveries).isEqualTo(5 * rate.count() + rate.burst());
    }

    @Test
    void waitingWorkersSleepUntilTheRateAllowsADeliveryAndAnIdleGroupIsForgotten() {
        configure(FAIR.withGroupRate(Rate.perSecond(1)));
        long emptyBytes = queue.machine.heldBytes();
        push("a", 2);
        assertThat(work(2)).hasSize(1);
        assertThat(queue.woken()).isZero();
        assertThat(queue.machine.isThrottled(1)).isTrue();
        assertThat(queue.machine.nextDueNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(1_000 - Rate.BURST_MILLIS));

        queue.wakeUps = 0;
        after(1_000 - Rate.BURST_MILLIS);
        assertThat(queue.wakeUps).isPositive();
        assertThat(work(2)).hasSize(1);
        long restingBytes = queue.machine.heldBytes();
        after(HOUR_MILLIS);
        assertThat(queue.machine.needsTime()).isFalse();
        assertThat(queue.machine.heldBytes()).isLessThan(restingBytes).isLessThan(emptyBytes + 100);
    }

    @Test
    void clientsOfEveryVersionHearThatALimitThrottlesThem() {
        configure(FAIR.withGroupMaxLeased(1).withGroupRate(Rate.perSecond(1)));
        push("a", 2);
        take();
        assertThat(RejectionHints.withDetails((Outcome.Rejected) queue.ask(PagedQueue.taking(1)))
                        .detail())
                .contains(Obstacle.RATE);
        after(1_000);
        assertThat(RejectionHints.withDetails((Outcome.Rejected) queue.ask(PagedQueue.taking(1)))
                        .detail())
                .contains(Obstacle.MAX_LEASED);
    }

    @Test
    void aGroupAtItsLimitOfItemsIsRejectedAloneAndItsDeadLettersStillReturn() throws IOException {
        configure(FAIR.withGroupMaxItems(2));
        ItemId dead = push("x", in("a"));
        queue.apply(new QueueCommand.Reject(take()));
        push("a", 2);
        assertRejected(pushing("a", 1, 8), Reason.LIMIT_EXCEEDED, "group 'a' of queue 'jobs' has 2 items");
        assertThat(RejectionHints.withDetails((Outcome.Rejected) queue.ask(pushing("a", 1, 8)))
                        .detail())
                .contains(new GroupFull("jobs", "a", 2, 2, 1));
        push("b", 2);
        queue.apply(new QueueCommand.RetryItems(JOBS, List.of(dead)));
        assertThat(groups()).extracting(GroupInfo::ready).containsExactly(3L, 2L);
    }

    @Test
    void aMoveObeysTheLimitOfEachGroupUnlessItReturnsDeadLetters() throws IOException {
        configure(FAIR.withGroupMaxItems(2));
        push("a", 1);
        queue.apply(new QueueCommand.Reject(take()));
        QueueRef other = QueueRef.of(THEN);
        Stream.of("b", "a", "a", "a")
                .forEach(group -> queue.apply(new QueueCommand.Push(other, List.of(new byte[1]), in(group))));

        assertRejected(new QueueCommand.Move(other, JOBS, 4), Reason.LIMIT_EXCEEDED, "group 'a' of queue 'jobs'");
        queue.apply(new QueueCommand.Move(other, JOBS, 3));
        queue.apply(new QueueCommand.Move(QueueRef.of(Label.of("jobs.dead")), JOBS, 1));
        assertThat(groups()).extracting(GroupInfo::ready).containsExactly(3L, 1L);
    }

    // ---- listings and rejections

    @Test
    void listingsHaveAllItemsAndSayWhatHoldsEachGroupBack() {
        override("paced", NO_OVERRIDES.withRate(new Rate(1, HOUR_MILLIS)));
        override("full", NO_OVERRIDES.withMaxLeased(1));
        override("idle", NO_OVERRIDES.withPriority(2));
        push("paced", 100);
        push("full", 5);
        push("", 3);
        queue.take(3);
        toDisk();
        assertThat(items(JOBS, ItemFilter.ALL)).hasSize(108);
        assertThat(details(JOBS).groups()).isEqualTo(3);
        assertThat(groups())
                .extracting(
                        group -> group.group().map(Label::toString).orElse(null),
                        GroupInfo::ready,
                        GroupInfo::leased,
                        GroupInfo::priority,
                        group -> group.heldBy().map(GroupInfo.Limit::word).orElse(null))
                .containsExactly(
                        tuple("paced", 99L, 1L, 3, "rate"),
                        tuple("full", 4L, 1L, 3, "maxLeased"),
                        tuple(null, 2L, 1L, 3, null),
                        tuple("idle", 0L, 0L, 2, null));
    }

    @Test
    void fairnessEndsOnlyInAnEmptyQueueAndTakesItsLimitsAlong() throws IOException {
        configure(FAIR.withGroupMaxLeased(1));
        override("a", NO_OVERRIDES.withPriority(1));
        push("a", 1);
        assertRejected(configuring(FAIR.withFair(false)), Reason.QUEUE_NOT_EMPTY, "only while it is empty");
        queue.apply(new QueueCommand.Purge(JOBS));
        assertThat(groups())
                .extracting(GroupInfo::maxLeased, GroupInfo::priority)
                .containsExactly(tuple(1, 1));

        configure(FAIR.withFair(false));
        assertThat(details(JOBS).settings().fairness()).isEqualTo(Fairness.NONE);
        assertRejected(configuring(Fairness.Change.NONE.withGroupMaxLeased(1)), Reason.MALFORMED, "--fair on");
        assertRejected(
                new QueueCommand.SetGroup(JOBS, Label.of("a"), NO_OVERRIDES.withPriority(1)),
                Reason.MALFORMED,
                "--fair on");
    }

    @Test
    void aFifoQueueOfSqsCannotBeFair() throws IOException {
        queue.apply(Rig.create("q.fifo"));
        assertRejected(
                QueueCommand.Configure.fairness(QueueRef.of(Label.of("q.fifo")), FAIR), Reason.MALFORMED, "FIFO");
    }

    @Test
    void theNumberOfOverridesIsLimited() throws IOException {
        GroupOverrides first = NO_OVERRIDES.withPriority(1);
        IntStream.range(0, GroupOverrides.MAX_OVERRIDDEN).forEach(group -> override("g" + group, first));
        assertRejected(new QueueCommand.SetGroup(JOBS, Label.of("more"), first), Reason.LIMIT_EXCEEDED, "group unset");
        override("g0", NO_OVERRIDES.withMaxLeased(1));
        queue.restart();
        assertThat(groups().get(0).overrides()).isEqualTo(first.withMaxLeased(1));
    }
}
