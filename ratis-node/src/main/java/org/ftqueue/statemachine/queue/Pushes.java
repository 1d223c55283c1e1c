package org.ftqueue.statemachine.queue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/**
 * Adds items to queues, and deduplicates pushes by their keys.
 *
 * <p>From level 3 on, expired keys are removed as time passes. At level 2 they stay until the next push with a key to their queue,
 * because replicas of FTQueue 0.2.0 do so.
 */
final class Pushes {
    private final QueueTable queues;
    private final ItemStore store;
    private final Deliveries deliveries;
    private final QueueStateMachine.Changes changes;
    private final Schedule keyEnds;

    /** No key expires later than this. Derived. */
    private long lastKeyEndNanos;

    Pushes(QueueTable queues, ItemStore store, Deliveries deliveries, QueueStateMachine.Changes changes) {
        this.queues = queues;
        this.store = store;
        this.deliveries = deliveries;
        this.changes = changes;
        this.keyEnds = new Schedule(queues, queue -> queue.keys().firstEndNanos());
    }

    List<Handler<?>> handlers() {
        Handler.Rule<Push> rule = (access, push) -> access.needs(Right.PUSH, push.queue());
        return List.of(
                new Handler<>(QueueOps.PUSH, rule, this::push), new Handler<>(QueueOps.PUSH_WITH, rule, this::push));
    }

    private Result push(Handler.Call call, Push push) {
        long stampNanos = call.stampNanos();
        Queue queue = queues.write(push.queue());
        if (queue == null) {
            return Result.noSuchQueue(push.queue());
        }
        PushOptions options = push.options();
        Label key = options.key().orElse(null);
        boolean storedBefore = key != null && queue.keys().holds(key, stampNanos);
        if (storedBefore && queues.isAt(Level.THIRD)) {
            return Result.number(QueueCommand.STORED_BEFORE);
        }
        Result refusal = queues.refusal(queue, push.items().size(), bytes(push.items()));
        if (refusal != null) {
            return refusal;
        }
        if (key != null && !queues.isAt(Level.THIRD)) {
            queue.keys().forgetUntil(stampNanos);
        }
        if (storedBefore) {
            return Result.number(QueueCommand.STORED_BEFORE);
        }
        refusal = limitRefusal(queue, push);
        if (refusal != null) {
            return refusal;
        }
        add(queue, stampNanos, push.items(), options.delayMillis());
        if (key != null) {
            queue.keys().add(key, stampNanos + TimeUnit.MILLISECONDS.toNanos(options.keyMillis()));
            schedule(queue);
        }
        return Result.number(queue.readyCount());
    }

    private static long bytes(List<byte[]> items) {
        long bytes = 0;
        for (int i = 0; i < items.size(); i++) {
            bytes += items.get(i).length;
        }
        return bytes;
    }

    /** Returns null if the queue may have one more key and these delayed items. */
    private static @Nullable Result limitRefusal(Queue queue, Push push) {
        if (push.options().key().isPresent() && queue.keys().size() >= QueueCommand.MAX_PUSH_KEYS) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    "queue '" + queue.label() + "' remembers " + QueueCommand.MAX_PUSH_KEYS + " keys");
        }
        int delayed = queue.tracked().delayedCount();
        return push.options().delayMillis() > 0 && delayed + push.items().size() > QueueCommand.MAX_UNREADY
                ? Deliveries.tooMany(queue, delayed + " delayed")
                : null;
    }

    private void add(Queue queue, long stampNanos, List<byte[]> items, long delayMillis) {
        if (delayMillis > 0) {
            long readyAtNanos = stampNanos + TimeUnit.MILLISECONDS.toNanos(delayMillis);
            items.forEach(item -> queue.pushDelayed(store.add(item), readyAtNanos));
            deliveries.schedule().note(queue);
            return;
        }
        noteAge(queue, stampNanos);
        queue.push(items);
        changes.itemsArrived(queue.id());
    }

    private void noteAge(Queue queue, long stampNanos) {
        if (queues.isAt(Level.SECOND)) {
            queue.notePush(stampNanos);
        }
    }

    /** Adds items that come from another queue, all or none. Returns null if they fit. */
    @Nullable
    Result append(Queue queue, long stampNanos, List<Body> items) {
        Result refusal = queues.refusal(
                queue, items.size(), items.stream().mapToLong(Body::length).sum());
        if (refusal == null) {
            noteAge(queue, stampNanos);
            items.forEach(queue::push);
            changes.itemsArrived(queue.id());
        }
        return refusal;
    }

    // ---- time

    /** Must be called for a queue that has new keys, also from a snapshot. */
    void schedule(Queue queue) {
        keyEnds.note(queue);
        lastKeyEndNanos = Math.max(lastKeyEndNanos, queue.keys().lastEndNanos());
    }

    /** When the keys of each queue expire. */
    Schedule keyEnds() {
        return keyEnds;
    }

    void timePasses(long stampNanos) {
        if (queues.isAt(Level.THIRD)) {
            keyEnds.runUntil(stampNanos, queue -> queue.keys().forgetFirst());
        }
    }

    /** Returns whether a key has yet to expire, or to be removed. */
    boolean needsTime(long stampNanos) {
        return keyEnds.nextNanos() != Schedule.NEVER && (queues.isAt(Level.THIRD) || lastKeyEndNanos > stampNanos);
    }
}
