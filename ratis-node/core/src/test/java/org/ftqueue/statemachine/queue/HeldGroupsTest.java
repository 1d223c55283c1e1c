package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.ftqueue.Tier;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.state.Departure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A dead letter holds its ordered group until it has left the dead-letter queue, in whichever way and form. */
class HeldGroupsTest {
    private static final QueueRef DEAD = QueueRef.of(Label.of("jobs.dead"));
    private static final QueueRef OTHER = QueueRef.of(Label.of("other"));
    private static final Label GROUP = Label.of("account");
    private static final List<ItemId> FAILED = List.of(new ItemId(1, 0, 0));

    private PagedQueue queue = new PagedQueue();

    /** A way out of the dead-letter queue, and the items that the group then delivers. */
    enum Way {
        RETRY(Departure.RETRIED, true, queue -> queue.apply(new QueueCommand.RetryItems(JOBS, FAILED))),
        RETRY_THERE(Departure.RETRIED, true, queue -> queue.apply(new QueueCommand.RetryItems(DEAD, FAILED))),
        MOVE_BACK(Departure.MOVED, true, queue -> queue.apply(new QueueCommand.Move(DEAD, JOBS, 10))),
        MOVE_GROUP_BACK(Departure.MOVED, true, queue -> {
            makeFair(queue);
            queue.apply(new GroupCommand.MoveGroup(DEAD, GROUP, JOBS, 10, GroupStep.FIRST));
        }),
        SQS_REDRIVE(Departure.MOVED, true, queue -> {
            queue.apply(new SqsCommands.SqsStartMove(Label.of("jobs.dead"), "", Optional.empty(), 0));
            pass(queue, 1);
        }),
        MOVE_ELSEWHERE(Departure.MOVED, false, queue -> {
            queue.apply(Rig.create("other"));
            queue.apply(new QueueCommand.Move(DEAD, OTHER, 10));
        }),
        ACKNOWLEDGE(Departure.ACKNOWLEDGED, false, queue -> queue.apply(new QueueCommand.Acknowledge(takeDead(queue)))),
        POP(Departure.POPPED, false, queue -> queue.apply(new QueueCommand.Pop(DEAD, 1, false))),
        DIE_AGAIN(Departure.DEAD_LETTERED, false, queue -> {
            queue.apply(new QueueCommand.SetOptions(DEAD, new QueueOptions(1, Optional.of(Label.of("other")))));
            takeDead(queue);
            pass(queue, 61);
        }),
        DELETE(Departure.DELETED, false, queue -> queue.apply(new QueueCommand.DeleteItems(JOBS, FAILED))),
        CANCEL(Departure.CANCELLED, false, queue -> queue.apply(new Cancel(DEAD, FAILED))),
        RETENTION(Departure.EXPIRED, false, queue -> {
            retainForAMinute(queue, "jobs.dead");
            pass(queue, 2);
        }),
        LOSE(Departure.LOST, false, queue -> {
            queue.machine.freeze().chunks().names().stream()
                    .filter(chunk -> queue.machine
                            .freeze()
                            .queueWith(chunk)
                            .orElseThrow()
                            .queue()
                            .equals(Label.of("jobs.dead")))
                    .forEach(queue.chunks.damaged::add);
            assertThat(queue.ask(new QueueCommand.Pop(DEAD, 1, false))).isInstanceOf(Outcome.Rejected.class);
            queue.apply(new QueueCommand.SkipLost(DEAD));
        }),
        PURGE(Departure.PURGED, false, queue -> queue.apply(new QueueCommand.Purge(DEAD))),
        PURGE_GROUP(Departure.PURGED, false, queue -> {
            makeFair(queue);
            queue.apply(new GroupCommand.PurgeGroup(DEAD, GROUP, GroupStep.FIRST));
        }),
        DESTROY(Departure.DESTROYED, false, queue -> queue.apply(new QueueCommand.Destroy(DEAD, false)));

        final Departure cause;
        final boolean returns;

        @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
        final Consumer<PagedQueue> action;

        Way(Departure cause, boolean returns, Consumer<PagedQueue> action) {
            this.cause = cause;
            this.returns = returns;
            this.action = action;
        }
    }

    @Test
    void theTableHasEveryDeparture() {
        assertThat(Way.values()).extracting(way -> way.cause).contains(Departure.values());
    }

    @ParameterizedTest
    @EnumSource
    void everyWayOutFreesTheGroup(Way way) {
        for (boolean onDisk : way == Way.LOSE ? List.of(true) : List.of(false, true)) {
            for (boolean restarts : List.of(false, true)) {
                queue = new PagedQueue();
                failFirstOfThree();
                if (onDisk) {
                    queue.spill(Long.MAX_VALUE, 0);
                    assertThat(queue.chunks.stored).isNotEmpty();
                }
                if (restarts) {
                    queue.restart();
                }
                assertThat(queue.take(10)).isEmpty();
                queue.machine.countAnew();
                int wakeUps = queue.wakeUps;

                way.action.accept(queue);

                assertThat(queue.machine.departed(way.cause)).isOne();
                assertThat(queue.wakeUps).isGreaterThan(wakeUps);
                if (restarts) {
                    queue.restart();
                }
                assertThat(drain())
                        .as("on disk: %s, restarts: %s", onDisk, restarts)
                        .isEqualTo(way.returns ? List.of(0, 1, 2) : List.of(1, 2));
            }
        }
    }

    @Test
    void otherGroupsGoOnAndLaterPushesWait() {
        queue.push("account", 0, 1);
        reject();
        queue.push("account", 1, 1);
        queue.push("another", 2, 1);
        queue.push("", 3, 1);

        assertThat(drain()).containsExactly(2, 3);
        assertThat(queue.hint()).contains("or a dead letter");
        assertThat(queue.woken()).isZero();
    }

    @Test
    void theLastLeaseThatExpiresHoldsTheGroupAndAddsNoHeap() {
        queue.apply(new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
        queue.apply(Rig.create("jobs.dead"));
        IntStream.range(0, 500).forEach(each -> queue.push("g" + each, each, 1));
        assertThat(queue.take(500)).hasSize(500);
        long reserved = queue.machine.heldBytes();

        pass(queue, 61);

        assertThat(queue.machine.heldBytes()).isLessThanOrEqualTo(reserved);
        queue.push("g7", 500, 1);
        assertThat(queue.take(1)).isEmpty();
    }

    @Test
    void itemsThatWaitForSpaceAmongTheDeadLettersKeepTheHeapOfTheirHolds() {
        queue.apply(new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
        queue.apply(Rig.create("jobs.dead"));
        queue.apply(new QueueCommand.Push(DEAD, List.of(Item.of("old"))));
        queue.set(DEAD, "maxItems", 1L);
        IntStream.range(0, 500).forEach(each -> queue.push("g" + each, each, 1));
        queue.take(500).forEach(item -> queue.apply(new QueueCommand.Reject(item.lease())));
        queue.set(DEAD, "maxItems", 0L);
        long reserved = queue.machine.heldBytes();

        pass(queue, 2);

        assertThat(queue.machine.departed(Departure.DEAD_LETTERED)).isEqualTo(500);
        assertThat(queue.machine.heldBytes()).isLessThanOrEqualTo(reserved);
    }

    @Test
    void aReturnedItemStartsWithItsFirstDeliveryAndNoEarlierLeaseSettlesIt() {
        List<Lease> earlier = new ArrayList<>(List.of(failFirstOfThree()));
        for (int round = 0; round < 3; round++) {
            Way.RETRY.action.accept(queue);
            LeasedItem again = queue.take(10).get(0);
            queue.restart();

            assertThat(PagedQueue.number(again)).isZero();
            assertThat(again.lease().delivery()).isOne();
            for (Lease lease : earlier) {
                assertThat(((Outcome.Rejected) queue.ask(new QueueCommand.Acknowledge(lease))).reason())
                        .isEqualTo(Reason.LEASE_LOST);
            }
            queue.apply(new QueueCommand.Reject(again.lease()));
            earlier.add(again.lease());
            assertThat(queue.take(10)).isEmpty();
        }
    }

    @Test
    void aDeadLetterReturnsToAQueueThatItsGroupHasFilled() {
        failFirstOfThree();
        queue.set(JOBS, "maxItems", 2L);

        Way.RETRY.action.accept(queue);

        assertThat(drain()).containsExactly(0, 1, 2);
    }

    @Test
    void aTransactionThatIsUndoneFreesNothing() {
        failFirstOfThree();
        QueueCommand pop = new QueueCommand.Pop(DEAD, 1, false);

        assertThat(queue.ask(new QueueCommand.Transaction(List.of(pop, pop)))).isInstanceOf(Outcome.Rejected.class);

        assertThat(queue.take(10)).isEmpty();
        queue.apply(pop);
        assertThat(drain()).containsExactly(1, 2);
    }

    @Test
    void skipDeadAndFairnessFreeTheGroupAndHoldNoOther() {
        for (String setting : List.of("skipDead", "fair")) {
            queue = new PagedQueue();
            failFirstOfThree();

            queue.set(JOBS, setting, true);

            queue.runUntilQuiet();
            reject();
            Way.RETRY.action.accept(queue);
            assertThat(drain()).as(setting).containsExactly(2, 0);
        }
    }

    @Test
    void aPurgeOfTheQueueForgetsItsHolds() {
        failFirstOfThree();

        queue.apply(new QueueCommand.Purge(JOBS));

        queue.push("account", 3, 1);
        Way.RETRY.action.accept(queue);
        assertThat(drain()).containsExactly(3, 0);
    }

    @Test
    void anExpiredItemHoldsNothing() {
        queue.apply(new QueueCommand.Push(
                JOBS, List.of(Item.of(0)), PushOptions.NONE.inGroup(GROUP).expiringAfter(1_000)));
        queue.push("account", 1, 1);

        pass(queue, 1);

        assertThat(drain()).containsExactly(1);
    }

    @Test
    void theRunOfAScheduleHoldsNothingButAnotherItemOfItsGroupDoes() {
        queue.machine.entryBegins(0, 0, 1_800_000_000_000L);
        ScheduleDefinition interest = new ScheduleDefinition(
                "interest", new Timetable.Every(60_000), Label.of("jobs"), Item.of(0), PushOptions.NONE.inGroup(GROUP));
        queue.apply(new QueueCommand.AddSchedule(interest, false));
        queue.apply(interest.pushFor(Instant.EPOCH));
        reject();
        Way.RETRY.action.accept(queue);
        queue.push("account", 1, 2);

        assertThat(List.of(reject(), reject())).extracting(PagedQueue::number).containsExactly(0, 1);
        assertThat(queue.take(10)).isEmpty();
    }

    @Test
    void aDeadLetterFromLevelEightHoldsNothing() {
        queue = new PagedQueue(Level.EIGHTH);
        failFirstOfThree();

        queue.raiseLevel();

        assertThat(PagedQueue.number(reject())).isOne();
        Way.RETRY.action.accept(queue);
        assertThat(queue.take(10)).isEmpty();
        queue.apply(new QueueCommand.RetryItems(JOBS, List.of(new ItemId(1, 1, 0))));
        assertThat(drain()).containsExactly(1, 2, 0);
    }

    @Test
    void theRetentionOfAReturnedItemBeginsAgain() {
        retainForAMinute(queue, "jobs");
        failFirstOfThree();
        pass(queue, 2);

        Way.RETRY.action.accept(queue);

        queue.nowNanos += TimeUnit.SECONDS.toNanos(30);
        queue.runUntilQuiet();
        assertThat(queue.list(Optional.empty(), 10).items()).hasSize(1);
        pass(queue, 2);
        assertThat(queue.list(Optional.empty(), 10).items()).isEmpty();
    }

    @Test
    void manyHeldGroupsTakeLittleHeapLetOthersPassAndEndWithAPurge() {
        int groups = Tier.sized(20_000, 100_000);
        long before = queue.machine.heldBytes();
        for (int first = 0; first < groups; first += 1_000) {
            List<QueueCommand> pushes = IntStream.range(first, first + 1_000)
                    .<QueueCommand>mapToObj(each -> new QueueCommand.Push(
                            JOBS, List.of(Item.of(each)), PushOptions.NONE.inGroup(Label.of("account-" + each))))
                    .toList();
            queue.apply(new QueueCommand.Transaction(pushes));
            queue.apply(new QueueCommand.Transaction(queue.take(1_000).stream()
                    .<QueueCommand>map(item -> new QueueCommand.Reject(item.lease()))
                    .toList()));
        }
        queue.tidyAndSpillAll();
        assertThat((queue.machine.heldBytes() - before) / groups).isBetween(200L, 400L);

        IntStream.range(0, groups).forEach(each -> queue.push("account-" + each, groups + each, 1));
        queue.push("healthy", -1, 1);
        queue.runUntilQuiet();
        queue.restart();
        assertThat(drain()).containsExactly(-1);

        queue.apply(new QueueCommand.Purge(DEAD));
        assertThat(drain())
                .isEqualTo(IntStream.range(groups, 2 * groups).boxed().toList());
    }

    /** Returns the lease with which it failed. */
    private Lease failFirstOfThree() {
        queue.push("account", 0, 3);
        return reject().lease();
    }

    private LeasedItem reject() {
        LeasedItem item = queue.take(1).get(0);
        queue.apply(new QueueCommand.Reject(item.lease()));
        return item;
    }

    private List<Integer> drain() {
        List<Integer> numbers = new ArrayList<>();
        for (List<LeasedItem> items = queue.take(1_000); !items.isEmpty(); items = queue.take(1_000)) {
            for (LeasedItem item : items) {
                numbers.add(PagedQueue.number(item));
                queue.apply(new QueueCommand.Acknowledge(item.lease()));
            }
        }
        return numbers;
    }

    private static Lease takeDead(PagedQueue queue) {
        return QueueReplies.decodeLeasedItems(
                        queue.apply(new QueueCommand.Take(List.of(DEAD), 1, PagedQueue.HOUR_MILLIS)))
                .get(0)
                .lease();
    }

    private static void makeFair(PagedQueue queue) {
        queue.set(DEAD, "fair", true);
        queue.runUntilQuiet();
    }

    private static void retainForAMinute(PagedQueue queue, String label) {
        queue.apply(new SqsCommands.SqsSetQueue(
                Label.of(label),
                "",
                false,
                Map.of("MessageRetentionPeriod", "60"),
                Optional.empty(),
                Map.of(),
                List.of()));
        queue.runUntilQuiet();
    }

    private static void pass(PagedQueue queue, int minutes) {
        for (int second = 0; second < 60 * minutes; second += 2) {
            queue.nowNanos += TimeUnit.SECONDS.toNanos(2);
            queue.runUntilQuiet();
        }
    }
}
