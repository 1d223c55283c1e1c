package org.ftqueue.statemachine.queue.command;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.state.Batch;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.EndedBatches;
import org.ftqueue.statemachine.queue.state.QueueTable;

/** Pushes the follow-ups of the batches that are complete or out of time, or blocks these batches. A batch is finished in the step that pushes. */
public final class FollowUps {
    /** Most batches for one command or entry. The rest follows with the next. */
    private static final int MOST_STEPS = 1_000;

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long SHOWN_NANOS = TimeUnit.DAYS.toNanos(1);

    private final QueueTable queues;
    private final Bookkeeping bookkeeping;
    private final Pushes pushes;

    public FollowUps(QueueTable queues, Bookkeeping bookkeeping, Pushes pushes) {
        this.queues = queues;
        this.bookkeeping = bookkeeping;
        this.pushes = pushes;
    }

    /**
     * Must be called after time has passed, and after each command that was applied; never between the steps of a transaction, which
     * may add members after it has acknowledged the last.
     *
     * @param rights returns what the creator of a batch may do now
     */
    public void pushDue(long stampNanos, Function<Identity, Permissions> rights) {
        for (int steps = 0; steps < MOST_STEPS && queues.batches().nextNanos() <= stampNanos; steps++) {
            Batch batch = queues.batches().next();
            if (batch.state() == BatchInfo.State.FINISHED) {
                queues.setBatches(queues.batches().without(batch));
            } else if (batch.allowsFollowUp()) {
                end(batch, new Handler.Call(stampNanos, rights.apply(batch.creator())));
            } else {
                queues.setBatches(queues.batches().with(batch.asBlocked(stampNanos)));
                queues.watcher().batchEnded(batch.name());
            }
        }
    }

    private void end(Batch batch, Handler.Call call) {
        long parentId = batch.plan().parentId();
        QueueAccess access = new QueueAccess(queues, call.caller());
        Result denial = access.denial(access.needs(Right.PUSH, QueueRef.of(batch.queue())));
        Result result = denial != null ? denial : pushes.pushFollowUp(call, pushOf(batch), parentId);
        Batch after;
        if (result instanceof Result.Rejected refusal) {
            bookkeeping.afterRejection();
            // Blocked batches share their entries. The more they are, the less often each is tried.
            long pauseNanos = RETRY_NANOS * (1 + queues.batches().rejectedCount() / MOST_STEPS);
            after = batch.after(
                    new Batch.Ending(null, refusal.hint() + " (" + refusal.reason() + ")"),
                    call.stampNanos() / RETRY_NANOS * RETRY_NANOS + pauseNanos,
                    queues.follows(LevelRule.BLOCKED_BATCHES_LIMIT_OWN_QUEUE) ? call.stampNanos() : Deadline.NEVER);
        } else {
            bookkeeping.afterChange();
            ItemId id = ItemCodec.decodePushed(((Result.Bytes) result).bytes())
                    .ids()
                    .get(0);
            after = batch.after(new Batch.Ending(id, ""), call.stampNanos() + SHOWN_NANOS, Deadline.NEVER);
            // The parent has counted this member since the batch was opened, and the push has counted it again.
            queues.setBatches(queues.batches().plus(parentId, -1, 0, 0));
        }
        queues.setBatches(queues.batches().with(after).withFinishedAtMost(BatchDefinition.MAX_BATCHES));
        EndedBatches.forget(queues, batch);
        if (after.state() != batch.state()) {
            queues.watcher().batchEnded(batch.name());
        }
    }

    private static QueueCommand.Push pushOf(Batch batch) {
        PushOptions options = batch.plan()
                .definition()
                .group()
                .map(PushOptions.NONE::inGroup)
                .orElse(PushOptions.NONE)
                .withAttribute(BatchDefinition.NAME_ATTRIBUTE, batch.name().toString())
                .withAttribute(BatchDefinition.DONE_ATTRIBUTE, Long.toString(batch.done()))
                .withAttribute(BatchDefinition.FAILED_ATTRIBUTE, Long.toString(batch.failed()));
        return new QueueCommand.Push(
                QueueRef.of(batch.queue()),
                List.of(batch.plan().definition().item()),
                batch.isComplete()
                        ? options
                        : options.withAttribute(BatchDefinition.PENDING_ATTRIBUTE, Long.toString(batch.pending())));
    }
}
