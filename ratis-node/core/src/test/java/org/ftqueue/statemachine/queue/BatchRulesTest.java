package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.BatchInfo.State;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Purge;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.RemoveBatch;
import org.ftqueue.api.QueueCommand.RetryItems;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A batch counts each member once, and has one follow-up. The numbers are those of bug reports for other job queues on GitHub. */
class BatchRulesTest extends JobScenario {
    private static final QueueCommand CLOSE = new CloseBatch(BATCH);

    /** bullmq 800: a parent waits for a child that was removed. */
    @ParameterizedTest
    @MethodSource("exits")
    void everyWayOutCounts(Exit exit, boolean onDisk) {
        open();
        ItemId id = push("a", exit.options(MEMBER));
        queue.apply(CLOSE);
        if (onDisk) {
            toDisk();
            assertThat(queue.chunks.stored).hasSize(1);
        }
        assertThat(followUps()).isEmpty();
        leave(exit, id);
        assertThat(followUps())
                .containsExactly(
                        exit == Exit.ACK || exit == Exit.POP
                                ? "{batch=b, done=1, failed=0}"
                                : "{batch=b, done=0, failed=1}");
    }

    /** sidekiq 4361, 5524 and 6852: a job that ran twice makes the callback come never, or twice. */
    @Test
    void aJobThatRunsTwiceCountsOnce() throws IOException {
        open();
        push("a", MEMBER);
        push("b", MEMBER);
        queue.apply(CLOSE);
        Lease first = take();
        after(HOUR_MILLIS);
        Lease second = take();
        queue.apply(new Acknowledge(second));
        assertRejected(new Acknowledge(first), Reason.LEASE_LOST, "over");
        assertRejected(new Acknowledge(second), Reason.LEASE_LOST, "over");
        assertThat(show().pending()).isOne();
        queue.apply(new Acknowledge(take()));
        queue.restart();
        open();
        queue.apply(CLOSE);
        after(BatchDefinition.DEFAULT_WITHIN_MILLIS);
        assertThat(followUps()).containsExactly("{batch=b, done=2, failed=0}");
    }

    /** celery 1700: a chord that was only partly created never ends. */
    @Test
    void aBatchThatIsNeverClosedEndsAtItsLimitAndIsShownForADay() {
        queue.apply(new OpenBatch(batch("b").within(Duration.ofHours(1))));
        push("a", MEMBER);
        queue.apply(new Acknowledge(take()));
        push("b", MEMBER);
        after(HOUR_MILLIS - 1);
        assertThat(followUps()).isEmpty();
        after(1);
        queue.apply(new Acknowledge(take()));
        after(24 * HOUR_MILLIS - 1);
        assertThat(show()).returns(true, BatchInfo::timedOut).returns(1L, BatchInfo::pending);
        after(1);
        assertRejected(read(new Query.ShowBatch(BATCH)), Reason.NO_SUCH_BATCH, "'b'");
        assertThat(followUps()).containsExactly("{batch=b, done=1, failed=0, pending=1}");
        assertThat(queue.machine.needsTime()).isFalse();
    }

    /** bullmq 4332: a client omits a field. These are commands of 0.2.0, which knows no batches. */
    @Test
    void aClientThatKnowsNoBatchesMovesAndFinishesMembers() {
        open();
        push("a", MEMBER);
        queue.apply(CLOSE);
        queue.apply(new Move(JOBS, QueueRef.of(THEN), 1));
        assertThat(show().pending()).isOne();
        queue.apply(new Take(List.of(QueueRef.of(THEN)), 1, 0));
        assertThat(followUps()).containsExactly("{batch=b, done=1, failed=0}");
    }

    /** bullmq 3122 and 3362: it is unclear what a failed child means. */
    @Test
    void onlyADeadLetterHasFailedAndARetryMakesItPendingAgain() {
        open();
        ItemId id = push("a", MEMBER);
        queue.apply(new Release(take(), 0));
        assertThat(show().failed()).isZero();
        queue.apply(new Reject(take()));
        assertThat(show()).returns(0L, BatchInfo::pending).returns(1L, BatchInfo::failed);
        toDisk();
        queue.apply(new RetryItems(JOBS, List.of(id)));
        assertThat(show()).returns(1L, BatchInfo::pending).returns(0L, BatchInfo::failed);
        queue.apply(new Reject(take()));
        queue.apply(new Purge(QueueRef.of(Label.of("jobs.dead"))));
        queue.apply(CLOSE);
        assertThat(followUps()).containsExactly("{batch=b, done=0, failed=1}");
    }

    @Test
    void theWorkerOfTheLastMemberAddsMoreAfterTheClose() throws IOException {
        open();
        push("a", MEMBER);
        queue.apply(CLOSE);
        assertRejected(pushing("b", MEMBER), Reason.BATCH_CLOSED, "is closed");
        QueueCommand ack = new Acknowledge(take());
        assertRejected(new Transaction(List.of(ack, pushing("b", MEMBER), ack)), Reason.LEASE_LOST, "operation 3");
        queue.apply(new Transaction(List.of(ack, pushing("b", MEMBER))));
        queue.apply(new Transaction(List.of(pushing("c", MEMBER), new Acknowledge(take()))));
        assertThat(followUps()).isEmpty();
        queue.apply(new Acknowledge(take()));
        assertThat(followUps()).containsExactly("{batch=b, done=3, failed=0}");
        assertRejected(pushing("d", MEMBER), Reason.BATCH_CLOSED, "has finished");
    }

    @Test
    void aFollowUpWaitsWhileItsQueueIsFullOrGone() {
        open();
        QueueRef then = QueueRef.of(THEN);
        queue.apply(new Configure(then, Optional.empty(), Optional.empty(), OptionalLong.empty(), OptionalLong.of(1)));
        queue.apply(CLOSE);
        assertThat(show().failure()).contains("LIMIT_EXCEEDED");
        queue.apply(new Destroy(then, false));
        after(2 * BatchDefinition.DEFAULT_WITHIN_MILLIS);
        queue.restart();
        assertThat(show().state()).isEqualTo(State.BLOCKED);
        assertThat(show().failure()).contains("NO_SUCH_QUEUE");
        queue.apply(Rig.create("then"));
        after(2_000);
        assertThat(followUps()).containsExactly("{batch=b, done=0, failed=0}");
    }

    /** celery 3140: what follows a failed step stays pending. */
    @Test
    void aParentEndsWhateverBecomesOfItsChildren() {
        open();
        for (String name : List.of("failing", "removed")) {
            queue.apply(new OpenBatch(new BatchDefinition(Label.of(name), Label.of("jobs"), Item.of(name))
                    .withAlways()
                    .inBatch(BATCH)));
        }
        queue.apply(CLOSE);
        push("a", NONE.inBatch(Label.of("failing")));
        queue.apply(new CloseBatch(Label.of("failing")));
        queue.apply(new Reject(take()));
        queue.apply(new RemoveBatch(Label.of("removed")));
        assertThat(show().pending()).isOne();
        queue.apply(new Acknowledge(take()));
        assertThat(followUps()).containsExactly("{batch=b, done=1, failed=1}");
    }

    @Test
    void membersOfARemovedBatchDoNotCountForTheNextOfItsName() throws IOException {
        assertRejected(pushing("a", MEMBER), Reason.NO_SUCH_BATCH, "there is no batch 'b'");
        open();
        assertRejected(new OpenBatch(batch("b").within(Duration.ofDays(1))), Reason.BATCH_CONFLICT, "another name");
        ItemId id = push("a", MEMBER);
        assertThat(status(id).batch()).contains(BATCH);
        queue.apply(new RemoveBatch(BATCH));
        queue.restart();
        open();
        assertThat(status(id).batch()).isEmpty();
        queue.apply(new Acknowledge(take()));
        assertThat(show()).returns(0L, BatchInfo::pending).returns(0L, BatchInfo::done);
    }

    @Test
    void membersOnDiskTakeNoHeapAndArePurgedUnread() {
        open();
        long empty = queue.machine.heldBytes();
        for (int i = 0; i < 10; i++) {
            queue.apply(new Push(JOBS, Collections.nCopies(10_000, new byte[4]), MEMBER));
        }
        queue.apply(CLOSE);
        queue.spill(Long.MAX_VALUE, 0);
        assertThat(queue.machine.heldBytes() - empty).isLessThan(3_000);
        queue.apply(new Purge(JOBS));
        assertThat(queue.chunks.readBytes).hasValue(0);
        assertThat(followUps()).containsExactly("{batch=b, done=0, failed=100000}");
    }

    @Test
    void oneBatchTooManyIsRejected() throws IOException {
        for (int i = 0; i < BatchDefinition.MAX_BATCHES; i++) {
            queue.machine.apply(Position.NONE, 0, QueueOps.encode(new OpenBatch(batch("n" + i))));
        }
        assertRejected(new OpenBatch(batch("b")), Reason.LIMIT_EXCEEDED, "100000 unfinished batches");
        queue.apply(new CloseBatch(Label.of("n0")));
        open();
    }
}
