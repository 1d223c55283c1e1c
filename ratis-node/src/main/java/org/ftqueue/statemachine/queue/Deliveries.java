package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Level;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.queue.Op;
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.QueueReplies;

/**
 * Items that are given out until their work is done. Leased, delayed and released are one thing: an item that is not ready before a
 * time. Nothing is remembered of old leases: a lease is good as long as its item has had no later delivery.
 */
final class Deliveries {
    /** The delay of an item that cannot become a dead letter, unless its worker asked for one. From level 3 on. */
    private static final long STRANDED_MILLIS = 60_000;

    private final QueueTable queues;
    private final QueueStateMachine.Changes changes;

    private final Schedule schedule;

    Deliveries(QueueTable queues, QueueStateMachine.Changes changes) {
        this.queues = queues;
        this.changes = changes;
        this.schedule = new Schedule(queues, queue -> queue.tracked().nextReadyNanos());
    }

    List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(
                        QueueOps.TAKE,
                        (access, take) -> access.each(take.queues(), (same, queue) -> same.needs(Right.TAKE, queue)),
                        (call, take) -> take(call.stampNanos(), take)),
                settlement(QueueOps.ACK, (ack, queue, item, stampNanos) -> queue.settle(item)),
                settlement(QueueOps.EXTEND, this::extend),
                settlement(
                        QueueOps.RELEASE,
                        (release, queue, item, stampNanos) ->
                                giveBack(queue, stampNanos, item, release.delayMillis(), isExhausted(queue, item))),
                settlement(
                        QueueOps.REJECT,
                        (reject, queue, item, stampNanos) -> giveBack(queue, stampNanos, item, 0, true)));
    }

    // ---- time

    /** When the leased and delayed items of each queue become ready. */
    Schedule schedule() {
        return schedule;
    }

    /** Makes items ready in the order of their times, or moves them away if they were given out too often. */
    void timePasses(long stampNanos) {
        schedule.runUntil(stampNanos, queue -> {
            StoredItem item = queue.tracked().nextReady();
            if (isExhausted(queue, item) && item.leaseHolds() && queues.isAt(Level.THIRD)) {
                giveBack(queue, stampNanos, item, 0, true);
            } else if (!isExhausted(queue, item) || !moveToDeadLetters(queue, stampNanos, item)) {
                setReady(queue, item, item);
            }
        });
    }

    // ---- taking

    private Result take(long stampNanos, Take take) {
        Queue first = null;
        for (QueueRef ref : take.queues()) {
            Queue queue = queues.read(ref);
            if (queue == null) {
                return Result.noSuchQueue(ref);
            }
            first = first == null && queue.readyCount() > 0 ? queue : first;
        }
        if (first == null) {
            return new Result.Rejected(
                    Reason.QUEUE_EMPTY,
                    take.queues().size() == 1
                            ? "queue '" + queues.read(take.queues().get(0)).label() + "' has no item that is ready"
                            : "none of the " + take.queues().size() + " queues has an item that is ready");
        }
        int room = QueueCommand.MAX_UNREADY - first.tracked().leasedCount();
        if (take.leaseMillis() > 0 && room <= 0) {
            return tooMany(first, first.tracked().leasedCount() + " leased");
        }
        int count = take.leaseMillis() > 0 ? Math.min(take.count(), room) : take.count();
        return take(queues.write(first.id()), count, take.leaseMillis(), stampNanos);
    }

    static Result tooMany(Queue queue, String what) {
        return new Result.Rejected(
                Reason.LIMIT_EXCEEDED,
                "queue '" + queue.label() + "' has " + what + " items of at most " + QueueCommand.MAX_UNREADY);
    }

    private Result take(Queue queue, int count, long leaseMillis, long stampNanos) {
        long untilNanos = stampNanos + TimeUnit.MILLISECONDS.toNanos(leaseMillis);
        List<Lease> leases = new ArrayList<>(Math.min(count, 16));
        List<Body> taken = new ArrayList<>(Math.min(count, 16));
        long bytes = 0;
        while (taken.size() < count && queue.readyCount() > 0) {
            if (!taken.isEmpty()
                    && !fitsOneAnswer(taken.size() + 1, bytes + queue.top().length())) {
                break;
            }
            StoredItem item = queue.lease(untilNanos);
            bytes += item.body().length();
            leases.add(new Lease(queue.id(), item.number(), item.deliveries()));
            taken.add(item.body());
            if (leaseMillis == 0) {
                queue.settle(item);
            }
        }
        if (leaseMillis > 0) {
            schedule.note(queue);
        }
        return new Result.Leased(leases, taken);
    }

    /** Below level 3 the leases are not counted, and the node that orders a take limits its count instead. */
    private boolean fitsOneAnswer(int items, long itemBytes) {
        long replyBytes = QueueReplies.BEFORE_ELEMENTS + (long) items * QueueReplies.BESIDE_LEASED_ITEM + itemBytes;
        return itemBytes <= QueueCommand.MAX_BATCH_BYTES
                && (replyBytes <= Envelope.MAX_COMMAND_BYTES || !queues.isAt(Level.THIRD));
    }

    // ---- settling

    /** The effect of a settlement whose lease is valid. */
    @FunctionalInterface
    private interface Settling<S> {
        void apply(S settlement, Queue queue, StoredItem item, long stampNanos);
    }

    private <S extends Settlement> Handler<S> settlement(Op<S, ?> op, Settling<S> effect) {
        return new Handler<>(
                op,
                (access, settlement) ->
                        access.needs(Right.TAKE, QueueRef.of(settlement.lease().queueId())),
                (call, settlement) -> settle(call.stampNanos(), settlement, effect));
    }

    private <S extends Settlement> Result settle(long stampNanos, S settlement, Settling<S> effect) {
        Lease lease = settlement.lease();
        Queue held = queues.read(lease.queueId());
        StoredItem item = held == null ? null : held.tracked().get(lease.item());
        if (item == null || !item.leaseHolds() || item.deliveries() != lease.delivery()) {
            return new Result.Rejected(
                    Reason.LEASE_LOST,
                    "lease " + lease + " is over: the item was settled, given to another worker, moved or purged");
        }
        effect.apply(settlement, queues.write(lease.queueId()), item, stampNanos);
        return Result.DONE;
    }

    private void extend(Extend extend, Queue queue, StoredItem item, long stampNanos) {
        queue.setUnready(item, item.extendedUntil(stampNanos + TimeUnit.MILLISECONDS.toNanos(extend.leaseMillis())));
        schedule.note(queue);
    }

    private static boolean isExhausted(Queue queue, StoredItem item) {
        int most = queue.options().maxDeliveries();
        return most > 0 && item.deliveries() >= most;
    }

    /**
     * Ends a lease. An item that should become a dead letter and cannot is delayed, or it would be first in its queue again and
     * block the others. At level 2 it is ready at once, as on replicas of FTQueue 0.2.0.
     */
    private void giveBack(Queue queue, long stampNanos, StoredItem item, long delayMillis, boolean dead) {
        if (dead && moveToDeadLetters(queue, stampNanos, item)) {
            return;
        }
        boolean stranded = dead && queues.isAt(Level.THIRD);
        long millis = stranded && delayMillis == 0 ? STRANDED_MILLIS : delayMillis;
        StoredItem released = item.releasedUntil(stampNanos + TimeUnit.MILLISECONDS.toNanos(millis));
        if (millis == 0 || (dead && !stranded)) {
            setReady(queue, item, released);
        } else {
            queue.setUnready(item, released);
            schedule.note(queue);
        }
    }

    private void setReady(Queue queue, StoredItem before, StoredItem after) {
        queue.setReady(before, after);
        changes.itemsArrived(queue.id());
    }

    /** False if the queue for dead letters has no room or cannot be made: no item is dropped. */
    private boolean moveToDeadLetters(Queue queue, long stampNanos, StoredItem item) {
        Optional<Label> label = queue.deadLetters().filter(dead -> !dead.equals(queue.label()));
        if (label.isEmpty()) {
            return false;
        }
        Queue dead = queues.write(QueueRef.of(label.get()));
        if (dead == null) {
            // Its own dead-letter queue, so that an item that is dead stays where it is looked for.
            dead = queues.create(label.get(), new QueueOptions(0, label)).orElse(null);
        }
        if (dead == null || queues.refusal(dead, 1, item.body().length()) != null) {
            return false;
        }
        queue.settle(item);
        dead.notePush(stampNanos);
        dead.push(item.body());
        changes.itemsArrived(dead.id());
        return true;
    }
}
