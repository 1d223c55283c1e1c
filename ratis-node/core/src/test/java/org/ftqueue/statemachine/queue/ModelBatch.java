package org.ftqueue.statemachine.queue;

import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.ItemId;

/** A batch of the {@link QueueModel}. Its pending members are searched for, and a member that is neither pending nor done has failed. */
final class ModelBatch {
    final int id;
    final BatchDefinition definition;

    /** The id of its parent; 0 for none. */
    final int parent;

    /** Stays open or closed while its members or its time limit block it. */
    BatchInfo.State state = BatchInfo.State.OPEN;

    boolean always;

    /** Whether its time limit has passed without ending it. */
    boolean overdue;

    long members;
    long done;

    /** Its time limit; once it is blocked, the next attempt; once it is finished, when it is forgotten. */
    long dueNanos;

    long pendingAtEnd;
    boolean timedOut;
    Optional<ItemId> followUp = Optional.empty();

    /** The name of the reason for which it is blocked, or empty. */
    String failure = "";

    ModelBatch(int id, BatchDefinition definition, int parent) {
        this.id = id;
        this.definition = definition;
        this.parent = parent;
        this.always = definition.always();
    }

    boolean isRunning() {
        return state == BatchInfo.State.OPEN || state == BatchInfo.State.CLOSED;
    }

    boolean isFinished() {
        return state == BatchInfo.State.FINISHED;
    }

    /** Returns an action that takes back what a transaction does to it from now on. */
    Runnable undo() {
        long membersBefore = members;
        long doneBefore = done;
        return () -> {
            members = membersBefore;
            done = doneBefore;
        };
    }
}
