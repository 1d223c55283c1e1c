package org.ftqueue.statemachine.queue.command;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Seen;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.statemachine.queue.command.ItemCommands.Found;
import org.ftqueue.statemachine.queue.state.Batch;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;

/** Handles {@link IfUnchanged}: limits a command to what is still as its caller saw it. See decision 44. */
public record SeenChanges(QueueTable queues, ItemCommands items, Handlers handlers) {
    public Handler<IfUnchanged> handler() {
        return new Handler<>(
                ItemOps.IF_UNCHANGED,
                (access, guarded) -> handlers.of(guarded.command()).lacking(access, guarded.command()),
                (call, guarded) -> apply(call, guarded.seen(), guarded.command()));
    }

    private Result apply(Handler.Call call, Seen seen, QueueCommand command) {
        if (seen instanceof Seen.Jobs jobs) {
            return onJobs(call, jobs, (QueueCommand.OnIds) command);
        }
        return seen instanceof Seen.Batch batch
                ? onBatch(call, batch, command)
                : onQueue(call, (Seen.Queue) seen, command);
    }

    private Result onJobs(Handler.Call call, Seen.Jobs seen, QueueCommand.OnIds command) {
        QueueRef queue = command.queue();
        if (queues.read(queue) == null) {
            return Result.noSuchQueue(queue);
        } else if (items.needsLoad(queue, command.ids())) {
            return Result.NOT_LOADED;
        }
        List<Optional<ItemId>> unchanged =
                seen.jobs().stream().map(job -> idIfUnchanged(queue, job)).toList();
        List<ItemId> ids = unchanged.stream().flatMap(Optional::stream).toList();
        Result result = ids.isEmpty()
                ? new Result.Bytes(ItemCodec.states(List.of()))
                : handlers.apply(call, command.withIds(ids));
        if (!(result instanceof Result.Bytes reply)) {
            return result;
        }
        Iterator<Optional<ItemState>> states =
                ItemCodec.decodeStates(reply.encode(queues.store())).iterator();
        return new Result.Bytes(ItemCodec.states(
                unchanged.stream().map(id -> id.flatMap(any -> states.next())).toList()));
    }

    private Optional<ItemId> idIfUnchanged(QueueRef queue, Seen.Job seen) {
        Found found = items.find(queue, seen.times().id());
        return found != null
                        && found.item().pushedAtMillis() == seen.times().pushedAtMillis()
                        && found.failedAtMillis() == seen.times().failedAtMillis()
                        && found.state() == seen.state()
                ? Optional.of(seen.times().id())
                : Optional.empty();
    }

    private Result onBatch(Handler.Call call, Seen.Batch seen, QueueCommand command) {
        Label name = batchOf(command);
        Batch batch = queues.batches().get(name);
        return batch == null || (batch.state() == seen.state() && batch.failed() == seen.failed())
                ? handlers.apply(call, command)
                : new Result.Rejected(
                        Reason.BATCH_CONFLICT, "batch '" + name + "' has changed since it was shown; look at it again");
    }

    private static Label batchOf(QueueCommand command) {
        if (command instanceof QueueCommand.CloseBatch close) {
            return close.name();
        }
        return command instanceof QueueCommand.CloseBatchAlways always
                ? always.name()
                : ((QueueCommand.RemoveBatch) command).name();
    }

    private Result onQueue(Handler.Call call, Seen.Queue seen, QueueCommand command) {
        QueueRef ref =
                command instanceof GroupCommand onGroup ? onGroup.queue() : ((QueueCommand.Configure) command).queue();
        QueueView queue = queues.read(ref);
        if (queue == null) {
            return Result.noSuchQueue(ref);
        } else if (queue.id() != seen.id()) {
            return new Result.Rejected(
                    Reason.NO_SUCH_QUEUE,
                    "queue " + ref + " was destroyed and created again since it was shown; look at it again");
        }
        long end = queue.pushed() - Math.max(0, queue.arrivals() - seen.pushed());
        if (end == GroupStep.FIRST && (command instanceof PurgeGroup || command instanceof MoveGroup)) {
            // The caller saw no item, and this end would stand for all.
            return new Result.Bytes(GroupCodec.step(new GroupStep(0, end, false)));
        } else if (command instanceof PurgeGroup purge && purge.end() == GroupStep.FIRST) {
            return handlers.apply(call, new PurgeGroup(ref, purge.group(), end));
        } else if (command instanceof MoveGroup move && move.end() == GroupStep.FIRST) {
            return handlers.apply(call, new MoveGroup(ref, move.group(), move.to(), move.count(), end));
        }
        return handlers.apply(call, command);
    }
}
