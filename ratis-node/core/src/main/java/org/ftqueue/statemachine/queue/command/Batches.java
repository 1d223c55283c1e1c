package org.ftqueue.statemachine.queue.command;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Identity;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.SuggestedCommand;
import org.ftqueue.internal.wire.queue.Growth;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.state.Batch;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.EndedBatches;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Handles the commands that open, close and remove batches, and says who may add members. Rights are those on the follow-up's queue. */
public final class Batches {
    private final QueueTable queues;
    private final Function<Identity, Permissions> rights;

    /** The batches of the members that the running transaction acknowledges or saves; it may add to them. */
    private Set<Long> ofWorker = Collections.emptySet();

    /** {@code rights} returns what the creator of a batch may do now. */
    public Batches(QueueTable queues, Function<Identity, Permissions> rights) {
        this.rights = rights;
        this.queues = queues;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(
                        JobOps.OPEN_BATCH,
                        (access, open) -> lacking(access, open.batch()),
                        (call, open) -> open(call, open.batch())),
                new Handler<>(
                        JobOps.OPEN_BATCH_IN_GROUP,
                        (access, open) -> lacking(access, open.batch()),
                        (call, open) -> open(call, open.batch())),
                new Handler<>(
                        JobOps.OPEN_BATCH_ALL_DONE,
                        (access, open) -> lacking(access, open.batch()),
                        (call, open) -> open(call, open.batch())),
                new Handler<>(
                        JobOps.CLOSE_BATCH,
                        (access, close) -> needs(access, Right.DECLARE, close.name()),
                        (call, close) -> close(call, close.name(), false)),
                new Handler<>(
                        JobOps.CLOSE_BATCH_ALWAYS,
                        (access, close) -> needs(access, Right.DECLARE, close.name()),
                        (call, close) -> close(call, close.name(), true)),
                new Handler<>(
                        JobOps.REMOVE_BATCH,
                        (access, remove) -> needs(access, Right.MANAGE, remove.name()),
                        (call, remove) -> remove(remove.name())));
    }

    private static @Nullable String lacking(QueueAccess access, BatchDefinition batch) {
        QueueRef queue = QueueRef.of(batch.queue());
        return QueueAccess.both(
                QueueAccess.both(access.needs(Right.DECLARE, queue), access.needs(Right.PUSH, queue)),
                batch.parent().isEmpty()
                        ? null
                        : needs(access, Right.PUSH, batch.parent().get()));
    }

    /** Checks a right on the follow-up's queue. It does not name the queue, which listings hide from this caller too. */
    public static @Nullable String needs(QueueAccess access, Right right, Label name) {
        Batch batch = access.queues().batches().get(name);
        return batch == null || access.caller().has(right, batch.queue())
                ? null
                : "the right '" + access.word(right) + "' on the follow-up's queue of batch '" + name + "'";
    }

    /** Returns the rejection for a name that no batch has. */
    public static Result unknown(Label name) {
        return new Result.Rejected(
                Reason.NO_SUCH_BATCH,
                "there is no batch '" + name + "'; 'ftq batch list' shows them, and 'ftq batch open' opens one");
    }

    private Result open(Handler.Call call, BatchDefinition definition) {
        BatchTable batches = queues.batches();
        Batch old = batches.get(definition.name());
        if (old != null) {
            if (!old.hasDefinition(definition)) {
                return new Result.Rejected(
                        Reason.BATCH_CONFLICT,
                        "batch '" + old.name()
                                + "' exists with another follow-up, time limit or parent; remove it, or choose another name");
            }
            queues.setBatches(batches.with(adopted(old, call)));
            return Result.number(0);
        }
        Result refusal = refusal(definition);
        if (refusal != null) {
            return refusal;
        }
        long parentId = definition.parent().map(this::idOf).orElse(0L);
        Batch.Plan plan = Batch.Plan.of(batches.lastId() + 1, definition, parentId);
        long endNanos = call.stampNanos() + TimeUnit.MILLISECONDS.toNanos(definition.withinMillis());
        queues.setBatches(batches.plus(parentId, 1, 0, 0)
                .with(Batch.opened(plan, call.caller().identity().withoutKey(), endNanos)));
        return Result.number(1);
    }

    /** A closed parent accepts a child, so that the worker of a member can open one. */
    private @Nullable Result refusal(BatchDefinition definition) {
        if (queues.read(QueueRef.of(definition.queue())) == null) {
            return Result.noSuchQueue(QueueRef.of(definition.queue()));
        } else if (queues.batches().countAgainst(definition.queue()) >= BatchDefinition.MAX_BATCHES) {
            int blocked = queues.batches().blockedCount(definition.queue());
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    "there are " + BatchDefinition.MAX_BATCHES
                            + " unfinished batches, which is the limit; let some finish, or remove some"
                            + (blocked == 0
                                    ? ""
                                    : "; " + blocked + " are blocked batches of this queue, which "
                                            + SuggestedCommand.of("batch remove --blocked --then", definition.queue())
                                            + " removes"));
        }
        return definition.parent().isEmpty()
                ? null
                : unlessRunning(definition.parent().get());
    }

    private @Nullable Result unlessRunning(Label name) {
        Batch batch = queues.batches().get(name);
        if (batch == null) {
            return unknown(name);
        }
        return batch.ending() == null
                ? null
                : new Result.Rejected(
                        Reason.BATCH_CLOSED,
                        "batch '" + name + "' has finished; open one with another name, or remove this one first");
    }

    /** A batch whose creator has lost its rights, or came before access control, gets those of a caller who may push its follow-up. */
    private Batch adopted(Batch batch, Handler.Call call) {
        Identity caller = call.caller().identity();
        boolean needsRights = batch.isRejected() || batch.creator().equals(Identity.UNKNOWN) || hasLostRights(batch);
        return needsRights && !caller.equals(Identity.UNKNOWN) && call.caller().has(Right.PUSH, batch.queue())
                ? batch.withCreator(caller.withoutKey())
                : batch;
    }

    private boolean hasLostRights(Batch batch) {
        return queues.follows(LevelRule.BATCH_ADOPTED_BEFORE_BLOCKED)
                && batch.ending() == null
                && !rights.apply(batch.creator()).has(Right.PUSH, batch.queue());
    }

    private Result close(Handler.Call call, Label name, boolean always) {
        Batch batch = queues.batches().get(name);
        if (batch == null) {
            return unknown(name);
        }
        boolean changes = batch.ending() == null && (!batch.closed() || (always && !batch.always()));
        Batch closed = always ? batch.asClosedAlways() : batch.asClosed();
        queues.setBatches(queues.batches().with(adopted(changes ? closed : batch, call)));
        return Result.number(changes ? 1 : 0);
    }

    /** A follow-up that is dropped is a failed member of the parent. */
    private Result remove(Label name) {
        Batch batch = queues.batches().get(name);
        if (batch == null) {
            return unknown(name);
        }
        int dropped = batch.state() == BatchInfo.State.FINISHED ? 0 : 1;
        queues.setBatches(queues.batches().without(batch).plus(batch.plan().parentId(), -dropped, 0, dropped));
        EndedBatches.forget(queues, batch);
        queues.watcher().batchEnded(name);
        return Result.DONE;
    }

    // ---- members

    /** Returns the id of a batch that exists. */
    long idOf(Label name) {
        return Objects.requireNonNull(queues.batches().get(name)).id();
    }

    /** Returns null if this caller can add members now. */
    @Nullable
    Result refusalOfMembers(Handler.Call call, Label name) {
        Batch batch = queues.batches().get(name);
        if (batch == null || ofWorker.contains(batch.id())) {
            return unlessRunning(name);
        }
        QueueAccess access = new QueueAccess(queues, call.caller());
        Result denial = access.denial(needs(access, Right.PUSH, name));
        if (denial != null) {
            return denial;
        }
        return !batch.closed() || batch.ending() != null
                ? unlessRunning(name)
                : new Result.Rejected(
                        Reason.BATCH_CLOSED,
                        "batch '" + name
                                + "' is closed; only a transaction that acknowledges one of its members can add more");
    }

    /** Must be called before the first step of a transaction. */
    void beginTransaction(List<QueueCommand> steps) {
        if (queues.batches().lastId() == 0 || steps.stream().noneMatch(Batches::addsMembers)) {
            return;
        }
        ofWorker = new TreeSet<>();
        for (QueueCommand step : steps) {
            if (step instanceof QueueCommand.Settlement settlement
                    && (QueueOps.growth(step).kind() == Growth.Kind.FREES || step instanceof Checkpoint)) {
                // If the lease is lost, the whole transaction is rejected.
                QueueView queue = queues.read(settlement.lease().queueId());
                StoredItem item = queue == null ? null : queue.itemOf(settlement.lease());
                ofWorker.add(item == null ? 0 : item.extras().batchId());
            }
        }
    }

    private static boolean addsMembers(QueueCommand step) {
        QueueCommand plain = step instanceof QueueCommand.PushForIds forIds ? forIds.push() : step;
        return plain instanceof QueueCommand.Push push && push.options().batch().isPresent();
    }

    /** Must be called after a transaction, whether it was applied or not. */
    void endTransaction() {
        ofWorker = Collections.emptySet();
    }
}
