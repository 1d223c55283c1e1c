package org.ftqueue.statemachine.queue;

import static org.ftqueue.statemachine.queue.ModelItem.NEVER;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Seen;
import org.ftqueue.api.SeenJob;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.RepairCodec;
import org.ftqueue.statemachine.queue.QueueModel.Expected;
import org.ftqueue.statemachine.queue.QueueModel.Found;

/** The commands of the {@link QueueModel} that name items of one queue by their ids. */
record ModelIds(QueueModel model, ModelState state, ModelQueue queue) {

    Expected delete(List<ItemId> ids) {
        List<Optional<ItemState>> states = new ArrayList<>();
        for (ItemId id : ids) {
            Optional<Found> found = model.find(queue, id);
            found.ifPresent(each -> each.queue().items.remove(each.item()));
            states.add(found.map(Found::state));
        }
        return Expected.reply(ItemCodec.states(states));
    }

    Expected retry(List<ItemId> ids, boolean fromStart) {
        Runnable undo = state.undo();
        List<Optional<ItemState>> states = new ArrayList<>();
        for (ItemId id : ids) {
            if (ids.indexOf(id) < states.size()) {
                states.add(states.get(ids.indexOf(id)));
                continue;
            }
            Found found = model.find(queue, id).orElse(null);
            if (found == null) {
                states.add(Optional.empty());
                continue;
            }
            ModelItem item = found.item();
            if (item.state == ItemState.LEASED || (item.origin.isEmpty() && found.state() != ItemState.DEAD)) {
                states.add(Optional.of(item.state));
                if (item.state == ItemState.DELAYED) {
                    long leftNanos = item.ttlOnceReadyNanos();
                    item.ttlNanos = leftNanos == NEVER ? 0 : leftNanos;
                    item.expiresNanos = NEVER;
                    if (fromStart) {
                        item.startOver();
                    }
                    state.makeReady(item);
                    state.noteWaits();
                }
                continue;
            }
            if (fromStart) {
                item.startOver();
            }
            ModelQueue origin = state.find(QueueRef.of(item.origin.orElse(queue.label)));
            if (origin == null || !state.fitsMoved(origin, List.of(item))) {
                undo.run();
                return Expected.refusal(origin == null ? Reason.NO_SUCH_QUEUE : Reason.LIMIT_EXCEEDED);
            }
            found.queue().pop(List.of(item));
            origin.add(item.moved());
            state.noteWaits();
            states.add(Optional.of(ItemState.DEAD));
        }
        return Expected.reply(ItemCodec.states(states));
    }

    /** An id that no queue has given takes the place of each job that has changed. */
    Expected ifUnchanged(Seen.Jobs seen, QueueCommand.OnIds command) {
        List<ItemId> ids = seen.jobs().stream()
                .map(job -> model.find(queue, job.times().id())
                        .filter(found -> found.state() == job.state())
                        .map(found -> verdict(found, job.times(), Repair.Action.RETRY))
                        .filter(verdict -> verdict != Repair.Verdict.GONE && verdict != Repair.Verdict.FAILED_AGAIN)
                        .map(verdict -> job.times().id())
                        .orElse(new ItemId(Integer.MAX_VALUE, 0, 0)))
                .toList();
        if (command instanceof QueueCommand.DeleteItems) {
            return delete(ids);
        }
        return command instanceof JobCommand.Cancel
                ? cancel(ids)
                : retry(ids, command instanceof JobCommand.RetryFromStart);
    }

    Expected repair(Repair repair) {
        Runnable undo = state.undo();
        List<Repair.Verdict> verdicts = new ArrayList<>();
        for (Repair.Target job : repair.jobs()) {
            ItemId id = job.seen().id();
            Repair.Verdict verdict = model.find(queue, id)
                    .map(found -> verdict(found, job.seen(), repair.action()))
                    .orElse(Repair.Verdict.GONE);
            verdicts.add(verdict);
            if (verdict == Repair.Verdict.CHANGED && repair.action().deletes()) {
                delete(List.of(id));
            } else if (verdict == Repair.Verdict.CHANGED) {
                ModelItem item = model.find(queue, id).orElseThrow().item();
                item.setContent(job.body(), item.attributes);
                ModelQueue origin = state.find(QueueRef.of(item.origin.orElse(queue.label)));
                item.group = origin == null ? item.group : origin.turns.groupOfMoved(item);
                Expected retried = retry(List.of(id), repair.action() == Repair.Action.RETRY_FROM_START);
                if (retried.reason() != null) {
                    undo.run();
                    return retried;
                }
            }
        }
        return Expected.reply(RepairCodec.verdicts(verdicts));
    }

    /** The machine rounds the time of a push, so the model only knows that the time which it has listed stays valid. */
    private static Repair.Verdict verdict(Found found, SeenJob seen, Repair.Action action) {
        ModelItem item = found.item();
        if (seen.pushedAtMillis() == RandomRepairs.NEVER_LISTED_MILLIS) {
            return Repair.Verdict.GONE;
        } else if (item.failure
                        .flatMap(QueuedItem.Failure::at)
                        .orElse(Instant.EPOCH)
                        .toEpochMilli()
                != seen.failedAtMillis()) {
            return Repair.Verdict.FAILED_AGAIN;
        }
        boolean dead = item.state != ItemState.LEASED && (item.origin.isPresent() || found.state() == ItemState.DEAD);
        boolean moved = item.state == ItemState.READY
                && item.failure
                        .filter(last -> !last.queue().equals(found.queue().label))
                        .isPresent();
        boolean retrying = found.state() == ItemState.DELAYED && item.failure.isPresent();
        return (action == Repair.Action.DELETE_RETRYING ? retrying : dead || (moved && action.deletes()))
                ? Repair.Verdict.CHANGED
                : Repair.Verdict.OTHER_STATE;
    }

    Expected cancel(List<ItemId> ids) {
        List<Optional<ItemState>> states = new ArrayList<>();
        for (ItemId id : ids) {
            states.add(model.find(queue, id).map(Found::state));
            queue.item(id).ifPresent(this::cancel);
        }
        return Expected.reply(ItemCodec.states(states));
    }

    private void cancel(ModelItem item) {
        queue.items.remove(item);
        queue.cancelled++;
        item.cancelled = true;
        item.holder = Optional.empty();
        item.startOver();
        if (queue.settings.keepDoneMillis() > 0) {
            queue.done.add(new ModelDone.Done(item, state.nowMillis(), state.dayMillis, Optional.empty()));
        }
    }
}
