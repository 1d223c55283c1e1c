package org.ftqueue.statemachine.queue.sqs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsCommands.Handle;
import org.ftqueue.api.SqsCommands.SqsDelete;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.wire.queue.SqsCodec;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.state.ColdIds;
import org.ftqueue.statemachine.queue.state.DoneItems;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the messages that SQS programs have finished, however late, from level 4 on. A message stays only if deleting it could break
 * the order of its group, or if it now belongs to the consumers of another queue.
 */
public final class SqsDeletes {
    private static final Result NOT_DELETED = new Result.Rejected(Reason.LEASE_LOST, "the receipt handle has expired");

    private final QueueTable queues;
    private final SqsMemory memory;

    public SqsDeletes(QueueTable queues, SqsMemory memory) {
        this.queues = queues;
        this.memory = memory;
    }

    /** Returns the handler of {@link SqsDelete}. */
    public List<Handler<?>> handlers() {
        return List.of(new Handler<>(
                SqsOps.DELETE,
                (access, delete) -> access.needs(Right.TAKE, QueueRef.of(delete.queue())),
                this::delete));
    }

    /** Deletes a message that has not been moved since its delivery, and whose queue exists. Needs nothing from disk. */
    Result inPlace(Lease lease, long stampNanos) {
        QueueView queue = queues.existing(QueueRef.of(lease.queueId()));
        StoredItem item = queue.itemOf(lease);
        if (item == null || item.deliveries() < lease.delivery() || !keepsOrder(queue, item, lease)) {
            return NOT_DELETED;
        }
        new DoneItems(queues).acknowledgeDelivery(queues.write(queue), item, lease.delivery(), stampNanos);
        return Result.DONE;
    }

    private static boolean keepsOrder(QueueView queue, StoredItem item, Lease lease) {
        Label group = item.extras().group();
        if (group == null || !queue.ordersGroups()) {
            return true;
        }
        boolean newest = item.leaseHolds() && item.deliveries() == lease.delivery();
        return newest && (queue.tracked().stateOf(item) == ItemState.LEASED || !queue.holdsBack(item));
    }

    private Result delete(Handler.Call call, SqsDelete delete) {
        QueueView source = queues.read(QueueRef.of(delete.queue()));
        if (source == null) {
            return Result.noSuchQueue(QueueRef.of(delete.queue()));
        }
        List<ItemId> moved = delete.handles().stream()
                .filter(handle -> !isForeign(source, handle) && !isInPlace(handle.lease()))
                .map(handle -> idOf(source, handle))
                .toList();
        List<QueueView> places = moved.isEmpty()
                ? List.of()
                : queues.moveTargets().stream()
                        .filter(queue -> mayHold(queue, moved))
                        .toList();
        boolean waits = false;
        for (QueueView queue : places) {
            waits |= canLoad(queue, moved) && queues.wants().needAny(queue, moved);
        }
        if (waits) {
            return Result.NOT_LOADED;
        }
        List<Status> statuses = new ArrayList<>();
        for (Handle handle : delete.handles()) {
            if (isForeign(source, handle)) {
                statuses.add(Status.FOREIGN_LEASE);
            } else {
                Result result = isInPlace(handle.lease())
                        ? inPlace(handle.lease(), call.stampNanos())
                        : elsewhere(call, handle, places);
                statuses.add(Result.isRejected(result) ? Status.LEASE_LOST : Status.DONE);
            }
        }
        return new Result.Bytes(SqsCodec.statuses(statuses));
    }

    private boolean isForeign(QueueView source, Handle handle) {
        return handle.epoch() != memory.epoch() || handle.lease().queueId() != source.id();
    }

    /** An item that was delivered stays tracked until it leaves its queue. */
    private boolean isInPlace(Lease lease) {
        return queues.existing(QueueRef.of(lease.queueId())).itemOf(lease) != null;
    }

    private static ItemId idOf(QueueView source, Handle handle) {
        return handle.id()
                .orElseGet(() -> source.ids().of(source.id(), handle.lease().item()));
    }

    /** Looks only for moved items, so the result does not depend on which further queues {@link QueueTable#moveTargets} lists. */
    private static boolean mayHold(QueueView queue, List<ItemId> ids) {
        return ids.stream().anyMatch(id -> findMoved(queue, id) != null)
                || !partsWithMoved(queue, ids).isEmpty();
    }

    private static @Nullable StoredItem findMoved(QueueView queue, ItemId id) {
        StoredItem item = queue.find(id);
        return item == null || item.extras().id() == null ? null : item;
    }

    private static List<ColdPart> partsWithMoved(QueueView queue, List<ItemId> ids) {
        return ColdIds.partsWith(queue, ids).values().stream()
                .filter(part -> !part.moved().isEmpty())
                .toList();
    }

    /** A delete that waited for a missing chunk would hold up the other requests of its listener. */
    private static boolean canLoad(QueueView queue, List<ItemId> ids) {
        return partsWithMoved(queue, ids).stream()
                .noneMatch(part -> part.chunk().equals(queue.missingChunk()));
    }

    /** Succeeds also if none of these queues has the message. */
    private Result elsewhere(Handler.Call call, Handle handle, List<QueueView> places) {
        ItemId id = idOf(queues.existing(QueueRef.of(handle.lease().queueId())), handle);
        for (QueueView place : places) {
            // An earlier handle may have changed it.
            QueueView queue = queues.existing(QueueRef.of(place.id()));
            StoredItem item = findMoved(queue, id);
            if (item != null && mayDeleteMoved(call, handle.lease(), queue, item)) {
                Queue changed = queues.write(queue);
                acknowledgeMoved(handle.lease(), changed, item, call.stampNanos());
                changed.compact();
                return Result.DONE;
            } else if (item != null || !partsWithMoved(queue, List.of(id)).isEmpty()) {
                return NOT_DELETED;
            }
        }
        return Result.DONE;
    }

    private void acknowledgeMoved(Lease lease, Queue queue, StoredItem item, long stampNanos) {
        DoneItems done = new DoneItems(queues);
        StoredFailure failure = failureAtSource(lease, item);
        if (failure != null
                && queue.id() != lease.queueId()
                && queues.follows(LevelRule.SQS_LATE_DELETE_COUNTS_AT_SOURCE)) {
            done.acknowledgeDead(queue, item, queues.write(lease.queueId()), failure.deliveries(), stampNanos);
        } else {
            done.acknowledge(queue, item, Optional.empty(), stampNanos);
        }
    }

    /** Returns the failure by which a delivered item became a dead letter of the lease's queue; null if it is no such dead letter. */
    private @Nullable StoredFailure failureAtSource(Lease lease, StoredItem item) {
        StoredFailure failure = item.extras().failure();
        Label source = queues.existing(QueueRef.of(lease.queueId())).label();
        return failure != null
                        && failure.dead()
                        && failure.deliveries() > 0
                        && failure.queue().equals(source)
                ? failure
                : null;
    }

    private boolean mayDeleteMoved(Handler.Call call, Lease lease, QueueView queue, StoredItem item) {
        boolean grouped = item.extras().group() != null
                && queues.existing(QueueRef.of(lease.queueId())).ordersGroups();
        StoredFailure failure = failureAtSource(lease, item);
        if (queue.id() == lease.queueId()) {
            return !grouped;
        } else if (item.deliveries() > 0) {
            return false;
        } else if (failure != null) {
            return !grouped || lease.delivery() >= failure.deliveries();
        }
        return !grouped && call.caller().has(Right.TAKE, queue.label());
    }
}
