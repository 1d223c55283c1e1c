package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.DeleteItems;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.RetryItems;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.schedule.Planner;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.access.Permissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A unique key lasts exactly as long as its item waits, or until it is done. The numbers are those of bug reports for other job queues on GitHub. */
class UniqueJobsTest extends JobScenario {
    private static final PushOptions UNIQUE = NONE.uniqueBy(Label.of("k"));
    private static final PushOptions REPLACE = NONE.replacing(Label.of("k"));
    private static final PushOptions UNTIL_DONE = NONE.uniqueUntilDone(Label.of("k"));

    /** sidekiq 6890 and 5002, sidekiq-unique-jobs 546: a lock stays after its job has gone. */
    @ParameterizedTest
    @MethodSource("exits")
    void everyWayOutFreesTheKey(Exit exit, boolean onDisk) {
        ItemId id = push("a", exit.options(UNIQUE));
        if (onDisk) {
            toDisk();
        }
        assertThat(push("b", UNIQUE)).isEqualTo(id);
        leave(exit, id);
        queue.apply(Rig.create("jobs"));
        Push again = new Push(QueueRef.of(Label.of("jobs")), List.of(Item.of("c")), UNIQUE);
        assertThat(QueueReplies.decodeNumber(queue.apply(again))).isOne();
    }

    @ParameterizedTest
    @MethodSource("exits")
    void everyWayOutFreesAKeyThatLastsUntilDone(Exit exit, boolean onDisk) {
        ItemId id = push("a", exit.options(UNTIL_DONE));
        queue.apply(new QueueCommand.GiveBack(take(), QueueCommand.GiveBack.How.UNCOUNTED, 0, "", false));
        if (onDisk) {
            toDisk();
        }
        assertThat(push("b", UNTIL_DONE)).isEqualTo(id);
        leave(exit, id);
        queue.apply(Rig.create("jobs"));
        Push again = new Push(QueueRef.of(Label.of("jobs")), List.of(Item.of("c")), UNTIL_DONE);
        assertThat(QueueReplies.decodeNumber(queue.apply(again))).isOne();
    }

    @Test
    void aJobThatHasBegunSuppressesOnlyPushesUntilDone() {
        ItemId first = push("a", UNTIL_DONE);
        queue.restart();
        assertThat(push("b", UNIQUE)).isEqualTo(first);
        queue.apply(new Release(take(), HOUR_MILLIS));

        ItemId second = push("c", UNIQUE);
        queue.restart();

        assertThat(second).isNotEqualTo(first);
        assertThat(push("d", UNTIL_DONE)).isEqualTo(first);
        assertThat(push("e", REPLACE)).isEqualTo(second);
        queue.apply(new Acknowledge(take()));
        assertThat(push("f", UNTIL_DONE)).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theKeyIsFreeForThePushesOfTheAcknowledgement(boolean pushFirst) {
        ItemId first = push("a", UNTIL_DONE);
        QueueCommand done = new Acknowledge(take());
        QueueCommand next = pushing("next", UNTIL_DONE);

        queue.apply(new QueueCommand.Transaction(pushFirst ? List.of(next, done) : List.of(done, next)));

        ItemId holder = push("b", UNTIL_DONE);
        assertThat(holder).isNotEqualTo(first);
        assertThat(status(holder).body()).isEqualTo(Item.of("next"));
    }

    @Test
    void aDeadLetterThatIsRetriedHoldsNoKey() {
        ItemId dead = push("a", UNTIL_DONE);
        queue.apply(new Reject(take()));
        queue.apply(new RetryItems(JOBS, List.of(dead)));

        assertThat(push("b", UNTIL_DONE)).isNotEqualTo(dead);
    }

    @Test
    void aScheduleUntilDoneSkipsWhileItsOwnRunLasts() {
        ScheduleDefinition schedule = new ScheduleDefinition(
                        "s", new Timetable.Every(1_000), Label.of("jobs"), Item.of("x"))
                .uniqueUntilDone();
        queue.apply(new AddSchedule(schedule, false));
        assertThat(read(ScheduleOps.LIST_SCHEDULES, new QueueCommand.Query.ListSchedules(""))
                        .schedules()
                        .get(0)
                        .definition())
                .isEqualTo(schedule);
        push("of a client", schedule.options());
        take();
        push("waiting", NONE.uniqueBy(Label.of("schedule:s")).delayedBy(HOUR_MILLIS));
        queue.restart();

        runScheduleAt(1);
        Lease run = take();
        runScheduleAt(2);
        assertThat(queue.machine.storedSchedules().iterator().next().pushes()).isOne();
        queue.apply(new Acknowledge(run));
        runScheduleAt(3);

        assertThat(queue.machine.storedSchedules().iterator().next().pushes()).isEqualTo(2);
    }

    private void runScheduleAt(int second) {
        new Planner(line -> {})
                .steps(queue.machine.storedSchedules(), RandomCommands.FIRST_DAY_MILLIS + 1_000L * second)
                .forEach(step ->
                        queue.machine.applyToSchedule(Position.NONE, step.encode(), creator -> Permissions.ALL));
    }

    @Test
    void aJobThatHasExpiredInAnOutageAbsorbsNoPushWhileItWaitsForItsRemoval() {
        PushOptions shortLived = NONE.inGroup(Label.of("g")).expiringAfter(40_000);
        Label key = Label.of("outage");
        queue.set(JOBS, "fair", true);
        queue.apply(new Push(JOBS, Collections.nCopies(2_000, Item.of("earlier")), shortLived));
        ItemId expired = push("first", shortLived.uniqueBy(key));

        queue.machine.countOutage(queue.nowNanos, RandomCommands.FIRST_DAY_MILLIS);
        queue.machine.countOutage(queue.nowNanos, RandomCommands.FIRST_DAY_MILLIS + 42_000);

        assertThat(push("second", NONE.inGroup(Label.of("g")).uniqueBy(key))).isNotEqualTo(expired);
    }

    /** sidekiq-unique-jobs 756: a cleaner removes the lock of a job that still waits. */
    @Test
    void theKeyHoldsForAYearBehindABlockedGroup() {
        queue.push("g", 0, 200);
        ItemId id = push("a", UNIQUE.inGroup(Label.of("g")));
        queue.push("g", 200, 200);
        queue.apply(new Release(take(), PushOptions.MAX_MILLIS));
        queue.tidyAndSpillAll();
        after(PushOptions.MAX_MILLIS - 1);
        queue.restart();
        assertThat(push("b", REPLACE)).isEqualTo(id);
        assertThat(status(id).body()).isEqualTo(Item.of("b"));
    }

    /** bullmq 3151: a change during the run is never processed. */
    @Test
    void aPushDuringTheRunIsStoredAndKeepsItsKeyWhenThatRunEnds() {
        ItemId first = push("a", UNIQUE);
        Lease running = take();
        ItemId second = push("b", UNIQUE);
        queue.apply(new Acknowledge(running));
        assertThat(push("c", UNIQUE)).isEqualTo(second).isNotEqualTo(first);
    }

    @Test
    void aDebounceCannotBePutOff() {
        ItemId id = push("0", REPLACE.delayedBy(1_000));
        for (int i = 1; i < 10; i++) {
            toDisk();
            after(100);
            assertThat(push("" + i, REPLACE.delayedBy(1_000).withAttribute("n", "" + i)))
                    .isEqualTo(id);
        }
        after(100);
        assertThat(status(id).attributes().values()).isEqualTo(Map.of("n", "9"));
        assertThat(queue.take(2)).map(PagedQueue::number).containsExactly(9);
    }

    @Test
    void anExpiredItemThatCannotLeaveHoldsNoKey() {
        queue.apply(new SetOptions(JOBS, new QueueOptions(1, Optional.of(Label.of("jobs")))));
        ItemId stranded = push("a", UNIQUE.expiringAfter(1));
        after(1);
        ItemId next = push("b", UNIQUE);
        queue.apply(new DeleteItems(JOBS, List.of(stranded)));
        assertThat(push("c", UNIQUE)).isEqualTo(next).isNotEqualTo(stranded);
    }

    @Test
    void aBatchWaitsForTheItemThatStandsForItsMember() throws IOException {
        open();
        queue.apply(new OpenBatch(batch("other")));
        push("a", UNIQUE);
        toDisk();
        push("b", UNIQUE.inBatch(BATCH));
        push("c", UNIQUE.inBatch(BATCH));
        assertRejected(pushing("d", REPLACE.inBatch(Label.of("other"))), Reason.BATCH_CONFLICT, "another batch");
        queue.apply(new CloseBatch(BATCH));
        queue.apply(new Acknowledge(take()));
        assertThat(followUps()).containsExactly("{batch=b, done=1, failed=0}");
    }

    @Test
    void theRunsOfAUniqueScheduleDoNotPileUp() {
        PushOptions options =
                NONE.inGroup(Label.of("g")).expiringAfter(HOUR_MILLIS).withAttribute("a", "1");
        queue.apply(new AddSchedule(
                new ScheduleDefinition("s", new Timetable.Every(1_000), Label.of("jobs"), Item.of("x"), options)
                        .unique(),
                false));
        queue.restart();
        for (int second = 1; second <= 6; second++) {
            runScheduleAt(second);
            if (second == 3) {
                queue.apply(new Acknowledge(take()));
            }
        }
        assertThat(queue.machine.storedSchedules().iterator().next().pushes()).isEqualTo(2);
        assertThat(items(JOBS, ItemFilter.ALL)).singleElement().satisfies(item -> {
            assertThat(item.attributes().values()).containsKeys("a", "schedule", "scheduled_for");
            assertThat(item.group()).isPresent();
            assertThat(item.expiresAt()).isPresent();
        });
    }

    @Test
    @Tag("hunt")
    void oneKeyTooManyIsRejected() throws IOException {
        ItemId first = push("a", UNIQUE);
        for (int i = 1; i < QueueCommand.MAX_PUSH_KEYS; i++) {
            queue.ask(pushing("", NONE.uniqueBy(Label.of(i))));
        }
        assertRejected(
                pushing("", NONE.uniqueBy(Label.of(0))), Reason.LIMIT_EXCEEDED, "1000000 items with unique keys");
        assertThat(push("b", REPLACE)).isEqualTo(first);
    }
}
