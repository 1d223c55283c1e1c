package org.ftqueue.statemachine.queue.state;

import java.util.List;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.items.TimeOfDay;

/** Knows for each clock in which queue an item is due next. It is derived from the queues. */
public final class Timers {
    private final Schedule unready;
    private final Schedule byTimeOfDay;
    private final Schedule expiring;
    private final Schedule paced;
    private final Schedule sqs;
    private final TimeOfDay timeOfDay;

    public Timers(QueueTable queues) {
        unready = new Schedule(queues, queue -> queue.tracked().nextReadyNanos());
        byTimeOfDay = new Schedule(queues, queue -> queue.tracked().nextTimeOfDayNanos());
        expiring = new Schedule(queues, queue -> queue.tracked().nextExpiryNanos());
        paced = new Schedule(queues, queue -> queue.pace().wakeAtNanos());
        sqs = new Schedule(queues, queue -> queue.sqs().dueNanos());
        timeOfDay = queues.timeOfDay();
    }

    /** Leases and delays, in replicated time. */
    public Schedule unready() {
        return unready;
    }

    /** Pushes for a time of day, in nanoseconds since 1970. */
    public Schedule byTimeOfDay() {
        return byTimeOfDay;
    }

    /** Times to live, in replicated time. */
    public Schedule expiring() {
        return expiring;
    }

    /** Rates that allow a delivery again, in replicated time. */
    Schedule paced() {
        return paced;
    }

    /** Steps of move tasks and of retention, in replicated time. */
    public Schedule sqs() {
        return sqs;
    }

    public List<Schedule> all() {
        return List.of(unready, byTimeOfDay, expiring, paced, sqs);
    }

    /** Must be called after a queue got a tracked item, or one of its items changed its state. */
    public void note(Queue queue) {
        unready.note(queue);
        byTimeOfDay.note(queue);
        expiring.note(queue);
    }

    /** Returns the replicated time at which an item is due next if both clocks go on alike, or {@link Deadline#NEVER}. */
    public long nextNanos(long nowNanos) {
        long dayNanos = byTimeOfDay.nextNanos();
        long next = Math.min(
                Math.min(unready.nextNanos(), expiring.nextNanos()), Math.min(paced.nextNanos(), sqs.nextNanos()));
        return dayNanos == Deadline.NEVER ? next : Math.min(next, nowNanos + (dayNanos - timeOfDay.nanos()));
    }

    public long heldBytes() {
        return unready.heldBytes()
                + byTimeOfDay.heldBytes()
                + expiring.heldBytes()
                + paced.heldBytes()
                + sqs.heldBytes();
    }
}
