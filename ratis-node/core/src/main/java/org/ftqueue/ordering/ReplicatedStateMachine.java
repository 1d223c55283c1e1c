package org.ftqueue.ordering;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;

/**
 * What an ordering engine drives: the replicated state.
 *
 * <p>{@link #deliver}, {@link #freeze} and {@link #restore} are called by one thread at a time. After a restart,
 * entries since the restored snapshot are delivered again; nothing tells them from new ones, and nothing may depend on
 * the difference. An exception from {@code deliver} means that the state is no longer what the order says: the engine
 * stops the node.
 */
public interface ReplicatedStateMachine extends StateMemory {

    /** Applies the next entry. Must not block; takes no time, randomness or setting from outside the entry. */
    void deliver(OrderedEntry entry, Answers answers);

    /** Index of the last entry delivered or restored, 0 before the first. */
    long deliveredIndex();

    /** Replicated time of the last entry delivered or restored. */
    long stampNanos();

    /** Returns the time of day of the applied state, in milliseconds since 1970; 0 if it has none. */
    long dayMillis();

    /** Returns whether all replicas can read entries that have a time of day. Never blocks; once true, it stays true. */
    boolean takesTimeOfDay();

    /** Returns whether replicas take a step of the time of day between two entries for an outage. Never blocks. */
    boolean countsOutages();

    /** Whether time must go on without requests, because a lease or session is running. */
    boolean needsTime();

    /** As {@link #needsTime}, but without sessions, which end only after hours. */
    boolean needsExactTime();

    /**
     * Notes that this node has a leader, and has applied all entries that it knows of. Waiting clients stay with such a node although
     * its log stands still. Any thread, several times a second; does not block.
     */
    default void caughtUp() {}

    /** Notes that a request goes into the entry that is being filled. Takes that wait for its items are submitted before this returns. */
    default void admitted(Envelope request) {}

    /**
     * Returns whether a request only acknowledges jobs for whose end no other job or client waits. Any thread; changes nothing.
     *
     * @param untilNanos the replicated time until which no timer may be due, such as the end of the request's own lease
     */
    default boolean holdsUpNothing(Envelope request, long untilNanos) {
        return false;
    }

    /** In place of a time: work is being done in small steps, and the next entry is certain to do one. */
    long AT_ONCE = -1;

    /** Replicated time at which the state changes by itself next, or {@link #AT_ONCE}; the largest number if it does not. */
    long nextDueNanos();

    /** Returns an estimate of the bytes of heap that the state takes. */
    long heldBytes();

    /** Returns the means to move items between the heap and the disk. */
    Backlog backlog();

    /**
     * Returns what this request could give up if it were applied next. Empty unless it is a new {@code skip-lost} of a caller who
     * manages its queue. May pass over all queues.
     */
    Optional<Backlog.Skip> skippedBy(Envelope request);

    /** The state as it is now, in constant time. It can be written by another thread while entries go on. */
    Frozen freeze();

    /**
     * Replaces the whole state by a snapshot.
     *
     * @throws IOException if it cannot be read, is damaged or of a newer version; the state is then undefined
     */
    void restore(InputStream snapshot) throws IOException;

    /** An immutable state. */
    interface Frozen {
        /** Index of the last entry in it. */
        long index();

        /** Replicated time of that entry. */
        long stampNanos();

        /** The content digest of a {@link org.ftqueue.internal.cluster.Digest}. Takes as long as writing it. Any thread. */
        byte[] contentDigest();

        /** Returns the chunks that it needs. Passes over all queues. Any thread. */
        default ChunkList chunks() {
            return ChunkList.EMPTY;
        }

        /** Returns a queue that needs this chunk, if there is one. Passes over all queues. Any thread. */
        default Optional<ChunkOwner> queueWith(ChunkName chunk) {
            return Optional.empty();
        }

        /** Writes it, checksum included. Any thread. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** An evaluation for {@link Answers#later} that passes over items. An engine may pace these, or answer BUSY instead. */
    @FunctionalInterface
    interface Scan extends Supplier<Outcome> {}

    /** Receives the answers of one entry. */
    interface Answers {
        /** Ignores them: nobody on this node waits. */
        Answers IGNORED = new Answers() {
            @Override
            public void now(int ordinal, Outcome outcome) {}

            @Override
            public void later(int ordinal, Supplier<Outcome> evaluation) {}
        };

        /** Called when the timers of the entry have run, before its first envelope. */
        default void begin() {}

        /** The answer to the envelope with this ordinal. */
        void now(int ordinal, Outcome outcome);

        /** The answer takes a while; {@code evaluation} works on a frozen state and may run on any thread. */
        void later(int ordinal, Supplier<Outcome> evaluation);
    }
}
