package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.DeleteItems;
import org.ftqueue.api.QueueCommand.RetryItems;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.DoneItems;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Handles the commands that name items by their ids: delete, cancel, retry and {@link Repairs}. */
public final class ItemCommands {
    private final QueueTable queues;
    private final Pushes pushes;

    public ItemCommands(QueueTable queues, Pushes pushes) {
        this.queues = queues;
        this.pushes = pushes;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Repairs(queues, this).handler(),
                new Handler<>(ItemOps.DELETE, this::lacking, (call, delete) -> delete(delete)),
                new Handler<>(ItemOps.RETRY, this::lacking, (call, retry) -> retry(call.stampNanos(), retry, false)),
                new Handler<>(
                        JobOps.RETRY_FROM_START,
                        (access, retry) -> lacking(access, plain(retry)),
                        (call, retry) -> retry(call.stampNanos(), plain(retry), true)),
                new Handler<>(
                        JobOps.CANCEL,
                        (access, cancel) -> access.needs(Right.MANAGE, cancel.queue()),
                        (call, cancel) -> cancel(call.stampNanos(), cancel)));
    }

    private static RetryItems plain(RetryFromStart retry) {
        return new RetryItems(retry.queue(), retry.ids());
    }

    /**
     * An item that an id names.
     *
     * @param named the label of the command's queue
     * @param queue where the item is: that queue, or its dead-letter queue
     */
    record Found(Label named, QueueView queue, StoredItem item) {
        boolean isDeadLetter() {
            return !queue.label().equals(named);
        }

        ItemState stateInItsQueue() {
            return queue.tracked().stateOf(item);
        }

        /** Returns its state in a listing of the command's queue. */
        ItemState state() {
            return isDeadLetter() ? ItemState.DEAD : stateInItsQueue();
        }

        /** Returns the time of its last failure, or 0. */
        long failedAtMillis() {
            StoredFailure failure = item.extras().failure();
            return failure == null ? 0 : failure.atMillis();
        }

        /** Returns the queue to which a retry moves it; null if it stays where it is. */
        @Nullable
        QueueRef retryTarget() {
            StoredFailure failure = item.extras().failure();
            if (stateInItsQueue() == ItemState.LEASED) {
                return null;
            } else if (isDeadLetter()) {
                return QueueRef.of(named);
            }
            return failure != null && failure.dead() ? QueueRef.of(failure.queue()) : null;
        }
    }

    @Nullable
    Found find(QueueRef ref, ItemId id) {
        QueueView queue = queues.read(ref);
        if (queue == null) {
            return null;
        }
        StoredItem item = queue.find(id);
        if (item != null) {
            return new Found(queue.label(), queue, item);
        }
        QueueView dead = deadLettersOf(queue);
        item = dead == null ? null : dead.find(id);
        return dead != null && item != null && DeadLetters.belongsTo(queue, dead, item)
                ? new Found(queue.label(), dead, item)
                : null;
    }

    private @Nullable QueueView deadLettersOf(QueueView queue) {
        return DeadLetters.of(queue, label -> queues.read(QueueRef.of(label)));
    }

    /** Returns whether one of the items may be on disk, in the queue or among its dead letters. Rights are checked again afterwards. */
    boolean needsLoad(QueueRef ref, List<ItemId> ids) {
        QueueView queue = queues.existing(ref);
        QueueView dead = deadLettersOf(queue);
        if (dead != null && queue.follows(LevelRule.KNOWN_IDS_NEED_NO_LOAD)) {
            // The search for an id that a queue lacks passes over all its moved ids.
            List<ItemId> elsewhere = ids.stream()
                    .filter(id -> queue.find(id) == null && dead.find(id) == null)
                    .toList();
            return queues.wants().needAny(dead, elsewhere) || queues.wants().needAny(queue, elsewhere);
        }
        boolean here = queues.wants().needAny(queue, ids);
        return (dead != null && queues.wants().needAny(dead, ids)) || here;
    }

    // ---- rights

    @Nullable
    String lacking(QueueAccess access, DeleteItems delete) {
        return lacking(
                access,
                delete.queue(),
                delete.ids(),
                found -> access.needs(Right.MANAGE, QueueRef.of(found.queue().label())));
    }

    /** Returning a dead letter needs the rights of a move. */
    @Nullable
    String lacking(QueueAccess access, RetryItems retry) {
        return lacking(access, retry.queue(), retry.ids(), found -> {
            QueueRef target = found.retryTarget();
            return target == null
                    ? null
                    : QueueAccess.both(
                            access.needs(Right.TAKE, QueueRef.of(found.queue().label())),
                            access.needs(Right.PUSH, target));
        });
    }

    private @Nullable String lacking(
            QueueAccess access, QueueRef queue, List<ItemId> ids, Function<Found, @Nullable String> forItem) {
        String lacking = access.needs(Right.MANAGE, queue);
        return lacking != null
                ? lacking
                : access.each(ids, (same, id) -> {
                    Found found = find(queue, id);
                    return found == null ? null : forItem.apply(found);
                });
    }

    // ---- effects

    private Result delete(DeleteItems delete) {
        return forEach(
                delete.queue(),
                delete.ids(),
                found -> queues.write(found.queue()).remove(found.item(), Departure.DELETED));
    }

    private Result cancel(long stampNanos, Cancel cancel) {
        return forEach(cancel.queue(), cancel.ids(), found -> {
            if (!found.isDeadLetter()) {
                new DoneItems(queues).cancel(queues.write(found.queue()), found.item(), stampNanos);
            }
        });
    }

    /** Applies an effect to each item that is found, and answers the states that they had. */
    private Result forEach(QueueRef ref, List<ItemId> ids, Consumer<Found> effect) {
        if (queues.read(ref) == null) {
            return Result.noSuchQueue(ref);
        } else if (needsLoad(ref, ids)) {
            return Result.NOT_LOADED;
        }
        List<Optional<ItemState>> states = new ArrayList<>();
        for (ItemId id : ids) {
            Found found = find(ref, id);
            if (found == null) {
                states.add(Optional.empty());
            } else {
                states.add(Optional.of(found.state()));
                effect.accept(found);
            }
        }
        compact(ref);
        return new Result.Bytes(ItemCodec.states(states));
    }

    /** Returns null if all items whose checkpoints the retry drops are in the heap. */
    private @Nullable Result obstacleToRestart(RetryItems retry) {
        List<Found> restarted = retry.ids().stream()
                .distinct()
                .map(id -> find(retry.queue(), id))
                .filter(Objects::nonNull)
                .filter(found -> StoredCheckpoints.mayExist(found.item())
                        && (found.retryTarget() != null || found.stateInItsQueue() == ItemState.DELAYED))
                .toList();
        return obstacleToRewrite(restarted, "the items with checkpoints", "retry from the start");
    }

    /** Returns null if all these items are in the heap. The two texts name them and the command in a rejection. */
    @Nullable
    Result obstacleToRewrite(List<Found> rewritten, String items, String command) {
        long bytes = rewritten.stream()
                .mapToLong(found -> found.item().body().length())
                .sum();
        if (bytes > RetryFromStart.MAX_BYTES) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    "nothing was retried: " + items + " have " + bytes
                            + " bytes, and one " + command + " takes " + RetryFromStart.MAX_BYTES
                            + "; name fewer at once");
        }
        boolean waits = false;
        for (List<Found> ofQueue : rewritten.stream()
                .collect(Collectors.partitioningBy(Found::isDeadLetter))
                .values()) {
            waits |= !ofQueue.isEmpty()
                    && queues.wants()
                            .needToRewrite(
                                    ofQueue.get(0).queue(),
                                    ofQueue.stream().map(Found::item).toList());
        }
        for (Found found : rewritten) {
            if (found.queue().lacksChunkOf(found.item())) {
                return Result.noItem(Next.STALLED, found.queue());
            }
        }
        return waits ? Result.NOT_LOADED : null;
    }

    private Result retry(long stampNanos, RetryItems retry, boolean fromStart) {
        if (queues.read(retry.queue()) == null) {
            return Result.noSuchQueue(retry.queue());
        } else if (needsLoad(retry.queue(), retry.ids())) {
            return Result.NOT_LOADED;
        }
        Result obstacle = fromStart ? obstacleToRestart(retry) : null;
        if (obstacle != null) {
            return obstacle;
        }
        // An id that is named twice is retried once, and gets the same answer twice.
        Result result = queues.allOrNothing(Result::isRejected, () -> {
            List<Optional<ItemState>> states = new ArrayList<>();
            List<ItemId> ids = retry.ids();
            Map<ItemId, Integer> places = new TreeMap<>();
            for (int i = 0; i < ids.size(); i++) {
                int earlier = places.merge(ids.get(i), i, Math::min);
                Found found = earlier < i ? null : find(retry.queue(), ids.get(i));
                if (found == null) {
                    states.add(earlier < i ? states.get(earlier) : Optional.empty());
                    continue;
                }
                QueueRef target = found.retryTarget();
                states.add(Optional.of(target == null ? found.stateInItsQueue() : ItemState.DEAD));
                Result refusal = target == null
                        ? readyNow(stampNanos, found, fromStart)
                        : revive(stampNanos, found, target, retried(found.item(), fromStart));
                if (refusal != null) {
                    return refusal instanceof Result.Rejected full && full.reason() == Reason.LIMIT_EXCEEDED && i > 0
                            ? new Result.Rejected(
                                    full.reason(),
                                    "nothing was retried: with the items before " + ids.get(i) + ", " + full.hint())
                            : refusal;
                }
            }
            return new Result.Bytes(ItemCodec.states(states));
        });
        if (!(result instanceof Result.Rejected)) {
            compact(retry.queue());
        }
        return result;
    }

    /** Makes the item ready if it is delayed. Never refuses. */
    private @Nullable Result readyNow(long stampNanos, Found found, boolean fromStart) {
        StoredItem item = found.item();
        if (found.stateInItsQueue() == ItemState.DELAYED) {
            Delays.cutShort(queues.write(found.queue()), item, retried(item, fromStart), stampNanos);
        }
        return null;
    }

    /** Returns a dead letter to the end of a queue, with the stored bytes of {@code after}; null if it fits. */
    @Nullable
    Result revive(long stampNanos, Found found, QueueRef target, StoredItem after) {
        Queue to = queues.write(target);
        if (to == null) {
            return Result.noSuchQueue(target);
        }
        Queue from = queues.write(found.queue());
        StoredItem item = found.item();
        from.remove(item, Departure.RETRIED);
        ItemExtras extras = after.extras().withTtl(ItemExtras.NO_TTL).moved(from.idOf(item), false);
        return pushes.append(to, stampNanos, List.of(after.with(extras)));
    }

    StoredItem retried(StoredItem item, boolean fromStart) {
        if (fromStart && queues.follows(LevelRule.RESTART_KEEPS_SENT_SERIALS)) {
            return StoredCheckpoints.restarted(item, queues.store());
        }
        return fromStart ? StoredCheckpoints.without(item, queues.store()) : item;
    }

    void compact(QueueRef ref) {
        QueueView queue = queues.existing(ref);
        QueueView dead = deadLettersOf(queue);
        queues.write(queue).compact();
        if (dead != null) {
            queues.write(dead).compact();
        }
    }
}
