package org.ftqueue.statemachine.queue.command;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.CallOps;
import org.ftqueue.internal.wire.queue.CheckpointField;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Handles {@link RememberedPush}. A call that cannot be remembered is a plain push, and is never refused for that. See decision 41. */
public record RememberedPushes(QueueTable queues, Handlers commands) {
    public List<Handler<?>> handlers() {
        return List.of(new Handler<>(
                CallOps.PUSH_REMEMBERED,
                (access, push) -> QueueAccess.both(
                        access.needs(Right.PUSH, push.push().queue()),
                        access.needs(Right.TAKE, QueueRef.of(push.lease().queueId()))),
                this::push));
    }

    /** Returns whether the job remembers an equal call; false if its body is on disk. Changes nothing. */
    public static boolean isKnownToBeSkipped(QueueTable queues, RememberedPush push) {
        StoredItem job = jobOf(queues, push);
        return job != null && !job.isOnDisk() && firstIdOf(queues, job, push).isPresent();
    }

    /** A unique key has its own rule for repeats: a push during the run of its item must be stored. */
    private static @Nullable StoredItem jobOf(QueueTable queues, RememberedPush push) {
        return push.push().options().unique().isPresent() ? null : queues.held(push.lease());
    }

    private static Optional<ItemId> firstIdOf(QueueTable queues, StoredItem job, RememberedPush push) {
        return StoredCheckpoints.of(job, queues.store()).calls().firstIdOf(push.call());
    }

    private Result push(Handler.Call call, RememberedPush push) {
        StoredItem job = jobOf(queues, push);
        if (job == null) {
            return store(call, push, false);
        } else if (job.isOnDisk()) {
            QueueView queue = queues.existing(QueueRef.of(push.lease().queueId()));
            if (queue.lacksChunkOf(job)) {
                return store(call, push, false);
            }
            queues.wants().needToRewrite(queue, List.of(job));
            return Result.NOT_LOADED;
        }
        Optional<ItemId> first = firstIdOf(queues, job, push);
        if (first.isEmpty()) {
            return store(call, push, true);
        }
        byte[] before = ItemCodec.pushed(
                QueueCommand.STORED_BEFORE, first, push.push().items().size());
        return new Result.Bytes(CallOps.reply(true, true, before));
    }

    private Result store(Handler.Call call, RememberedPush push, boolean mayRemember) {
        Result result = commands.apply(call, new QueueCommand.PushForIds(push.push()));
        if (!(result instanceof Result.Bytes reply)) {
            return result;
        }
        Pushed pushed = ItemCodec.decodePushed(reply.bytes());
        // A push that its key has stopped has no id.
        boolean remembered = mayRemember
                && !pushed.ids().isEmpty()
                && remember(push, pushed.ids().get(0));
        return new Result.Bytes(CallOps.reply(false, remembered, reply.bytes()));
    }

    /** Returns false if the job has no space for the call. */
    private boolean remember(RememberedPush push, ItemId first) {
        StoredItem job = Objects.requireNonNull(queues.held(push.lease()));
        CheckpointField field = StoredCheckpoints.of(job, queues.store());
        if (field.calls().isFull()) {
            return false;
        }
        field = field.with(field.calls().plus(push.call(), first));
        if (field.length() > StoredCheckpoints.freeBytes(job, field)) {
            return false;
        }
        queues.write(push.lease().queueId()).replace(job, StoredCheckpoints.with(job, field, queues.store()));
        return true;
    }
}
