package org.ftqueue.statemachine.queue.store;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.ftqueue.statemachine.machine.HeapSize;

/**
 * An item with its record. A queue keeps one for each item that is delayed, has a time to live or was delivered. Other items are in a
 * {@link BodyList}, and get one only for the time of a command.
 *
 * @param number         its place among the items of the queue
 * @param body           its attributes, then its body
 * @param deliveries     how many times it was delivered; tells its leases apart
 * @param uncounted      how many of these were given back uncounted
 * @param expiries       {@link #excuses} and {@link #expiredLeases}, as snapshots store them. A second byte would cost each index a column
 * @param leaseHolds     whether the worker that got it last may still settle it
 * @param leaseMillis    length of that lease from its take or last extension; 0 if there is none, or that was below level 3
 * @param readyAtNanos   replicated time at which it is or was ready
 * @param clock          {@link #REPLICATED}; while the delay of its push lasts, {@code readyAtNanos} can be on another clock
 * @param pushedAtMillis time of day; 0 if it is not known
 * @param holder         who got it last, as it is sent; empty if the lease does not hold, or began below level 3
 */
@SuppressWarnings("ArrayRecordComponent") // Items are compared by their numbers.
public record StoredItem(
        long number,
        Body body,
        int deliveries,
        int uncounted,
        byte expiries,
        boolean leaseHolds,
        int leaseMillis,
        long readyAtNanos,
        byte clock,
        long pushedAtMillis,
        byte[] holder,
        ItemExtras extras) {

    // The clocks, as snapshots store them. With an enum, each record would take 8 bytes more.
    public static final byte REPLICATED = 0;
    public static final byte TIME_OF_DAY = 1;
    public static final byte ELAPSED = 2;

    /** Each count in {@code expiries} has four bits. */
    private static final int COUNT_BITS = 4;

    private static final int MOST_OF_A_COUNT = (1 << COUNT_BITS) - 1;

    /** Stands for no holder. */
    public static final byte[] NOBODY = new byte[0];

    /** The number of an item that does not exist, after all others. */
    public static final long NO_NUMBER = Long.MAX_VALUE;

    /** The order of a queue. */
    public static final Comparator<StoredItem> BY_NUMBER = Comparator.comparingLong(StoredItem::number);

    /** The order in which items become ready. */
    public static final Comparator<StoredItem> BY_TIME = (one, other) -> one.readyAtNanos != other.readyAtNanos
            ? Long.compare(one.readyAtNanos, other.readyAtNanos)
            : Long.compare(one.number, other.number);

    /** The order in which ready items expire. */
    public static final Comparator<StoredItem> BY_EXPIRY =
            Comparator.comparingLong(StoredItem::expiresAtNanos).thenComparingLong(StoredItem::number);

    /** Shares the holder with the failure if it is the same, as after a lease has expired. */
    public StoredItem {
        if (failedWith(extras, holder)) {
            holder = Objects.requireNonNull(extras.failure()).holder();
        }
    }

    private static boolean failedWith(ItemExtras extras, byte[] holder) {
        StoredFailure failure = extras.failure();
        return failure != null && Arrays.equals(failure.holder(), holder);
    }

    /** Returns the bytes of heap that its body, its holder and its extras take. */
    public long partsHeldBytes() {
        long holderBytes = holder.length == 0 || failedWith(extras, holder) ? 0 : HeapSize.bytes(holder.length);
        return body.heldBytes() + holderBytes + extras.heldBytes();
    }

    /** Returns an item that was never delivered from its queue. */
    public static StoredItem of(long number, Body body, long readyAtNanos, long pushedAtMillis, ItemExtras extras) {
        return new StoredItem(
                number, body, 0, 0, (byte) 0, false, 0, readyAtNanos, REPLICATED, pushedAtMillis, NOBODY, extras);
    }

    /** Returns its body without the attributes. */
    public Body content() {
        return body.after(extras.attributeBytes());
    }

    /** Returns the deliveries that count towards the limit of its queue. */
    public int counted() {
        return deliveries - uncounted;
    }

    /** Returns how many of the uncounted deliveries were leases of workers that were locked out. */
    public int excuses() {
        return expiries & MOST_OF_A_COUNT;
    }

    /** Returns how many counted deliveries have ended by an expired lease, up to 15. A lease that may still be settled is not among them. */
    public int expiredLeases() {
        return (expiries >> COUNT_BITS) & MOST_OF_A_COUNT;
    }

    /** Returns the replicated time at which its lease was taken or last extended; 0 if that is not known. */
    public long renewedAtNanos() {
        return leaseMillis == 0 ? 0 : readyAtNanos - TimeUnit.MILLISECONDS.toNanos(leaseMillis);
    }

    /** Returns whether {@code readyAtNanos} is a time of day, since 1970. */
    public boolean byTimeOfDay() {
        return clock == TIME_OF_DAY;
    }

    /** Returns whether an item that is not ready has never been. Its time to live has not begun then. */
    public boolean awaitsDelayOfPush() {
        return deliveries == 0 && extras.failure() == null;
    }

    /** Returns what a delayed item with a time to live has left of it when it is ready, given the sum of the outages so far. */
    public long ttlOnceReadyNanos(long outageNanos) {
        return awaitsDelayOfPush() ? extras.ttlNanos() : Math.max(0, extras.ttlNanos() - outageNanos);
    }

    /** Returns it with a time to live that ends at this elapsed time, or at once if that is before {@code readyAtNanos}. */
    public StoredItem expiringAt(long elapsedNanos) {
        return with(extras.withTtl(Math.max(0, elapsedNanos - readyAtNanos)));
    }

    /**
     * Returns the elapsed time at which it expires; the largest number if it never does. While it {@link #awaitsDelayOfPush}, the time
     * is on the clock of {@code readyAtNanos}.
     */
    public long expiresAtNanos() {
        return extras.expires() ? readyAtNanos + extras.ttlNanos() : Long.MAX_VALUE;
    }

    /** Returns it as delivered once more, with a lease until this replicated time and of this length. It no longer expires. */
    public StoredItem leasedUntil(long nanos, long lengthMillis, byte[] by) {
        // After the highest number a billion deliveries are forgotten, uncounted ones first. No lease is that old.
        int forgotten = deliveries == Integer.MAX_VALUE ? 1 << 30 : 0;
        return new StoredItem(
                number,
                body.retained(),
                deliveries + 1 - forgotten,
                Math.max(0, uncounted - forgotten),
                expiries,
                true,
                Math.toIntExact(lengthMillis),
                nanos,
                REPLICATED,
                pushedAtMillis,
                by,
                extras.withTtl(ItemExtras.NO_TTL));
    }

    /** Returns it with the same lease until this replicated time, which is so many milliseconds away. */
    public StoredItem extendedUntil(long nanos, long lengthMillis) {
        return new StoredItem(
                number,
                body,
                deliveries,
                uncounted,
                expiries,
                true,
                Math.toIntExact(lengthMillis),
                nanos,
                REPLICATED,
                pushedAtMillis,
                holder,
                extras);
    }

    /** Returns it without a lease, and ready at this replicated time. It expires again if no delivery has counted. */
    public StoredItem releasedUntil(long nanos) {
        ItemExtras after = counted() == 0
                ? extras.resumedAt(nanos)
                : extras.withTtl(Math.max(ItemExtras.NO_TTL, extras.ttlNanos()));
        return new StoredItem(
                number,
                body,
                deliveries,
                uncounted,
                expiries,
                false,
                0,
                nanos,
                REPLICATED,
                pushedAtMillis,
                NOBODY,
                after);
    }

    /** Returns it without a lease, and ready at this time on the clock {@link #TIME_OF_DAY} or {@link #ELAPSED}. */
    public StoredItem delayedUntil(byte on, long nanos) {
        return new StoredItem(
                number, body, deliveries, uncounted, expiries, false, 0, nanos, on, pushedAtMillis, NOBODY, extras);
    }

    /** Returns it with its last delivery not counted. */
    public StoredItem withoutLastDelivery() {
        return withCounts(uncounted + 1, expiries);
    }

    /** Returns it with its last delivery not counted, because its holder was locked out. */
    public StoredItem excused() {
        return withCounts(uncounted + 1, (byte) (expiries + 1));
    }

    /** Returns it with one more of its {@link #expiredLeases}. */
    public StoredItem afterExpiredLease() {
        return expiredLeases() == MOST_OF_A_COUNT ? this : withCounts(uncounted, (byte) (expiries + (1 << COUNT_BITS)));
    }

    private StoredItem withCounts(int allUncounted, byte allExpiries) {
        return new StoredItem(
                number,
                body,
                deliveries,
                allUncounted,
                allExpiries,
                leaseHolds,
                leaseMillis,
                readyAtNanos,
                clock,
                pushedAtMillis,
                holder,
                extras);
    }

    public boolean isOnDisk() {
        return body instanceof ColdBody;
    }

    /** Returns whether it is a dead letter that was never delivered from its present queue. */
    public boolean isUntouchedDeadLetter() {
        return deliveries == 0 && extras.isDead() && !extras.expires();
    }

    /** Returns whether its body is in the heap, and long enough to go to disk at level 3. */
    public boolean hasMovableBody() {
        return body.length() > ColdBody.SHORT_BYTES && !isOnDisk();
    }

    /** Returns it with the same bytes in another place. */
    public StoredItem with(Body same) {
        return new StoredItem(
                number,
                same,
                deliveries,
                uncounted,
                expiries,
                leaseHolds,
                leaseMillis,
                readyAtNanos,
                clock,
                pushedAtMillis,
                holder,
                extras);
    }

    /** Returns it with other extras. */
    public StoredItem with(ItemExtras other) {
        return new StoredItem(
                number,
                body,
                deliveries,
                uncounted,
                expiries,
                leaseHolds,
                leaseMillis,
                readyAtNanos,
                clock,
                pushedAtMillis,
                holder,
                other);
    }
}
