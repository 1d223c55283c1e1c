package org.ftqueue.statemachine.queue.command;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.queue.SentReport;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.SerialSet;

/** Applies the steps of one transaction, and skips those that a {@link SendOnce} guards if its serial was sent before. */
final class GuardedSteps {
    private static final Result SKIPPED = Result.number(QueueCommand.STORED_BEFORE);
    private static final Result MISPLACED = new Result.Rejected(
            Reason.MALFORMED,
            "send-once must stand in a transaction, before as many pushes and batch commands as it guards");
    private static final List<Reason> OF_A_BATCH = List.of(Reason.NO_SUCH_BATCH, Reason.BATCH_CLOSED);

    private final QueueTable queues;
    private final Handlers handlers;
    private SerialSet sent;
    /** How many further steps the last guard covers. */
    private int left;

    private boolean skips;
    private boolean late;

    GuardedSteps(QueueTable queues, Handlers handlers) {
        this.queues = queues;
        this.handlers = handlers;
        this.sent = queues.sent();
    }

    /** Neither needs a right: a serial cannot be guessed, and the guarded steps need their own. */
    static List<Handler<?>> handlers(QueueTable queues) {
        return List.of(
                new Handler<>(
                        TransactionOps.SEND_ONCE, (access, guard) -> null, (call, guard) -> propose(queues, guard)),
                new Handler<>(
                        TransactionOps.SENT,
                        (access, query) -> null,
                        (call, query) -> report(queues, query.serials())));
    }

    private static Result propose(QueueTable queues, SendOnce alone) {
        if (alone.steps() > 0) {
            return MISPLACED;
        }
        queues.setSent(queues.sent().named(alone.serial()));
        return Result.number(0);
    }

    private static Result report(QueueTable queues, List<Long> serials) {
        SerialSet set = queues.sent();
        return new Result.Bytes(TransactionOps.reply(new SentReport(
                set.id(),
                queues.idEra().tag(),
                set.forgottenMillis(),
                serials.stream().map(set::contains).toList())));
    }

    /** Applies the next step, after which the transaction has so many {@code further} ones. */
    Result apply(Handler.Call call, QueueCommand step, int further) {
        if (left > 0) {
            left--;
            return guarded(call, step);
        }
        if (!(step instanceof SendOnce guard)) {
            return handlers.executeStep(call, step);
        }
        left = guard.steps();
        late = guard.late();
        skips = sent.contains(guard.serial());
        sent = skips ? sent : sent.plus(guard.serial(), queues.timeOfDay().millis());
        return left > further ? MISPLACED : Result.number(skips ? 0 : 1);
    }

    /** Remembers the serials, once all steps have succeeded. */
    void commit() {
        queues.setSent(sent.trimmed());
    }

    private Result guarded(Handler.Call call, QueueCommand step) {
        if (step instanceof QueueCommand.PushForIds && skips) {
            return new Result.Bytes(ItemCodec.pushed(QueueCommand.STORED_BEFORE, Optional.empty(), 1));
        } else if (!(step instanceof QueueCommand.Push
                || step instanceof QueueCommand.PushForIds
                || step instanceof QueueCommand.OpenBatch
                || step instanceof QueueCommand.CloseBatch)) {
            return MISPLACED;
        }
        Result result = skips ? SKIPPED : handlers.executeStep(call, step);
        if (!late || !(result instanceof Result.Rejected refusal) || !OF_A_BATCH.contains(refusal.reason())) {
            return result;
        } else if (step instanceof QueueCommand.Push push) {
            return handlers.executeStep(call, withoutBatch(push));
        } else if (step instanceof QueueCommand.PushForIds forIds) {
            return handlers.executeStep(call, new QueueCommand.PushForIds(withoutBatch(forIds.push())));
        } else if (step instanceof QueueCommand.OpenBatch open) {
            return handlers.executeStep(
                    call, new QueueCommand.OpenBatch(open.batch().withoutParent()));
        }
        return SKIPPED;
    }

    private static QueueCommand.Push withoutBatch(QueueCommand.Push push) {
        return new QueueCommand.Push(push.queue(), push.items(), push.options().withoutBatch());
    }
}
