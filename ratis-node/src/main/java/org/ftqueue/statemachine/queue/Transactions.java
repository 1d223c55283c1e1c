package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Level;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.wire.queue.QueueOps;

/** Handles transactions: applies all steps, or none and answers the first rejection. */
final class Transactions {
    /** The same bytes for both kinds of take. */
    private static final Result NO_ITEMS = new Result.Leased(List.of(), List.of());

    /** All items of a transaction must be in the heap at once, also with the attributes that its reply leaves out. */
    private static final int MOST_UNSENT_BYTES = 4 << 20;

    private final QueueTable queues;
    private final Handlers handlers;
    private final Heads heads;

    /** @param handlers of the steps */
    Transactions(QueueTable queues, Handlers handlers, Heads heads) {
        this.heads = heads;
        this.queues = queues;
        this.handlers = handlers;
    }

    List<Handler<?>> handlers() {
        return List.of(new Handler<>(
                QueueOps.TRANSACTION,
                (access, transaction) -> access.each(
                        transaction.operations(),
                        (same, step) -> handlers.of(step).lacking(same, step)),
                (call, transaction) -> allOrNothing(call, transaction.operations())));
    }

    private Result allOrNothing(Handler.Call call, List<QueueCommand> steps) {
        Result result = queues.allOrNothing(() -> apply(call, steps));
        if (result instanceof Result.Rejected refusal && refusal.reason() == Wants.NOT_LOADED.reason()) {
            wantAll(call, steps);
        }
        return result;
    }

    /** Asks for the items of all steps at once: loaded for one step after the other, they would be taken by others meanwhile. */
    private void wantAll(Handler.Call call, List<QueueCommand> steps) {
        TreeMap<Integer, Integer> counts = new TreeMap<>();
        for (QueueCommand step : steps) {
            QueueCommand plain = step instanceof QueueCommand.TakeItems items ? items.take() : step;
            if (plain instanceof Take take) {
                count(counts, call, take.queues(), take.count());
            } else if (plain instanceof QueueCommand.Pop pop) {
                count(counts, call, List.of(pop.queue()), pop.count());
            }
        }
        counts.forEach((queueId, count) -> queues.wants().needFirst(queues.read(queueId), count));
    }

    private void count(Map<Integer, Integer> counts, Handler.Call call, List<QueueRef> refs, int count) {
        refs.stream()
                .map(queues::read)
                .filter(queue -> queue != null && queue.delivers(call.stampNanos()))
                .findFirst()
                .ifPresent(queue -> counts.merge(queue.id(), count, Integer::sum));
    }

    private Result apply(Handler.Call call, List<QueueCommand> steps) {
        List<Result.Reply> replies = new ArrayList<>();
        long bytes = 0;
        long unsentBefore = queues.totals().unsentBytes();
        for (QueueCommand step : steps) {
            Result result = apply(call, step);
            if (result instanceof Result.Rejected refusal) {
                String which = "operation " + (replies.size() + 1) + " of " + steps.size();
                return new Result.Rejected(refusal.reason(), which + ": " + refusal.hint());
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
        return new Result.Steps(replies);
    }

    private Result apply(Handler.Call call, QueueCommand step) {
        // An earlier step can create a dead-letter queue, whose id needed no right when the transaction began.
        Handler<?> handler = handlers.of(step);
        Result result = queues.isAt(Level.THIRD) ? handlers.run(handler, call, step) : handler.apply(call, step);
        heads.after(result);
        boolean tookNothing = (step instanceof Take || step instanceof QueueCommand.TakeItems)
                && result instanceof Result.Rejected refusal
                && refusal.reason() == Reason.QUEUE_EMPTY;
        return tookNothing ? NO_ITEMS : result;
    }
}
