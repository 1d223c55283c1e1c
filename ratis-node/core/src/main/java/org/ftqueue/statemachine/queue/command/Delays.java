package org.ftqueue.statemachine.queue.command;

import java.util.concurrent.TimeUnit;
import org.ftqueue.api.PushOptions;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Begins and ends the delays of pushes. The time to live and the retention period of an item begin when it is first ready. */
public record Delays(QueueTable queues, Bookkeeping bookkeeping) {

    /** Returns whether a push with these options stores items that are not ready. */
    boolean delays(PushOptions options) {
        return options.delayMillis() > 0
                || (options.dueAt().isPresent()
                        && options.dueAt().get().toEpochMilli()
                                > queues.timeOfDay().millis());
    }

    /** Returns a new item with the delay or date of its push. It is given as ready now, with the length of its time to live. */
    StoredItem timed(StoredItem item, PushOptions options) {
        long stampNanos = item.readyAtNanos();
        long delayNanos = TimeUnit.MILLISECONDS.toNanos(options.delayMillis());
        if (!delays(options)) {
            return livingFrom(item, queues.elapsed().nanosAt(stampNanos));
        } else if (options.dueAt().isPresent()) {
            return item.delayedUntil(
                    StoredItem.TIME_OF_DAY,
                    TimeUnit.MILLISECONDS.toNanos(options.dueAt().get().toEpochMilli()));
        }
        return queues.follows(LevelRule.OUTAGES_COUNT)
                ? item.delayedUntil(StoredItem.ELAPSED, queues.elapsed().nanosAt(stampNanos) + delayNanos)
                : item.releasedUntil(stampNanos + delayNanos);
    }

    /**
     * Makes the items ready whose delay or date has come.
     *
     * @param beforeNanos replicated time of the entry before. No item counts as ready before it, so an outage shortens no retention
     */
    public void timePasses(long beforeNanos, long stampNanos) {
        long elapsedNanos = queues.elapsed().nanosAt(stampNanos);
        bookkeeping.runDue(Timer.DELAY, elapsedNanos, queue -> {
            StoredItem item = queue.tracked().next(Due.DELAY);
            long readyAtNanos = Math.max(beforeNanos, queues.elapsed().stampOf(item.readyAtNanos()));
            end(queue, item, item.releasedUntil(readyAtNanos), item.readyAtNanos());
        });
        long dayNanos = queues.timeOfDay().nanos();
        bookkeeping.runDue(Timer.TIME_OF_DAY, dayNanos, queue -> {
            StoredItem item = queue.tracked().next(Due.TIME_OF_DAY);
            long lateNanos = queues.follows(LevelRule.OUTAGES_COUNT) ? dayNanos - item.readyAtNanos() : 0;
            end(queue, item, item.releasedUntil(stampNanos), elapsedNanos - lateNanos);
        });
    }

    /** Makes an item ready whose lease or delay in replicated time is over; {@code after} is its new record. */
    static void endInReplicatedTime(Queue queue, StoredItem item, StoredItem after) {
        if (item.awaitsDelayOfPush()) {
            end(queue, item, after, queue.elapsed().nanosAt(item.readyAtNanos()));
        } else {
            queue.makeReady(item, after);
        }
    }

    /** Makes any delayed item ready now, with the stored bytes of {@code after}. A time to live that would be over by then is lifted. */
    static void cutShort(Queue queue, StoredItem item, StoredItem after, long stampNanos) {
        long outageNanos = queue.elapsed().outageNanos();
        StoredItem ready = after.releasedUntil(stampNanos);
        if (item.extras().expires()) {
            long leftNanos = item.ttlOnceReadyNanos(outageNanos);
            ready = ready.with(
                    ready.extras().withTtl(leftNanos == Expiries.OVER ? ItemExtras.NO_TTL : leftNanos + outageNanos));
        }
        if (item.awaitsDelayOfPush()) {
            queue.makeFirstReady(item, ready);
        } else {
            queue.makeReady(item, ready);
        }
    }

    private static void end(Queue queue, StoredItem item, StoredItem ready, long dueElapsedNanos) {
        queue.makeFirstReady(item, livingFrom(ready, dueElapsedNanos));
    }

    /** Returns a ready item whose time to live, if it has one, begins at this elapsed time. */
    private static StoredItem livingFrom(StoredItem item, long elapsedNanos) {
        return item.extras().expires()
                ? item.expiringAt(elapsedNanos + item.extras().ttlNanos())
                : item;
    }
}
