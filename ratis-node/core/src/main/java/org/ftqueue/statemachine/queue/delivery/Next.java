package org.ftqueue.statemachine.queue.delivery;

import java.util.Objects;
import org.ftqueue.api.Label;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueView;

/** What a consumer finds at the front of a queue: an item, or the reason why it gets none. */
public enum Next {
    /** The next item is in the heap. Only then may it be read or removed. */
    ITEM,
    /** The request must wait until the leader has loaded its items. */
    NEEDS_LOAD,
    /** The next item is in a chunk of which the leader has found no good copy. */
    STALLED,
    PAUSED,
    MAX_LEASED,
    RATE,
    /** Each group of a fair queue that has ready items is at a limit, and at least one at that on leased items. */
    GROUP_MAX_LEASED,
    /** Each group of a fair queue that has ready items has used up its rate. */
    GROUP_RATE,
    /** Each group of a fair queue that has ready items is paused. */
    GROUP_PAUSED,
    /** The next item has expired, because more items expired at once than one log entry removes. */
    EXPIRING,
    /** The queue is becoming fair, and the item that could come next has not joined the turns yet. */
    CONVERTING,

    /** The {@link GroupSearch} has not found the next item yet. */
    SEARCHING,
    /** The search has reached the limit that a leader has set for lack of heap or disk space. */
    SEARCH_STOPPED,
    /** Each ready item waits for an earlier item of its group. */
    HELD_BACK,
    EMPTY;

    /** Returns whether a consumer gets an item, at once or after a load. */
    public boolean delivers() {
        return this == ITEM || this == NEEDS_LOAD;
    }

    /** Returns whether it is known which item comes next, in the heap or on disk. */
    boolean isKnown() {
        return delivers() || this == STALLED;
    }

    /** Returns one line on why the queue delivers nothing. Replicas compare it, so a changed wording needs a new level. */
    public String hint(QueueView queue) {
        Label label = queue.label();
        return switch (this) {
            case ITEM, NEEDS_LOAD -> throw new IllegalStateException("queue '" + label + "' delivers an item");
            case STALLED -> RejectionHints.of(Obstacle.STALLED, label, String.valueOf(queue.missingChunk()));
            case PAUSED -> RejectionHints.of(Obstacle.PAUSED, label, "");
            case MAX_LEASED ->
                RejectionHints.of(
                        Obstacle.MAX_LEASED,
                        label,
                        String.valueOf(queue.settings().maxLeased()));
            case RATE ->
                RejectionHints.of(
                        Obstacle.RATE, label, String.valueOf(queue.settings().rate()));
            case GROUP_MAX_LEASED -> ofGroups(queue, Turns.Line.MAX_LEASED);
            case GROUP_RATE -> ofGroups(queue, Turns.Line.RATE);
            case GROUP_PAUSED -> RejectionHints.of(Obstacle.PAUSED_GROUP, label, "");
            case EXPIRING -> "expired items are being removed; " + SEARCHING.hint(queue);
            case CONVERTING -> "its backlog is being sorted by group; " + SEARCHING.hint(queue);
            case SEARCHING -> RejectionHints.of(Obstacle.SEARCHING, label, "");
            case SEARCH_STOPPED ->
                "the heap or the disk has no space for more than " + queue.mostHeldBack()
                        + " items behind blocked groups; until these go on, " + SEARCHING.hint(queue);
            case HELD_BACK ->
                RejectionHints.of(queue.heldGroups().size() > 0 ? Obstacle.HELD_GROUP : Obstacle.GROUPS, label, "");
            case EMPTY -> "queue '" + label + "' is empty";
        };
    }

    /** Ends as the hint of the queue's own limit does, so that clients of every version wait. */
    private static String ofGroups(QueueView queue, Turns.Line line) {
        Turns turns = Objects.requireNonNull(queue.turns());
        FairGroup group = turns.in(line).next();
        return "each group with ready items is at a limit; the next group of "
                + (line == Turns.Line.RATE
                        ? RejectionHints.of(Obstacle.RATE, queue.label(), String.valueOf(turns.rateOf(group)))
                        : RejectionHints.of(
                                Obstacle.MAX_LEASED, queue.label(), String.valueOf(turns.maxLeasedOf(group))));
    }
}
