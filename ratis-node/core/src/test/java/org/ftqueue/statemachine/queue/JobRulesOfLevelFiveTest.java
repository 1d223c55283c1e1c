package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SqsReplies;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.schedule.Planner;
import org.ftqueue.statemachine.access.AccessStateMachine;
import org.ftqueue.statemachine.access.Permissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each rule holds from level 5 on, and a cluster at level 4 behaves as before. */
class JobRulesOfLevelFiveTest extends JobScenario {
    private static final Label KEY = Label.of("schedule:nightly");
    private static final Label LABEL = Label.of("jobs");
    private static final QueueRef DEAD = QueueRef.of(Label.of("jobs.dead"));
    private static final long DAY_MILLIS = 86_400_000;

    private long dayMillis = RandomCommands.FIRST_DAY_MILLIS;

    JobRulesOfLevelFiveTest() {
        super(Level.FOURTH);
    }

    private void raiseIf(boolean fifth) {
        queue.setLevel(fifth ? Level.FIFTH : Level.FOURTH);
    }

    private static Permissions client(String name, Right... rights) {
        AccessStateMachine access = new AccessStateMachine();
        List<AccessCommand> commands = new ArrayList<>(List.of(
                new AccessCommand.Grant(new AccessGrant("root", Rights.of(Right.ADMIN), "*")),
                new AccessCommand.Enable()));
        for (Right right : rights) {
            commands.add(new AccessCommand.Grant(new AccessGrant(name, Rights.of(right), "*")));
        }
        commands.forEach(command ->
                access.apply(new Position(1, 0), 0, Optional.of(Identity.client("root")), AccessCodec.encode(command)));
        return access.permissions(Optional.of(Identity.client(name)));
    }

    private Outcome as(Permissions caller, QueueCommand command) {
        return queue.machine.apply(Position.NONE, queue.nowNanos, QueueOps.encode(command), caller);
    }

    private void addSchedule() {
        queue.apply(new QueueCommand.AddSchedule(
                new ScheduleDefinition("nightly", new Timetable.Every(DAY_MILLIS), LABEL, Item.of("run")).unique(),
                false));
    }

    private void passDay() {
        dayMillis += DAY_MILLIS;
        queue.nowNanos += TimeUnit.DAYS.toNanos(1);
        queue.machine.entryBegins(0, 1, dayMillis);
        queue.machine.timePasses(queue.nowNanos);
        new Planner(warning -> {})
                .steps(queue.machine.storedSchedules(), dayMillis)
                .forEach(step -> queue.machine.applyToSchedule(Position.NONE, step.encode(), who -> Permissions.ALL));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPushWithTheKeyOfAScheduleDoesNotStopIt(boolean fifth) {
        push("x", NONE.uniqueBy(KEY).delayedBy(366 * DAY_MILLIS));
        addSchedule();
        raiseIf(fifth);

        passDay();
        toDisk();
        passDay();

        assertThat(queue.take(9)).as("runs, which still do not pile up").hasSize(fifth ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacingTheRunOfAScheduleNeedsManage(boolean fifth) {
        raiseIf(fifth);
        addSchedule();
        passDay();
        Permissions pusher = client("ann", Right.PUSH);

        assertThat(as(pusher, pushing("x", NONE.uniqueBy(KEY)))).isInstanceOf(Outcome.Applied.class);
        Outcome replaced = as(pusher, pushing("x", NONE.replacing(KEY)));

        if (fifth) {
            assertRejected(replaced, Reason.ACCESS_DENIED, "manage");
        }
        assertThat(queue.take(9)).map(item -> Item.text(item.item())).containsExactly(fifth ? "run" : "x");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacementAddsNoItem(boolean fifth) {
        raiseIf(fifth);
        push("a", NONE.uniqueBy(KEY));
        push("b", NONE);
        queue.apply(new Configure(JOBS, Optional.empty(), Optional.empty(), OptionalLong.of(1), OptionalLong.of(9)));

        assertThat(queue.ask(pushing("longer", NONE.replacing(KEY))) instanceof Outcome.Applied)
                .isEqualTo(fifth);
        assertThat(queue.ask(pushing("beyond the bytes", NONE.replacing(KEY)))).isInstanceOf(Outcome.Rejected.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCloseHandsOverABatchWhoseCreatorHasLostItsRights(boolean fifth) {
        raiseIf(fifth);
        Permissions bob = client("bob", Right.MANAGE, Right.PUSH);
        as(client("ann", Right.MANAGE, Right.PUSH), new QueueCommand.OpenBatch(batch("b")));
        queue.machine.runTasks(creator -> creator.name().equals("bob") ? bob : client("ann"));

        as(bob, new QueueCommand.CloseBatch(BATCH));

        assertThat(show().state()).isEqualTo(fifth ? BatchInfo.State.FINISHED : BatchInfo.State.BLOCKED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobWhoseResultHasNoSpaceIsStillDone(boolean fifth) {
        raiseIf(fifth);
        queue.apply(Configure.keepDone(JOBS, DAY_MILLIS));
        ItemId id = push("a", NONE);

        queue.apply(new QueueCommand.AcknowledgeUnkept(take()));

        if (fifth) {
            assertThat(status(id).state()).isEqualTo(ItemState.DONE);
            assertThat(status(id).result()).isEmpty();
        } else {
            assertRejected(read(new Query.Status(JOBS, id)), Reason.ITEM_GONE, "");
        }
        assertThat(details(JOBS).outcomes().doneEvicted()).isEqualTo(fifth ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateDeleteOfADeadLetterFinishesItsJob(boolean fifth) {
        raiseIf(fifth);
        queue.apply(new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
        queue.apply(Configure.keepDone(JOBS, DAY_MILLIS));
        open();
        ItemId id = push("a", MEMBER);
        SqsReplies.Received received =
                SqsOps.RECEIVE.decodeReply(queue.apply(new SqsCommands.SqsReceive(LABEL, "", 1, 30, "w")));
        after(60_000);
        toDisk();
        assertThat(show().failed()).isOne();

        queue.apply(new SqsCommands.SqsDelete(
                LABEL,
                List.of(new SqsCommands.Handle(
                        received.epoch(), received.deliveries().get(0).lease(), Optional.empty()))));

        long atSource = fifth ? 1 : 0;
        assertThat(List.of(show().done(), details(JOBS).outcomes().acknowledged()))
                .containsOnly(atSource);
        assertThat(List.of(show().failed(), details(DEAD).outcomes().acknowledged()))
                .containsOnly(1 - atSource);
        if (fifth) {
            assertThat(status(id).state()).isEqualTo(ItemState.DONE);
            assertThat(status(id).deliveries()).isOne();
        }
    }

    /** Returns by how much the dead-letter queue grows with each order that has a batch of its own and fails. */
    private long heapOfAFailedOrder(int first, boolean removed) {
        int orders = 500;
        long before = first == 0 ? 0 : heapOfDeadLetters();
        for (int order = first; order < first + orders; order++) {
            Label name = Label.of("order-" + order);
            queue.apply(new QueueCommand.OpenBatch(batch(name.toString())));
            push("a", NONE.inBatch(name));
            queue.apply(new QueueCommand.Reject(take()));
            queue.apply(removed ? new QueueCommand.RemoveBatch(name) : new QueueCommand.CloseBatch(name));
        }
        queue.spill(Long.MAX_VALUE, 0);
        return (heapOfDeadLetters() - before) / orders;
    }

    private long heapOfDeadLetters() {
        return queue.machine
                .owners()
                .get()
                .filter(owner -> owner.queue().map(QueueRef::of).equals(Optional.of(DEAD)))
                .mapToLong(owner -> owner.bytes(true))
                .sum();
    }

    @Test
    void deadLettersOfEndedBatchesTakeNoHeap() {
        assertThat(heapOfAFailedOrder(0, false)).isGreaterThan(90);
        long atLevelFour = heapOfDeadLetters();

        raiseIf(true);

        assertThat(heapOfDeadLetters()).isLessThan(atLevelFour / 4);
        assertThat(heapOfAFailedOrder(1_000, false)).isLessThan(4);
        assertThat(heapOfAFailedOrder(2_000, true)).isLessThan(4);

        queue.restart();
        queue.apply(new QueueCommand.Pop(DEAD, 700, false));
        assertThat(details(JOBS).dead()).isEqualTo(800);
        queue.apply(new QueueCommand.Pop(DEAD, 800, false));
        assertThat(items(DEAD, ItemFilter.ALL)).isEmpty();
        assertThat(heapOfDeadLetters()).isLessThan(2_000);
    }
}
