package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Seen;
import org.ftqueue.api.SeenJob;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A command on what was seen leaves alone what has changed since. */
class SeenChangesTest extends LongJobScenario {
    private static final Label ACME = Label.of("acme");

    SeenChangesTest() {
        super(Level.NEWEST);
    }

    static Stream<QueueCommand.OnIds> onJobs() {
        List<ItemId> any = List.of(new ItemId(1, 0, 0));
        return Stream.of(
                new QueueCommand.DeleteItems(JOBS, any),
                new QueueCommand.RetryItems(JOBS, any),
                new JobCommand.RetryFromStart(JOBS, any),
                new JobCommand.Cancel(JOBS, any));
    }

    private QueuedItem dead() {
        ItemId id = push("job", PushOptions.NONE);
        queue.apply(new QueueCommand.Reject(take()));
        return status(id);
    }

    @ParameterizedTest
    @MethodSource("onJobs")
    void onlyAJobWithTheSameStateAndFailureIsReached(QueueCommand.OnIds command) {
        List<QueuedItem> jobs = List.of(dead(), dead(), dead(), dead());
        Seen.Jobs seen = new Seen.Jobs(jobs.stream().map(Seen.Job::of).toList());
        queue.apply(new QueueCommand.RetryItems(JOBS, seen.ids().subList(0, 3)));
        queue.machine.entryBegins(0, 0, SeenJob.of(jobs.get(3)).failedAtMillis() + 1);
        queue.apply(new QueueCommand.Reject(take()));
        take();
        toDisk();

        assertThat(ItemCodec.decodeStates(queue.apply(new IfUnchanged(seen, command.withIds(seen.ids())))))
                .containsExactly(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(ItemState.DEAD));
        assertThat(seen.ids().subList(0, 3))
                .map(id -> status(id).state())
                .containsExactly(ItemState.DEAD, ItemState.LEASED, ItemState.READY);
    }

    @Test
    void aBatchWithAnotherStateOrMoreFailuresStays() throws IOException {
        open();
        push("member", MEMBER);
        queue.apply(new QueueCommand.Reject(take()));

        for (Seen old : List.of(new Seen.Batch(BatchInfo.State.FINISHED, 1), new Seen.Batch(BatchInfo.State.OPEN, 0))) {
            for (QueueCommand command : List.of(
                    new QueueCommand.RemoveBatch(BATCH),
                    new QueueCommand.CloseBatch(BATCH),
                    new QueueCommand.CloseBatchAlways(BATCH))) {
                assertRejected(new IfUnchanged(old, command), Reason.BATCH_CONFLICT, "has changed");
            }
        }
        queue.apply(new IfUnchanged(new Seen.Batch(BatchInfo.State.OPEN, 1), new QueueCommand.CloseBatch(BATCH)));
        assertThat(show().state()).isEqualTo(BatchInfo.State.FINISHED);
    }

    static Stream<GroupCommand> onGroups() {
        return Stream.of(
                new GroupCommand.PurgeGroup(JOBS, ACME, GroupStep.FIRST),
                new GroupCommand.MoveGroup(JOBS, ACME, QueueRef.of(THEN), 10, GroupStep.FIRST));
    }

    @ParameterizedTest
    @MethodSource("onGroups")
    void laterItemsOfAGroupAndAnotherQueueWithTheLabelStay(GroupCommand command) throws IOException {
        queue.apply(QueueCommand.Configure.fairness(JOBS, Fairness.Change.NONE.withFair(true)));
        int id = push("seen", PushOptions.NONE.inGroup(ACME)).queueId();
        ItemId later = push("later", PushOptions.NONE.inGroup(ACME));

        assertRejected(new IfUnchanged(new Seen.Queue(id + 9, 1), command), Reason.NO_SUCH_QUEUE, "created again");
        assertThat(GroupCodec.decodeStep(queue.apply(new IfUnchanged(new Seen.Queue(id, 0), command)))
                        .count())
                .as("of a queue that was seen before its first push")
                .isZero();
        GroupStep step = GroupCodec.decodeStep(queue.apply(new IfUnchanged(new Seen.Queue(id, 1), command)));

        assertThat(step.count()).isOne();
        assertThat(step.more()).isFalse();
        assertThat(deliver(JOBS).item().id()).isEqualTo(later);
    }

    @Test
    void aCommandThatDoesNotFitItsConditionIsMalformed() {
        byte[] fitting = QueueOps.encode(
                new IfUnchanged(new Seen.Batch(BatchInfo.State.OPEN, 0), new QueueCommand.RemoveBatch(BATCH)));

        for (byte[] inner : List.of(fitting, QueueOps.encode(new QueueCommand.Purge(JOBS)))) {
            byte[] command =
                    new WireWriter().u8(0x58).u8(2).u8(1).u64(0).bytes32(inner).toByteArray();
            assertThatThrownBy(() -> QueueOps.decodeCommand(command))
                    .isInstanceOf(WireException.class)
                    .hasMessageContaining("if-unchanged");
        }
    }
}
