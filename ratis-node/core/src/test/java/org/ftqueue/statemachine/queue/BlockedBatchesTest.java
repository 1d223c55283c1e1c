package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.BatchInfo.State;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.CloseBatchAlways;
import org.ftqueue.api.QueueCommand.DeleteItems;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Purge;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.RemoveBatch;
import org.ftqueue.api.QueueCommand.RetryItems;
import org.ftqueue.api.QueueCommand.SkipLost;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SeenJob;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.queue.SqsReplies;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Without {@code always}, a follow-up comes only if all members are done. */
class BlockedBatchesTest extends JobScenario {
    private static final Label DEAD_LABEL = Label.of("jobs.dead");
    private static final QueueRef DEAD = QueueRef.of(DEAD_LABEL);
    private static final QueueRef ELSEWHERE = QueueRef.of(Label.of("elsewhere"));
    private static final BatchDefinition ALL_DONE = new BatchDefinition(BATCH, THEN, Item.of("after"));
    private static final QueueCommand CLOSE = new CloseBatch(BATCH);
    private static final QueueCommand CLOSE_ALWAYS = new CloseBatchAlways(BATCH);
    private static final String ONE_DONE = "{batch=b, done=1, failed=0}";
    private static final String ONE_FAILED = "{batch=b, done=0, failed=1}";

    /** The ways in which a member leaves the dead-letter queue, with the state of its batch afterwards. */
    enum WayOut {
        RETRY(State.CLOSED),
        RETRY_FROM_START(State.CLOSED),
        REPAIR(State.CLOSED),
        MOVE_BACK(State.CLOSED),
        MOVE_ELSEWHERE(State.CLOSED),
        SQS_LATE_DELETE(State.FINISHED),
        DELETE(State.BLOCKED),
        REPAIR_DELETES(State.BLOCKED),
        CANCEL(State.BLOCKED),
        PURGE(State.BLOCKED),
        DESTROY(State.BLOCKED),
        ACK(State.BLOCKED),
        POP(State.BLOCKED),
        FURTHER_DEAD_LETTER_QUEUE(State.BLOCKED),
        RETENTION(State.BLOCKED),
        SKIP_LOST(State.BLOCKED);

        private final State after;

        WayOut(State after) {
            this.after = after;
        }
    }

    static Stream<Arguments> waysOut() {
        return Stream.of(WayOut.values()).flatMap(way -> Stream.of(Arguments.of(way, false), Arguments.of(way, true)));
    }

    private long number(QueueCommand command) {
        return QueueReplies.decodeNumber(queue.apply(command));
    }

    private Lease takeDeadLetter() {
        return QueueReplies.decodeLeasedItems(queue.apply(new Take(List.of(DEAD), 1, 1_000)))
                .get(0)
                .lease();
    }

    private QueueCommand repair(ItemId id, Repair.Action action, String body) {
        return new Repair(JOBS, action, List.of(new Repair.Target(SeenJob.of(status(id)), Item.of(body))));
    }

    private void leave(WayOut way, ItemId id, SqsCommands.Handle handle) {
        switch (way) {
            case RETRY -> queue.apply(new RetryItems(JOBS, List.of(id)));
            case RETRY_FROM_START -> queue.apply(new RetryFromStart(JOBS, List.of(id)));
            case REPAIR -> queue.apply(repair(id, Repair.Action.RETRY, "better"));
            case MOVE_BACK -> queue.apply(new Move(DEAD, JOBS, 1));
            case MOVE_ELSEWHERE -> queue.apply(new Move(DEAD, ELSEWHERE, 1));
            case SQS_LATE_DELETE -> queue.apply(new SqsCommands.SqsDelete(Label.of("jobs"), List.of(handle)));
            case DELETE -> queue.apply(new DeleteItems(JOBS, List.of(id)));
            case REPAIR_DELETES -> queue.apply(repair(id, Repair.Action.DELETE_DEAD, ""));
            case CANCEL -> queue.apply(new Cancel(DEAD, List.of(id)));
            case PURGE -> queue.apply(new Purge(DEAD));
            case DESTROY -> queue.apply(new Destroy(DEAD, false));
            case ACK -> queue.apply(new Acknowledge(takeDeadLetter()));
            case POP -> queue.apply(new Pop(DEAD, 1, false));
            case FURTHER_DEAD_LETTER_QUEUE -> {
                queue.apply(new QueueCommand.SetOptions(DEAD, new QueueOptions(1, Optional.of(Label.of("elsewhere")))));
                queue.apply(new Reject(takeDeadLetter()));
            }
            case RETENTION -> {
                queue.apply(new SqsCommands.SqsSetQueue(
                        DEAD_LABEL,
                        "",
                        false,
                        Map.of("MessageRetentionPeriod", "60"),
                        Optional.empty(),
                        Map.of(),
                        List.of()));
                after(1);
                after(HOUR_MILLIS);
            }
            case SKIP_LOST -> {
                toDisk();
                queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
                assertThat(queue.ask(new Take(List.of(DEAD), 1, 1_000)).toString())
                        .contains("stalled");
                queue.apply(new SkipLost(DEAD));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("waysOut")
    void eachWayOutOfTheDeadLetterQueueSettlesTheBatch(WayOut way, boolean onDisk) {
        queue.apply(Rig.create("elsewhere"));
        queue.apply(new OpenBatch(ALL_DONE));
        ItemId id = push("a", MEMBER);
        queue.apply(CLOSE);
        SqsReplies.Received received =
                SqsOps.RECEIVE.decodeReply(queue.apply(new SqsCommands.SqsReceive(Label.of("jobs"), "", 1, 30, "w")));
        Lease lease = received.deliveries().get(0).lease();
        queue.apply(new Reject(lease));
        if (onDisk) {
            toDisk();
        }
        assertThat(show()).returns(State.BLOCKED, BatchInfo::state).returns("1 member has failed", BatchInfo::failure);

        leave(way, id, new SqsCommands.Handle(received.epoch(), lease, Optional.empty()));

        assertThat(queue.machine.sizeOf(queue.machine.idOf(DEAD).orElse(0)).orElse(0))
                .isZero();
        assertThat(show().state()).isEqualTo(way.after);
        if (way.after != State.FINISHED) {
            assertThat(followUps()).isEmpty();
            queue.apply(
                    way.after == State.BLOCKED
                            ? CLOSE_ALWAYS
                            : new Pop(way == WayOut.MOVE_ELSEWHERE ? ELSEWHERE : JOBS, 1, false));
        }
        assertThat(followUps()).containsExactly(way.after == State.BLOCKED ? ONE_FAILED : ONE_DONE);
    }

    @ParameterizedTest
    @MethodSource("exits")
    void onlyAnAcknowledgementOrAPopBringsTheFollowUp(Exit exit, boolean onDisk) {
        queue.apply(new OpenBatch(ALL_DONE));
        ItemId id = push("a", exit.options(MEMBER));
        queue.apply(CLOSE);
        if (onDisk) {
            toDisk();
        }

        leave(exit, id);

        boolean done = exit == Exit.ACK || exit == Exit.POP;
        assertThat(followUps()).isEqualTo(done ? List.of(ONE_DONE) : List.of());
        assertThat(show().isBlockedByMembers()).isEqualTo(!done);
    }

    @Test
    void aBlockedBatchStaysWithoutEntriesAndGoesOnAfterItsTimeLimit() throws IOException {
        queue.apply(new OpenBatch(ALL_DONE));
        ItemId id = push("a", MEMBER);
        queue.apply(CLOSE);
        queue.apply(new Reject(take()));
        assertRejected(pushing("b", MEMBER), Reason.BATCH_CLOSED, "is closed");
        after(2 * BatchDefinition.DEFAULT_WITHIN_MILLIS);
        queue.restart();
        assertThat(queue.machine.needsTime()).isFalse();

        queue.apply(new RetryItems(JOBS, List.of(id)));
        assertThat(show().failure()).isEqualTo("1 member is pending after its time limit");
        queue.apply(new Acknowledge(take()));
        assertThat(followUps()).containsExactly(ONE_DONE);
    }

    @Test
    void aSlowProducerCanStillFillAndCloseItsBatch() {
        queue.apply(new OpenBatch(ALL_DONE.within(Duration.ofHours(1))));
        after(HOUR_MILLIS);
        assertThat(show().failure()).isEqualTo("it was not closed within its time limit");

        push("a", MEMBER);
        queue.apply(new Acknowledge(take()));
        assertThat(followUps()).isEmpty();
        assertThat(number(CLOSE)).isOne();
        assertThat(followUps()).containsExactly(ONE_DONE);
    }

    @Test
    void closingAlwaysWaitsForPendingMembersUntilTheTimeLimit() {
        BatchDefinition batch = ALL_DONE.within(Duration.ofHours(1));
        queue.apply(new OpenBatch(batch));
        push("a", MEMBER);
        assertThat(List.of(number(CLOSE_ALWAYS), number(CLOSE_ALWAYS), number(new OpenBatch(batch))))
                .containsExactly(1L, 0L, 0L);
        queue.restart();
        assertThat(show()).returns(State.CLOSED, BatchInfo::state).returns(true, BatchInfo::always);

        after(HOUR_MILLIS);
        assertThat(followUps()).containsExactly("{batch=b, done=0, failed=0, pending=1}");
    }

    @Test
    void closingAlwaysAfterTheTimeLimitPushesAtOnce() {
        queue.apply(new OpenBatch(ALL_DONE.within(Duration.ofHours(1))));
        push("a", MEMBER);
        after(HOUR_MILLIS);
        queue.apply(CLOSE_ALWAYS);
        assertThat(followUps()).containsExactly("{batch=b, done=0, failed=0, pending=1}");
    }

    @Test
    void theFirstOpenDecidesTheKind() {
        queue.apply(new OpenBatch(ALL_DONE));
        assertThat(number(new OpenBatch(ALL_DONE.withAlways()))).isZero();
        assertThat(show().always()).isFalse();
    }

    @Test
    void aBlockedChildKeepsItsParentWaitingAndARemovedOneBlocksIt() {
        Label child = Label.of("child");
        queue.apply(new OpenBatch(ALL_DONE));
        queue.apply(new OpenBatch(new BatchDefinition(child, THEN, Item.of("child")).inBatch(BATCH)));
        queue.apply(CLOSE);
        push("a", NONE.inBatch(child));
        queue.apply(new CloseBatch(child));
        queue.apply(new Reject(take()));
        assertThat(show()).returns(State.CLOSED, BatchInfo::state).returns(1L, BatchInfo::pending);

        queue.apply(new RemoveBatch(child));
        assertThat(show()).returns(State.BLOCKED, BatchInfo::state).returns(1L, BatchInfo::failed);
        queue.apply(new RemoveBatch(BATCH));
        assertThat(followUps()).isEmpty();
    }

    @Test
    void blockedBatchesLimitOnlyTheirOwnQueue() {
        for (int i = 0; i < BatchDefinition.MAX_BATCHES; i++) {
            BatchDefinition batch = new BatchDefinition(Label.of("n" + i), THEN, new byte[0], 1, Optional.empty());
            queue.machine.apply(Position.NONE, 0, QueueOps.encode(new OpenBatch(batch)));
        }
        OpenBatch ofOtherQueue = new OpenBatch(new BatchDefinition(BATCH, Label.of("jobs"), new byte[0]));
        assertRejected(queue.ask(ofOtherQueue), Reason.LIMIT_EXCEEDED, "100000 unfinished batches");
        while (queue.machine.needsTime()) {
            after(1);
        }

        assertRejected(
                queue.ask(new OpenBatch(ALL_DONE)), Reason.LIMIT_EXCEEDED, "'ftq batch remove --blocked --then then'");
        assertThat(number(ofOtherQueue)).isOne();
    }
}
