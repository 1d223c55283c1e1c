package org.ftqueue.statemachine.queue.state;

import java.util.Arrays;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Deadline;

/** Knows for each {@link Timer} in which queue something is due next. It is derived from the queues. */
final class Timers {
    private final QueueTable queues;
    private final TimerIndex[] indexes;

    /** No key expires later than this. */
    private long lastKeyEndNanos;

    Timers(QueueTable queues) {
        this.queues = queues;
        this.indexes = Arrays.stream(Timer.values())
                .map(timer -> new TimerIndex(queues, timer))
                .toArray(TimerIndex[]::new);
    }

    TimerIndex of(Timer timer) {
        return indexes[timer.ordinal()];
    }

    /** Notes all times of a queue. */
    void note(Integer id, Queue queue) {
        if (Timer.anyCanBeDue(queue)) {
            for (TimerIndex index : indexes) {
                index.note(id, queue);
            }
            lastKeyEndNanos = Math.max(lastKeyEndNanos, queue.keys().lastEndNanos());
        }
    }

    void remove(int queueId) {
        for (TimerIndex index : indexes) {
            index.remove(queueId);
        }
    }

    void clear() {
        for (TimerIndex index : indexes) {
            index.clear();
        }
    }

    /** Returns the replicated time at which an item is due next if all clocks go on alike, or {@link Deadline#NEVER}. */
    long nextNanos(long nowNanos) {
        long dayNanos = of(Timer.TIME_OF_DAY).nextNanos();
        long elapsedNanos =
                Math.min(of(Timer.DELAY).nextNanos(), of(Timer.EXPIRY).nextNanos());
        long next = Math.min(
                Math.min(of(Timer.UNREADY).nextNanos(), queues.elapsed().stampOf(elapsedNanos)),
                Math.min(of(Timer.PACE).nextNanos(), of(Timer.SQS).nextNanos()));
        next = Math.min(
                next, Math.min(of(Timer.DONE).nextNanos(), queues.batches().nextNanos()));
        next = Math.min(next, of(Timer.GROUP_PACE).nextNanos());
        return dayNanos == Deadline.NEVER
                ? next
                : Math.min(next, nowNanos + (dayNanos - queues.timeOfDay().nanos()));
    }

    /** Returns whether a key has yet to expire, or to be removed. Below level 3, time removes none. */
    boolean keysNeedTime(long nowNanos) {
        return of(Timer.KEY).nextNanos() != Deadline.NEVER
                && (queues.follows(LevelRule.KEYS_EXPIRE_BY_TIMER) || lastKeyEndNanos > nowNanos);
    }

    long heldBytes() {
        long bytes = 0;
        for (TimerIndex index : indexes) {
            bytes += index.heldBytes();
        }
        return bytes;
    }
}
