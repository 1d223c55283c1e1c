package org.ftqueue.ordering;

import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.SessionId;

/**
 * Tells a leader how much heap the state takes and what a request would add, before the request is in the log. No method
 * changes the state. Callable from any thread where the state is shared, and blocks at most while one entry is applied.
 */
public interface StateMemory {

    /**
     * Describes the heap that the state takes after one entry.
     *
     * @param heldBytes         bytes that the whole state takes
     * @param sessionBytes      the part of it that sessions and their remembered answers take
     * @param tokenBytes        the part of it by which retries of SQS requests are recognised
     * @param sessions          number of open sessions
     * @param largestItemBytes  no item in any queue is longer
     * @param sessionsEvictable whether the level of the cluster lets a leader end sessions early
     * @param backlog           the part of it that can go to disk
     */
    record Usage(
            long heldBytes,
            long sessionBytes,
            long tokenBytes,
            int sessions,
            int largestItemBytes,
            boolean sessionsEvictable,
            Backlog.Memory backlog) {}

    Usage usage();

    /**
     * Describes the sessions of one identity.
     *
     * @param bytes of heap that they take with their answers
     */
    record Share(int sessions, long bytes) {}

    /** Returns what the caller of this request owns; nothing while access control is off. */
    Share shareOfCaller(Envelope request);

    /** Returns whether the session of this command has used its number, so that it cannot be executed again. */
    boolean wasExecuted(Envelope command);

    /** Returns whether a command has the token of one that was executed, so that only its answer takes memory. */
    default boolean isRetryByToken(Envelope command) {
        return false;
    }

    /** Returns whether a request evicts done items or finished batches. Reads no state. */
    default boolean isEviction(Envelope request) {
        return false;
    }

    /** Returns the bytes of remembered answers that this command acknowledges, and so frees. */
    long acknowledgedBytes(Envelope command);

    /** Returns how a command or a step of a schedule would take space if it were applied next. Asked only while space is short. */
    List<Claim> claims(Envelope request);

    /** Returns about how much heap a command would add if it were applied next. Asked only about large ones. */
    long addedBytes(Envelope request);

    /** Freezes the queues, and returns a computation that passes over all of them. It may run on any thread. */
    Supplier<SpaceOwner.Largest> largestOwners();

    /** Returns whether the caller of a request has any right on a queue, so that a refusal may name it. */
    boolean mayKnow(Envelope request, Label queue);

    /**
     * Freezes the sessions, and returns a computation that chooses at most {@code most} idle ones, after whose end sessions
     * take about {@code keepBytes}. The computation scans all sessions and may run on any thread.
     */
    Supplier<List<SessionId>> idleSessions(long keepBytes, int most);

    /** Notes that a take from this queue was refused for lack of space, so that its diagnosis can say so. Any thread; changes no state. */
    default void takeRefused(int queueId) {}
}
