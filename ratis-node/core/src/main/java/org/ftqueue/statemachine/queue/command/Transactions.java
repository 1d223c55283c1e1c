package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.RefusedStep;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.statemachine.queue.delivery.DeliveryCursor;
import org.ftqueue.statemachine.queue.delivery.TransactionWants;
import org.ftqueue.statemachine.queue.state.QueueTable;

/** Handles transactions: applies all steps, or none and answers the first rejection. */
public final class Transactions {
    /** The same bytes for both kinds of take. */
    private static final Result NO_ITEMS = new Result.Leased(List.of(), List.of());

    /** All items of a transaction must be in the heap at once, also with the attributes that its reply leaves out. */
    private static final int MOST_UNSENT_BYTES = 4 << 20;

    private final QueueTable queues;
    private final DeliveryCursor cursor;
    private final Handlers handlers;
    private final Batches batches;

    public Transactions(QueueTable queues, DeliveryCursor cursor, Handlers handlers, Batches batches) {
        this.batches = batches;
        this.queues = queues;
        this.cursor = cursor;
        this.handlers = handlers;
    }

    public List<Handler<?>> handlers() {
        List<Handler<?>> all = new ArrayList<>(GuardedSteps.handlers(queues));
        Handler.Rule<Transaction> rule = (access, transaction) -> access.each(
                transaction.operations(), (same, step) -> handlers.of(step).lacking(same, step));
        Handler.Effect<Transaction> effect = (call, transaction) -> allOrNothing(call, transaction.operations());
        all.add(new Handler<>(TransactionOps.TRANSACTION, rule, effect));
        all.add(new Handler<>(TransactionOps.LONG_TRANSACTION, rule, effect));
        return all;
    }

    private Result allOrNothing(Handler.Call call, List<QueueCommand> steps) {
        RunningJobs running = RunningJobs.of(queues, steps);
        if (running.copiedBytes() > MOST_UNSENT_BYTES) {
            return new Result.Rejected(
                    Reason.TOO_LARGE,
                    "each checkpoint rewrites its item, and these come to more than " + MOST_UNSENT_BYTES
                            + " bytes; save fewer in one transaction");
        }
        TransactionWants wants = new TransactionWants(queues, cursor, call.stampNanos(), steps);
        batches.beginTransaction(steps);
        Handler.Call ofSteps = new Handler.Call(call.stampNanos(), call.caller(), running);
        Result result = queues.allOrNothing(Result::isRejected, () -> apply(ofSteps, steps, wants));
        batches.endTransaction();
        if (waits(result)) {
            wants.undone();
        }
        return result;
    }

    private static boolean waits(Result result) {
        return result instanceof Result.Rejected refusal && refusal.reason() == Result.NOT_LOADED.reason();
    }

    private Result apply(Handler.Call call, List<QueueCommand> steps, TransactionWants wants) {
        List<Result.Reply> replies = new ArrayList<>();
        // A frame has space for the lengths of the replies of a short transaction.
        long bytes = (long) QueueReplies.BESIDE_ITEM * Math.max(0, steps.size() - Transaction.MAX_OPERATIONS);
        long unsentBefore = queues.totals().unsentBytes();
        GuardedSteps guarded = new GuardedSteps(queues, handlers);
        for (QueueCommand step : steps) {
            Result result = unlessEmptyTake(step, guarded.apply(call, step, steps.size() - replies.size() - 1));
            if (waits(result)) {
                wants.stoppedAt(step);
            }
            if (result instanceof Result.Rejected refusal) {
                String which = new RefusedStep(replies.size() + 1, steps.size()).prefix();
                return new Result.Rejected(refusal.reason(), which + refusal.hint());
            }
            Result.Reply reply = (Result.Reply) result;
            bytes += reply.length();
            if (bytes > Envelope.MAX_COMMAND_BYTES) {
                return new Result.Rejected(
                        Reason.TOO_LARGE,
                        "the transaction would take more than the " + QueueCommand.MAX_BATCH_BYTES
                                + " bytes that one answer carries");
            }
            if (queues.totals().unsentBytes() - unsentBefore > MOST_UNSENT_BYTES) {
                return new Result.Rejected(
                        Reason.TOO_LARGE,
                        "the items of the transaction have more than " + MOST_UNSENT_BYTES
                                + " bytes of attributes; pop or take fewer");
            }
            replies.add(reply);
        }
        guarded.commit();
        return new Result.Steps(replies);
    }

    private static Result unlessEmptyTake(QueueCommand step, Result result) {
        boolean tookNothing = (step instanceof Take || step instanceof QueueCommand.TakeItems)
                && result instanceof Result.Rejected refusal
                && refusal.reason() == Reason.QUEUE_EMPTY;
        return tookNothing ? NO_ITEMS : result;
    }
}
