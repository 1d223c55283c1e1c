package org.ftqueue.api;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * An item with its record. Times of day are those of the cluster's leader. They are empty if they are not known, and in a
 * sequencer group.
 *
 * @param queue      where it is now; for a dead letter, the dead-letter queue
 * @param deliveries how often it was delivered from that queue, without deliveries that were given back uncounted; for
 *                   {@link ItemState#DEAD}, from the queue that it failed in
 * @param pushedAt   when it was first pushed; up to a second early
 * @param dueAt      when a delayed item becomes ready, or the lease of a leased one expires; otherwise empty
 * @param expiresAt  when its time to live ends; empty if it has none, or was delivered
 * @param holder     who has it, while it is leased
 * @param failure    of its last failed attempt
 * @param group      as it was pushed; it keeps it as a dead letter and when it is moved
 * @param length     of the whole body, in bytes
 * @param body       not copied; in a listing, only as many bytes as were asked for
 * @param batch      of which it is a member, until that batch has ended
 * @param doneAt     when it was acknowledged or cancelled
 * @param result     of its acknowledgement, if that had one; not copied
 * @param saved      what its workers have stored with it; none once it is done or cancelled
 * @param cancelled  whether it was cancelled; its state is {@link ItemState#DEAD} then, but it is listed among the done items
 */
@SuppressWarnings("ArrayRecordComponent") // A body is large, and is not copied.
public record QueuedItem(
        ItemId id,
        Label queue,
        ItemState state,
        int deliveries,
        Optional<Instant> pushedAt,
        Optional<Instant> dueAt,
        Optional<Instant> expiresAt,
        Optional<Holder> holder,
        Optional<Failure> failure,
        Optional<Label> group,
        Attributes attributes,
        int length,
        byte[] body,
        Optional<Label> batch,
        Optional<Instant> doneAt,
        Optional<byte[]> result,
        Checkpoints saved,
        boolean cancelled) {

    /**
     * Returns a text of at most 52 ASCII characters that identifies the job to other systems. It never changes, and unlike {@link #id} it
     * differs between clusters.
     */
    public String idempotencyKey() {
        return id.idempotencyKey(pushedAt);
    }

    /** Returns the JSON text of each checkpoint and step by its name, in the order in which they were first stored. */
    public Map<String, String> checkpoints() {
        return saved.values();
    }

    /** Returns the last progress that a worker has reported. */
    public Optional<Progress> progress() {
        return saved.progress();
    }

    /** Returns its state in commands and JSON: {@code cancelled}, or else {@link ItemState#word}. */
    public String stateWord() {
        return cancelled ? Failure.CANCELLED : state.word();
    }

    /**
     * The receiver of one delivery.
     *
     * @param identity the name in its certificate or access key; empty while access control is off
     * @param worker   as it named itself, usually host and process; empty if it did not
     * @param since    when it got the item
     */
    public record Holder(String identity, String worker, Optional<Instant> since) {}

    /**
     * Why an attempt failed.
     *
     * @param reason what the worker said; or else {@link #RELEASED}, {@link #REJECTED}, {@link #LEASE_EXPIRED} or {@link #EXPIRED}
     * @param worker who held the item; empty if nobody did, or that is not known
     * @param queue  in which it failed; a retry returns a dead letter to it
     * @param deliveries how often it had been delivered there
     */
    public record Failure(String reason, Optional<Instant> at, Optional<Holder> worker, Label queue, int deliveries) {
        /** Longest reason in bytes of UTF-8. */
        public static final int MAX_REASON_BYTES = 1024;

        /** A worker gave the item back without a reason. */
        public static final String RELEASED = "released";

        /** A worker rejected the item without a reason. */
        public static final String REJECTED = "rejected";

        /** The worker neither settled the item nor extended its lease in time. */
        public static final String LEASE_EXPIRED = "lease expired";

        /** Nobody took the item within its time to live. */
        public static final String EXPIRED = "expired";

        /** The item was cancelled. */
        public static final String CANCELLED = "cancelled";
    }
}
