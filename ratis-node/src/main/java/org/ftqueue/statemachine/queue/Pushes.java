package org.ftqueue.statemachine.queue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Adds items to queues, and deduplicates pushes by their keys.
 *
 * <p>From level 3 on, expired keys are removed as time passes. At level 2 they stay until the next push with a key to their queue,
 * because replicas of FTQueue 0.2.0 do so.
 */
final class Pushes {
    private final QueueTable queues;
    private final Deliveries deliveries;
    private final QueueStateMachine.Changes changes;
    private final Schedule keyEnds;

    /** No key expires later than this. Derived. */
    private long lastKeyEndNanos;

    Pushes(QueueTable queues, Deliveries deliveries, QueueStateMachine.Changes changes) {
        this.queues = queues;
        this.deliveries = deliveries;
        this.changes = changes;
        this.keyEnds = new Schedule(queues, queue -> queue.keys().firstEndNanos());
    }

    Outcome push(Position at, long stampNanos, Push push) {
        Queue queue = queues.write(push.queue());
        if (queue == null) {
            return QueueStateMachine.noSuchQueue(at, push.queue());
        }
        PushOptions options = push.options();
        Label key = options.key().orElse(null);
        boolean storedBefore = key != null && queue.keys().holds(key, stampNanos);
        if (storedBefore && queues.isAt(Level.THIRD)) {
            return QueueStateMachine.number(at, QueueCommand.STORED_BEFORE);
        }
        Outcome refusal = queues.refusal(at, queue, push.items().size(), bytes(push.items()));
        if (refusal != null) {
            return refusal;
        }
        if (key != null && !queues.isAt(Level.THIRD)) {
            queue.keys().forgetUntil(stampNanos);
        }
        if (storedBefore) {
            return QueueStateMachine.number(at, QueueCommand.STORED_BEFORE);
        }
        refusal = limitRefusal(at, queue, push);
        if (refusal != null) {
            return refusal;
        }
        add(queue, stampNanos, push.items(), options.delayMillis());
        if (key != null) {
            queue.keys().add(key, stampNanos + TimeUnit.MILLISECONDS.toNanos(options.keyMillis()));
            schedule(queue);
        }
        return QueueStateMachine.number(at, queue.readyCount());
    }

    private static long bytes(List<byte[]> items) {
        long bytes = 0;
        for (byte[] item : items) {
            bytes += item.length;
        }
        return bytes;
    }

    /** Returns null if the queue may have one more key and these delayed items. */
    private static @Nullable Outcome limitRefusal(Position at, Queue queue, Push push) {
        if (push.options().key().isPresent() && queue.keys().size() >= QueueCommand.MAX_PUSH_KEYS) {
            return Outcome.rejected(
                    at,
                    Reason.LIMIT_EXCEEDED,
                    "queue '" + queue.label() + "' remembers " + QueueCommand.MAX_PUSH_KEYS + " keys");
        }
        int delayed = queue.tracked().delayedCount();
        return push.options().delayMillis() > 0 && delayed + push.items().size() > QueueCommand.MAX_UNREADY
                ? Deliveries.tooMany(at, queue, delayed + " delayed")
                : null;
    }

    private void add(Queue queue, long stampNanos, List<byte[]> items, long delayMillis) {
        if (delayMillis > 0) {
            queue.pushDelayed(items, stampNanos + TimeUnit.MILLISECONDS.toNanos(delayMillis));
            deliveries.schedule().note(queue);
            return;
        }
        if (queues.isAt(Level.SECOND)) {
            queue.notePush(stampNanos);
        }
        queue.push(items);
        changes.itemsArrived(queue.id());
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
