package org.ftqueue.statemachine.queue.command;

import java.util.List;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.CheckpointField;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.RememberedCalls;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Stores checkpoints and progress. They pass the limit on a queue's bytes, since only jobs that finish can free it. */
public record CheckpointCommands(QueueTable queues, Deliveries deliveries) {

    private static final int STORED = 1;
    private static final int DROPPED = 0;

    public List<Handler<?>> handlers() {
        return List.of(new Handler<>(JobOps.CHECKPOINT, Deliveries::needsTake, (call, checkpoint) -> save(checkpoint)));
    }

    private Result save(Checkpoint checkpoint) {
        Lease lease = checkpoint.lease();
        StoredItem item = queues.held(lease);
        if (item == null) {
            return deliveries.lost(lease);
        } else if (checkpoint.isDropped()) {
            return Result.number(DROPPED);
        }
        QueueView queue = queues.existing(QueueRef.of(lease.queueId()));
        if (!item.isOnDisk()) {
            return store(queue, item, checkpoint);
        } else if (!queue.lacksChunkOf(item)) {
            queues.wants().needToRewrite(queue, List.of(item));
            return Result.NOT_LOADED;
        }
        // Waiting would hold up all later requests of the worker's session.
        return checkpoint.isProgress() ? Result.number(DROPPED) : Deliveries.withoutChunk(lease, queue);
    }

    private Result store(QueueView queue, StoredItem item, Checkpoint checkpoint) {
        CheckpointField field = StoredCheckpoints.of(item, queues.store()).with(checkpoint);
        // The libraries' own values are no progress of the handler, so the calls stay unless they are in the way.
        if (!Checkpoints.isReserved(checkpoint.name())
                || (!checkpoint.isProgress() && field.length() > StoredCheckpoints.freeBytes(item, field))) {
            field = field.with(RememberedCalls.NONE);
        }
        int freeBytes = Math.max(0, StoredCheckpoints.freeBytes(item, field));
        int allowedBytes = Math.min(freeBytes, Checkpoints.MAX_BYTES);
        if (field.length() > allowedBytes && field.lengthWithoutProgress() > allowedBytes) {
            return new Result.Rejected(
                    Reason.TOO_LARGE, Checkpoints.tooLarge(field.lengthWithoutProgress(), allowedBytes));
        } else if (field.length() > freeBytes && checkpoint.isProgress()) {
            return Result.number(DROPPED);
        }
        StoredItem after = StoredCheckpoints.with(
                item, field.length() > freeBytes ? field.withoutProgress() : field, queues.store());
        queues.write(queue)
                .replace(
                        item,
                        checkpoint.isProgress()
                                ? after
                                : after.with(after.extras().withTtl(ItemExtras.NO_TTL)));
        return Result.number(STORED);
    }
}
