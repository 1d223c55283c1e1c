package org.ftqueue.it.check.job;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.EventLine;
import org.ftqueue.it.check.work.WorkEvent;

/** One item of the {@link JobModel}, which alone changes it. */
final class Job {
    /** A history does not show when a lease or a delay ends, so a leased or delayed job may be ready in the cluster. */
    enum State {
        /** The follow-up of a batch that has not ended. */
        PLANNED,
        READY,
        DELAYED,
        LEASED,
        DEAD,
        ACKNOWLEDGED,
        POPPED,
        DELETED,
        CANCELLED;

        boolean isInQueue() {
            return this == READY || this == DELAYED || this == LEASED;
        }

        /** Returns whether the cluster may show a job of this state in that one. */
        boolean canShowAs(ItemState shown) {
            return switch (this) {
                case READY -> shown == ItemState.READY;
                case DELAYED -> shown == ItemState.READY || shown == ItemState.DELAYED;
                case LEASED -> shown == ItemState.READY || shown == ItemState.LEASED;
                case DEAD -> shown == ItemState.DEAD;
                case ACKNOWLEDGED -> shown == ItemState.DONE;
                case PLANNED, POPPED, DELETED, CANCELLED -> false;
            };
        }

        /** The same for the word of a status, which can also be {@code cancelled}. */
        boolean canShowAs(String word) {
            return word.equals("cancelled") ? this == CANCELLED : canShowAs(EventLine.state(word));
        }

        /** Returns whether a job of this state is in its queue or is a dead letter. */
        boolean isStored() {
            return isInQueue() || this == DEAD;
        }
    }

    final Tenant tenant;
    int value;
    State state = State.PLANNED;
    /** The step of the model at which it came into its queue. */
    long arrivedAt;

    Optional<String> uniqueKey = Optional.empty();
    /** Whether it keeps that key at its first delivery. */
    boolean untilDone;

    Optional<Batch> memberOf = Optional.empty();
    Optional<Batch> followUpOf = Optional.empty();

    /** Empty unless the cluster has answered that it keeps the result. */
    Optional<Integer> result = Optional.empty();

    /** Its checkpoints and its progress, by name. */
    final Map<String, Integer> saved = new HashMap<>();
    /** The id that each of its remembered calls has pushed, by the name of the call. */
    final Map<String, ItemId> calls = new HashMap<>();

    /** The last lease that was given. */
    Optional<Lease> lease = Optional.empty();

    /** The lease does not expire before this time of the history. */
    long leasedUntilNanos;

    /** Once it is acknowledged or cancelled, it does not expire before this time. A node rounds that down to a millisecond. */
    long keptUntilNanos;

    Job(Tenant tenant, int value) {
        this.tenant = tenant;
        this.value = value;
    }

    /** Returns whether it came before its queue was fair. */
    boolean predatesFairness() {
        return arrivedAt < tenant.queue.fairSince;
    }

    /** Returns whether it certainly takes part in the turns. */
    boolean hasJoinedTurns() {
        return !predatesFairness() || arrivedAt <= tenant.queue.convertedThrough;
    }

    /** Returns whether this lease may settle it. An expired lease may, until the next delivery. */
    boolean isHeldBy(Lease other) {
        return state == State.LEASED && lease.equals(Optional.of(other));
    }

    /** Returns whether its lease cannot have expired at an event. Replicated time is never faster than the clock of the history. */
    boolean isCertainlyLeased(WorkEvent event) {
        return state == State.LEASED && event.returned() < leasedUntilNanos;
    }

    @Override
    public String toString() {
        return state.name().toLowerCase(Locale.ROOT) + " job " + value;
    }
}
