package org.ftqueue.statemachine.queue.state;

import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.items.QueueKind;

/** The kinds of things that become due in a queue. They go by replicated time, unless they name another clock. */
public enum Timer {
    /** A lease or a retry delay ends, or the delay of a push from below level 9. */
    UNREADY,
    /** An item that was pushed for a time of day becomes ready; in nanoseconds since 1970. */
    TIME_OF_DAY,
    /** The time to live of a ready item ends; in elapsed time. */
    EXPIRY,
    /** The key of a push expires. */
    KEY,
    /** The queue's rate allows a delivery again. */
    PACE,

    /** The rate of a group of a fair queue allows a delivery again, or is forgotten. */
    GROUP_PACE,
    /** An SQS move task or retention period has its next step. */
    SQS,
    /** The oldest done items have been kept for their time. */
    DONE,
    /** The delay of a push ends; in elapsed time. */
    DELAY;

    /** Returns when the next thing of this kind is due in the queue, or {@link Deadline#NEVER}. */
    long dueNanos(QueueView queue) {
        return switch (this) {
            case UNREADY -> queue.tracked().nextNanos(Due.READY);
            case TIME_OF_DAY -> queue.tracked().nextNanos(Due.TIME_OF_DAY);
            case EXPIRY -> queue.tracked().nextNanos(Due.EXPIRY);
            case DELAY -> queue.tracked().nextNanos(Due.DELAY);
            case KEY -> queue.keys().firstEndNanos();
            case PACE -> queue.pace().wakeAtNanos();
            case GROUP_PACE -> queue.tracked().groupDueNanos();
            case DONE -> DoneItems.dueNanos(queue);
            case SQS -> queue.sqs().dueNanos();
        };
    }

    /** Returns false if no kind can be due in the queue. Each command asks, and this is faster than asking every kind. */
    static boolean anyCanBeDue(Queue queue) {
        return queue.tracked().size() > 0
                || queue.keys().size() > 0
                || queue.pace().wakeAtNanos() != Deadline.NEVER
                || queue.tracked().groupDueNanos() != Deadline.NEVER
                || queue.sqs().isUsed()
                || queue.holdsDone();
    }

    /** Returns how many things of this kind one entry handles in the queue. The other tenants of a fair queue wait meanwhile. */
    int mostSteps(QueueView queue) {
        return this == EXPIRY && queue.kind() == QueueKind.FAIR && queue.follows(LevelRule.FAIR_WORK_IN_SMALL_STEPS)
                ? FairSteps.MOST_EXPIRIES
                : TimerIndex.MAX_STEPS;
    }
}
