package org.ftqueue.ordering.leader.admission;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;

/** Decides which requests go into one log entry. Confined to the thread that fills the entry, except for {@link #release}. */
public interface EntryAdmission {
    Decision DEFER = new Defer();

    /** Begins the admission of each entry, just before it is filled. */
    @FunctionalInterface
    interface Source {
        EntryAdmission begin();
    }

    /** Decides about the next request, and counts it if it is admitted. Does not block for longer than one entry is applied. */
    Decision decide(Envelope envelope);

    /** Stops counting the admitted requests, because the entry was applied or has failed. Called at most once, on any thread. */
    void release();

    /** Says what becomes of one request. */
    sealed interface Decision {}

    /** Puts {@code envelope} into the entry in place of the request. */
    record Admit(Envelope envelope) implements Decision {}

    /** Puts {@code envelope} into the entry, and answers the request with {@code outcome} when that entry has ended. */
    record Instead(Envelope envelope, Outcome outcome) implements Decision {}

    /** Answers the request without ordering it. */
    record Refuse(Outcome outcome) implements Decision {}

    /** Ends the entry before the request, which is decided again when an entry in flight has ended. */
    record Defer() implements Decision {}
}
