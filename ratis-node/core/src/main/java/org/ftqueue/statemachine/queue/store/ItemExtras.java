package org.ftqueue.statemachine.queue.store;

import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.jspecify.annotations.Nullable;

/**
 * The part of a record that most items lack. Immutable.
 *
 * @param id             null while the item has the place that it was pushed to, from which its id follows
 * @param attributeBytes how many of the stored bytes are attributes
 * @param largeBytes     how many of those, at their beginning, are tagged fields: large attributes of SQS, and checkpoints
 * @param ttlNanos       how long it may be ready without being delivered, plus the outages before that began; {@link #NO_TTL}, or see
 *                       {@link #suspendedUntil}
 * @param failure        null if no attempt has failed
 * @param group          null if it is in none
 * @param firstReceivedMillis time of day at which an SQS program first received it; 0 if none has
 * @param ties           see {@link Ties}
 */
public record ItemExtras(
        @Nullable ItemId id,
        int attributeBytes,
        int largeBytes,
        long ttlNanos,
        @Nullable StoredFailure failure,
        @Nullable Label group,
        long firstReceivedMillis,
        long ties) {
    /** The item never expires. */
    public static final long NO_TTL = -1;

    /** Shared by all items without extras. */
    public static final ItemExtras NONE = new ItemExtras(null, 0, 0, NO_TTL, null, null, 0, 0);

    private static final int OBJECT_BYTES = 56;
    private static final int ID_BYTES = 32;

    /** Returns these extras; {@link #NONE} itself if there are none. */
    public static ItemExtras of(
            @Nullable ItemId id,
            int attributeBytes,
            long ttlNanos,
            @Nullable StoredFailure failure,
            @Nullable Label group) {
        ItemExtras extras = new ItemExtras(id, attributeBytes, 0, ttlNanos, failure, group, 0, 0);
        return extras.isEmpty() ? NONE : extras;
    }

    /** Returns whether there are none. */
    public boolean isEmpty() {
        return id == null
                && attributeBytes == 0
                && ttlNanos == NO_TTL
                && failure == null
                && group == null
                && firstReceivedMillis == 0
                && ties == 0;
    }

    /** Returns whether the item has a time to live. */
    public boolean expires() {
        return ttlNanos > NO_TTL;
    }

    /** Returns those of a leased item that would have expired at this elapsed time. They keep it as a number below {@link #NO_TTL}. */
    public ItemExtras suspendedUntil(long nanos) {
        return withTtl(NO_TTL - 1 - nanos);
    }

    /** Returns them with what is left of a suspended time to live, for an item that is ready at this replicated time. */
    ItemExtras resumedAt(long nanos) {
        return ttlNanos < NO_TTL ? withTtl(Math.max(0, NO_TTL - 1 - ttlNanos - nanos)) : this;
    }

    /** Returns whether the item came to its queue as a dead letter. */
    public boolean isDead() {
        return failure != null && failure.dead();
    }

    /** Returns them with another time to live, or {@link #NO_TTL}. */
    public ItemExtras withTtl(long nanos) {
        return nanos == ttlNanos
                ? this
                : of(id, attributeBytes, nanos, failure, group)
                        .withLarge(largeBytes)
                        .receivedAt(firstReceivedMillis)
                        .withTies(ties);
    }

    /** Returns them with this time of the first receive, unless they have one. */
    public ItemExtras receivedAt(long millis) {
        return firstReceivedMillis != 0 || millis == 0
                ? this
                : new ItemExtras(id, attributeBytes, largeBytes, ttlNanos, failure, group, millis, ties);
    }

    /** Returns them with so many of the bytes of attributes as large ones. */
    public ItemExtras withLarge(int bytes) {
        return bytes == largeBytes
                ? this
                : new ItemExtras(id, attributeBytes, bytes, ttlNanos, failure, group, firstReceivedMillis, ties);
    }

    /** Returns those of an item whose tagged fields have been replaced by so many bytes. */
    ItemExtras withResizedLarge(int bytes) {
        return of(id, attributeBytes - largeBytes + bytes, ttlNanos, failure, group)
                .withLarge(bytes)
                .receivedAt(firstReceivedMillis)
                .withTies(ties);
    }

    /** Returns them with other {@link Ties}. */
    public ItemExtras withTies(long others) {
        return others == ties
                ? this
                : new ItemExtras(id, attributeBytes, largeBytes, ttlNanos, failure, group, firstReceivedMillis, others);
    }

    /** Returns whether a flag of {@link Ties} is set. */
    public boolean has(long flag) {
        return (ties & flag) != 0;
    }

    /** Returns the id of the item's batch, which may have ended; 0 if it has none. */
    public long batchId() {
        return Ties.batchOf(ties);
    }

    /** Returns the queue whose dead letter the item is counted as, or null. */
    public @Nullable Label countedOrigin() {
        return failure != null && has(Ties.DEAD_LETTER) ? failure.queue() : null;
    }

    /** Returns them with another last failure. */
    public ItemExtras withFailure(StoredFailure last) {
        return new ItemExtras(id, attributeBytes, largeBytes, ttlNanos, last, group, firstReceivedMillis, ties);
    }

    /** Returns them with this object for the name of their group, so that items share it. */
    public ItemExtras withGroup(Label name) {
        return new ItemExtras(id, attributeBytes, largeBytes, ttlNanos, failure, name, firstReceivedMillis, ties);
    }

    /** Returns them for an item that leaves its queue, keeps this id, and is a dead letter where it arrives or not. */
    public ItemExtras moved(ItemId lasting, boolean dead) {
        return new ItemExtras(
                lasting,
                attributeBytes,
                largeBytes,
                dead || !expires() ? NO_TTL : ttlNanos,
                failure == null ? null : failure.asDead(dead),
                group,
                dead ? firstReceivedMillis : 0,
                Ties.toBatch(batchId()) | (ties & Ties.SCHEDULED));
    }

    /** Returns those of the item so many places later in a run of equal items with consecutive ids. */
    public ItemExtras plus(long places) {
        return id == null || places == 0
                ? this
                : new ItemExtras(
                        id.plus(places),
                        attributeBytes,
                        largeBytes,
                        ttlNanos,
                        failure,
                        group,
                        firstReceivedMillis,
                        ties);
    }

    /** Returns the bytes of heap that they take if no other item shares them, without the name of the group. */
    public long heldBytes() {
        return isEmpty() ? 0 : OBJECT_BYTES + (id == null ? 0 : ID_BYTES) + (failure == null ? 0 : failure.heldBytes());
    }
}
