package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.wire.WorkCodec;

/**
 * Items that are given out until their work is done. Leased, delayed and released are one thing: an item that is not ready before a
 * time. Nothing is remembered of old leases: a lease is good as long as its item has had no later delivery.
 */
final class Deliveries {
    /** The delay of an item that cannot become a dead letter, unless its worker asked for one. From level 3 on. */
    private static final long STRANDED_MILLIS = 60_000;

    private static final byte[] NOTHING = new byte[0];

    private final QueueTable queues;
    private final QueueStateMachine.Changes changes;

    private final Schedule schedule;

    Deliveries(QueueTable queues, QueueStateMachine.Changes changes) {
        this.queues = queues;
        this.changes = changes;
        this.schedule = new Schedule(queues, queue -> queue.tracked().nextReadyNanos());
    }

    // ---- time

    /** When the leased and delayed items of each queue become ready. */
    Schedule schedule() {
        return schedule;
    }

    /** Makes items ready in the order of their times, or moves them away if they were given out too often. */
    void timePasses(long stampNanos) {
        schedule.runUntil(stampNanos, queue -> {
            TrackedItem item = queue.tracked().nextReady();
            if (isExhausted(queue, item) && item.leaseHolds() && queues.isAt(Level.THIRD)) {
                giveBack(queue, stampNanos, item, 0, true);
            } else if (!isExhausted(queue, item) || !moveToDeadLetters(queue, stampNanos, item)) {
                setReady(queue, item, item);
            }
        });
    }

    // ---- taking

    Outcome take(Position at, long stampNanos, Take take) {
        Queue first = null;
        for (QueueRef ref : take.queues()) {
            Queue queue = queues.read(ref);
            if (queue == null) {
                return QueueStateMachine.noSuchQueue(at, ref);
            }
            first = first == null && queue.readyCount() > 0 ? queue : first;
        }
        if (first == null) {
            return Outcome.rejected(
                    at,
                    Reason.QUEUE_EMPTY,
                    take.queues().size() == 1
                            ? "queue '" + queues.read(take.queues().get(0)).label() + "' has no item that is ready"
                            : "none of the " + take.queues().size() + " queues has an item that is ready");
        }
        int room = QueueCommand.MAX_UNREADY - first.tracked().leasedCount();
        if (take.leaseMillis() > 0 && room <= 0) {
            return tooMany(at, first, first.tracked().leasedCount() + " leased");
        }
        return new Outcome.Applied(
                at,
                WorkCodec.leasedItems(take(
                        queues.write(first.id()),
                        take.leaseMillis() > 0 ? Math.min(take.count(), room) : take.count(),
                        take.leaseMillis(),
                        stampNanos)));
    }

    static Outcome tooMany(Position at, Queue queue, String what) {
        return Outcome.rejected(
                at,
                Reason.LIMIT_EXCEEDED,
                "queue '" + queue.label() + "' has " + what + " items of at most " + QueueCommand.MAX_UNREADY);
    }

    private List<LeasedItem> take(Queue queue, int count, long leaseMillis, long stampNanos) {
        long untilNanos = stampNanos + TimeUnit.MILLISECONDS.toNanos(leaseMillis);
        List<LeasedItem> taken = new ArrayList<>(Math.min(count, 16));
        long bytes = 0;
        while (taken.size() < count && queue.readyCount() > 0) {
            if (!taken.isEmpty() && !fitsOneAnswer(taken.size() + 1, bytes + queue.firstLength())) {
                break;
            }
            TrackedItem item = queue.lease(untilNanos);
            bytes += item.item().length;
            taken.add(new LeasedItem(new Lease(queue.id(), item.number(), item.deliveries()), item.item()));
            if (leaseMillis == 0) {
                queue.settle(item);
            }
        }
        if (leaseMillis > 0) {
            schedule.note(queue);
        }
        return taken;
    }

    /** Below level 3 the leases are not counted, and the node that orders a take limits its count instead. */
    private boolean fitsOneAnswer(int items, long itemBytes) {
        long replyBytes = WorkCodec.BEFORE_LEASED_ITEMS + (long) items * WorkCodec.BESIDE_LEASED_ITEM + itemBytes;
        return itemBytes <= QueueCommand.MAX_BATCH_BYTES
                && (replyBytes <= Envelope.MAX_COMMAND_BYTES || !queues.isAt(Level.THIRD));
    }

    // ---- settling

    Outcome settle(Position at, long stampNanos, Settlement settlement) {
        Lease lease = settlement.lease();
        Queue held = queues.read(lease.queueId());
        TrackedItem item = held == null ? null : held.tracked().get(lease.item());
        if (item == null || !item.leaseHolds() || item.deliveries() != lease.delivery()) {
            return Outcome.rejected(
                    at,
                    Reason.LEASE_LOST,
                    "lease " + lease + " is over: the item was settled, given to another worker, moved or purged");
        }
        Queue queue = queues.write(lease.queueId());
        if (settlement instanceof Extend extend) {
            queue.setUnready(
                    item, item.extendedUntil(stampNanos + TimeUnit.MILLISECONDS.toNanos(extend.leaseMillis())));
            schedule.note(queue);
        } else if (settlement instanceof Release release) {
            giveBack(queue, stampNanos, item, release.delayMillis(), isExhausted(queue, item));
        } else if (settlement instanceof QueueCommand.Acknowledge) {
            queue.settle(item);
        } else {
            giveBack(queue, stampNanos, item, 0, true);
        }
        return new Outcome.Applied(at, NOTHING);
    }

    private static boolean isExhausted(Queue queue, TrackedItem item) {
        int most = queue.options().maxDeliveries();
        return most > 0 && item.deliveries() >= most;
    }

    /**
     * Ends a lease. An item that should become a dead letter and cannot is delayed, or it would be first in its queue again and
     * block the others. At level 2 it is ready at once, as on replicas of FTQueue 0.2.0.
     */
    private void giveBack(Queue queue, long stampNanos, TrackedItem item, long delayMillis, boolean dead) {
        if (dead && moveToDeadLetters(queue, stampNanos, item)) {
            return;
        }
        boolean stranded = dead && queues.isAt(Level.THIRD);
        long millis = stranded && delayMillis == 0 ? STRANDED_MILLIS : delayMillis;
        TrackedItem released = item.releasedUntil(stampNanos + TimeUnit.MILLISECONDS.toNanos(millis));
        if (millis == 0 || (dead && !stranded)) {
            setReady(queue, item, released);
        } else {
            queue.setUnready(item, released);
            schedule.note(queue);
        }
    }

    private void setReady(Queue queue, TrackedItem before, TrackedItem after) {
        queue.setReady(before, after);
        changes.itemsArrived(queue.id());
    }

    /** False if the queue for dead letters has no room or cannot be made: no item is dropped. */
    private boolean moveToDeadLetters(Queue queue, long stampNanos, TrackedItem item) {
        Optional<Label> label = queue.deadLetters().filter(dead -> !dead.equals(queue.label()));
        if (label.isEmpty()) {
            return false;
        }
        Queue dead = queues.write(QueueRef.of(label.get()));
        if (dead == null) {
            // Its own dead-letter queue, so that an item that is dead stays where it is looked for.
            dead = queues.create(label.get(), new QueueOptions(0, label)).orElse(null);
        }
        if (dead == null || queues.refusal(Position.NONE, dead, 1, item.item().length) != null) {
            return false;
        }
        queue.settle(item);
        dead.notePush(stampNanos);
        dead.push(List.of(item.item()));
        changes.itemsArrived(dead.id());
        return true;
    }
}
