package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SeenJob;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.RepairCodec;
import org.ftqueue.statemachine.queue.command.ItemCommands.Found;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.SqsTenants;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Handles {@link Repair}: a retry with a new body, or a delete, of those jobs that are still as the caller saw them. See decision 44. */
record Repairs(QueueTable queues, ItemCommands items) {
    Handler<Repair> handler() {
        return new Handler<>(ItemOps.REPAIR, this::lacking, (call, repair) -> repair(call.stampNanos(), repair));
    }

    /** The retry of a dead letter needs the right to push already. */
    private @Nullable String lacking(QueueAccess access, Repair repair) {
        return repair.action().deletes()
                ? items.lacking(access, new QueueCommand.DeleteItems(repair.queue(), repair.ids()))
                : items.lacking(access, new QueueCommand.RetryItems(repair.queue(), repair.ids()));
    }

    private Result repair(long stampNanos, Repair repair) {
        if (queues.read(repair.queue()) == null) {
            return Result.noSuchQueue(repair.queue());
        } else if (items.needsLoad(repair.queue(), repair.ids())) {
            return Result.NOT_LOADED;
        }
        Result result = repair.action().deletes() ? changeEach(stampNanos, repair) : retryAll(stampNanos, repair);
        if (!Result.isRejected(result)) {
            items.compact(repair.queue());
        }
        return result;
    }

    /** Attributes, checkpoints and the reason are stored with the old body, so that must be in the heap. */
    private Result retryAll(long stampNanos, Repair repair) {
        List<Found> rewritten = new ArrayList<>();
        for (Repair.Target job : repair.jobs()) {
            Found found = items.find(repair.queue(), job.seen().id());
            if (found != null && verdict(found, job.seen(), repair.action()) == Repair.Verdict.CHANGED) {
                rewritten.add(found);
            }
        }
        Result obstacle = items.obstacleToRewrite(rewritten, "the dead letters", "repair");
        return obstacle != null
                ? obstacle
                : queues.allOrNothing(Result::isRejected, () -> changeEach(stampNanos, repair));
    }

    private Result changeEach(long stampNanos, Repair repair) {
        List<Repair.Verdict> verdicts = new ArrayList<>();
        for (Repair.Target job : repair.jobs()) {
            Found found = items.find(repair.queue(), job.seen().id());
            Repair.Verdict verdict = verdict(found, job.seen(), repair.action());
            verdicts.add(verdict);
            Result refusal = found != null && verdict == Repair.Verdict.CHANGED
                    ? change(stampNanos, found, job, repair.action())
                    : null;
            if (refusal != null) {
                return refusal;
            }
        }
        return new Result.Bytes(RepairCodec.verdicts(verdicts));
    }

    private static Repair.Verdict verdict(@Nullable Found found, SeenJob seen, Repair.Action action) {
        if (found == null || found.item().pushedAtMillis() != seen.pushedAtMillis()) {
            return Repair.Verdict.GONE;
        }
        StoredFailure failure = found.item().extras().failure();
        if (found.failedAtMillis() != seen.failedAtMillis()) {
            return Repair.Verdict.FAILED_AGAIN;
        }
        boolean inState = action == Repair.Action.DELETE_RETRYING
                ? failure != null && !found.isDeadLetter() && found.stateInItsQueue() == ItemState.DELAYED
                : found.retryTarget() != null || (action.deletes() && isMovedAfterFailure(found));
        return inState ? Repair.Verdict.CHANGED : Repair.Verdict.OTHER_STATE;
    }

    /** A dead letter that was moved has no queue to return to, but is still listed under its cause. */
    private static boolean isMovedAfterFailure(Found found) {
        StoredFailure failure = found.item().extras().failure();
        return failure != null
                && !failure.queue().equals(found.queue().label())
                && found.stateInItsQueue() == ItemState.READY;
    }

    /** Returns null unless the new body does not fit. */
    private @Nullable Result change(long stampNanos, Found found, Repair.Target job, Repair.Action action) {
        if (action.deletes()) {
            queues.write(found.queue()).remove(found.item(), Departure.DELETED);
            return null;
        }
        StoredItem kept = items.retried(found.item(), action == Repair.Action.RETRY_FROM_START);
        // As for a checkpoint: clients of every version accept an item of this length in a reply.
        int freeBytes =
                Math.max(Item.MAX_BYTES, kept.body().length()) - kept.extras().attributeBytes();
        if (StoredCheckpoints.mayExist(kept) && job.body().length > freeBytes) {
            return new Result.Rejected(
                    Reason.TOO_LARGE,
                    "the new body of item " + job.seen().id() + " has " + job.body().length
                            + " bytes, and its checkpoints and attributes leave " + freeBytes
                            + "; shorten it, or retry from the start");
        }
        QueueRef target = Objects.requireNonNull(found.retryTarget());
        QueueView to = queues.read(target);
        StoredItem grouped = to == null || to.ordersGroups() ? kept : SqsTenants.grouped(kept, queues.store());
        return items.revive(
                stampNanos, found, target, StoredCheckpoints.withContent(grouped, job.body(), queues.store()));
    }
}
