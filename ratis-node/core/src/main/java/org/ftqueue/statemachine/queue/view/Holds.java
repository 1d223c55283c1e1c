package org.ftqueue.statemachine.queue.view;

import java.util.Iterator;
import java.util.Optional;
import org.ftqueue.api.GroupHold;
import org.ftqueue.api.Label;
import org.ftqueue.api.Right;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.queue.items.Hold;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/** Shows the groups of a queue that wait for dead letters. */
final class Holds {
    /** Bounds the cost of a diagnosis, however many groups are held. */
    private static final int MOST_COMPARED = 64;

    private Holds() {}

    /** Returns the oldest of the first few holds; empty if no group is held. */
    static Optional<Hold> oldest(QueueView queue) {
        Hold oldest = queue.heldGroups().first();
        if (oldest == null) {
            return Optional.empty();
        }
        Iterator<Hold> holds = queue.heldGroups().all().iterator();
        for (int seen = 0; seen < MOST_COMPARED && holds.hasNext(); seen++) {
            Hold hold = holds.next();
            oldest = hold.sinceNanos() < oldest.sinceNanos() ? hold : oldest;
        }
        return Optional.of(oldest);
    }

    /** Returns a hold as this caller may see it. {@code deadLetters} is the queue that has the dead letter. */
    static GroupHold shown(QueueView queue, Hold hold, @Nullable QueueView deadLetters, Permissions caller) {
        Label listedIn = deadLetters != null
                        && !queue.deadLetters().equals(Optional.of(deadLetters.label()))
                        && caller.has(Right.READ, deadLetters.label())
                ? deadLetters.label()
                : queue.label();
        return new GroupHold(queue.label(), hold.group(), hold.id(), listedIn);
    }
}
