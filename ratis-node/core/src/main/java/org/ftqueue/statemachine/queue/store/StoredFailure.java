package org.ftqueue.statemachine.queue.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem.Failure;
import org.ftqueue.statemachine.machine.HeapSize;
import org.jspecify.annotations.Nullable;

/**
 * The last failure of an item. Immutable, and compared by content.
 *
 * @param reason   UTF-8; empty while it is in a {@link FailureNote}, with the holder
 * @param atMillis time of day; 0 if it is not known
 * @param holder   as in {@link StoredItem}
 * @param queue    in which it failed; the label object is shared, and not counted here
 * @param deliveries that counted there until then
 * @param dead     whether the item came to its present queue as a dead letter of that one
 */
@SuppressWarnings("ArrayRecordComponent") // See equals.
public record StoredFailure(byte[] reason, long atMillis, byte[] holder, Label queue, int deliveries, boolean dead) {
    private static final int OBJECT_BYTES = 40;

    /** Most failures have one of these. Sharing them bounds what expiring leases add to a full heap. */
    private static final List<byte[]> STANDARD_REASONS = Stream.of(
                    Failure.RELEASED, Failure.REJECTED, Failure.LEASE_EXPIRED, Failure.EXPIRED)
            .map(reason -> reason.getBytes(StandardCharsets.UTF_8))
            .toList();

    /** Replaces a standard reason by its shared array. */
    public StoredFailure {
        byte[] shared = standard(reason);
        reason = shared == null ? reason : shared;
    }

    private static byte @Nullable [] standard(byte[] reason) {
        for (byte[] standard : STANDARD_REASONS) {
            if (Arrays.equals(standard, reason)) {
                return standard;
            }
        }
        return null;
    }

    /** Returns it for an item that is a dead letter now, or no longer. */
    public StoredFailure asDead(boolean now) {
        return now == dead ? this : new StoredFailure(reason, atMillis, holder, queue, deliveries, now);
    }

    /** Returns it as a failure in another queue. */
    public StoredFailure in(Label other, int itsDeliveries) {
        return new StoredFailure(reason, atMillis, holder, other, itsDeliveries, dead);
    }

    /** Returns whether the last attempt in the item's present queue was released without a reason. */
    public boolean isPlainRelease() {
        return !dead && Arrays.equals(reason, Failure.RELEASED.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether reason and holder are in a {@link FailureNote}. */
    public boolean isOnDisk() {
        return reason.length == 0;
    }

    /** Returns whether it has a holder, or a reason that is none of the standard ones. */
    public boolean hasOwnText() {
        return holder.length > 0 || standard(reason) == null;
    }

    StoredFailure withText(byte[] itsReason, byte[] itsHolder) {
        return new StoredFailure(itsReason, atMillis, itsHolder, queue, deliveries, dead);
    }

    /** Returns the bytes of heap that it takes. */
    public long heldBytes() {
        return OBJECT_BYTES
                + (standard(reason) == null ? HeapSize.bytes(reason.length) : 0)
                + (holder.length == 0 ? 0 : HeapSize.bytes(holder.length));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredFailure failure
                && atMillis == failure.atMillis
                && deliveries == failure.deliveries
                && dead == failure.dead
                && queue.equals(failure.queue)
                && Arrays.equals(reason, failure.reason)
                && Arrays.equals(holder, failure.holder);
    }

    @Override
    public int hashCode() {
        return Objects.hash(Arrays.hashCode(reason), atMillis, queue);
    }
}
