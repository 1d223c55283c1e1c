package org.ftqueue.statemachine.queue;

import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem.Failure;
import org.ftqueue.api.QueuedItem.Holder;
import org.ftqueue.api.Reason;

/** An item of the {@link QueueModel}. It stores its whole record. Times of day are 0 where they are unknown. */
final class ModelItem {
    static final long NEVER = Long.MAX_VALUE;

    final ItemId id;
    byte[] body;
    Attributes attributes;
    final long pushedAtMillis;
    private long bytes;

    Optional<Label> group = Optional.empty();
    long number;

    /** The number in its leases. It differs from its place only for a dead letter that has returned to its group. */
    long leaseNumber;

    /** Whether a schedule has pushed it into a group. */
    boolean scheduled;

    ItemState state = ItemState.READY;

    /** The number in its last lease. */
    int delivery;

    int countedDeliveries;
    int expiredLeases;

    /** Its last lease has expired, and its worker has not been heard since. */
    boolean lapsed;

    int excuses;

    /** Whether it was delayed or leased in this queue. */
    boolean hasWaited;

    /** Present while the last lease is valid, also after it has expired. */
    Optional<Holder> holder = Optional.empty();

    /** When its lease or delay ends. */
    long dueNanos = NEVER;

    /** Whether an outage brings {@link #dueNanos} closer. */
    boolean dueDespiteOutages;

    /** The time of day for which it was pushed, until then. */
    long dueDayMillis = NEVER;

    /** The time to live that begins when it is ready. */
    long ttlNanos;

    long expiresNanos = NEVER;

    /** When it would have expired without its last delivery. */
    long undeliveredExpiresNanos = NEVER;

    Optional<Failure> failure = Optional.empty();

    /** The queue whose dead letter it is. */
    Optional<Label> origin = Optional.empty();

    /** Whether it became a dead letter at level 4 or above. */
    boolean originIsCounted;

    /** Its unique key, until it moves or expires, or usually until it is delivered. */
    Optional<Label> unique = Optional.empty();

    /** Whether a delivery leaves it the key. */
    boolean untilDone;

    /** Stays true when the key is freed. */
    boolean pushedWithUniqueKey;

    /** The id of its batch, which may have ended; 0 for none. */
    int batch;

    Checkpoints saved = Checkpoints.NONE;
    /** The first id of each call that it remembers. Replaced, never changed. */
    Map<CallDigest, ItemId> calls = Map.of();

    boolean cancelled;

    ModelItem(ItemId id, byte[] body, Attributes attributes, long pushedAtMillis) {
        this.id = id;
        this.pushedAtMillis = pushedAtMillis;
        setContent(body, attributes);
    }

    void setContent(byte[] newBody, Attributes newAttributes) {
        body = newBody;
        attributes = newAttributes;
        bytes = (long) body.length + attributes.storedBytes();
    }

    /** Brings the times closer for which an outage counts. */
    void outagePassed(long nanos) {
        dueNanos -= dueDespiteOutages ? nanos : 0;
        expiresNanos -= expiresNanos == NEVER ? 0 : nanos;
        undeliveredExpiresNanos -= undeliveredExpiresNanos == NEVER ? 0 : nanos;
    }

    /** Returns when it expires; an item that is not ready does not. */
    long expiryNanos() {
        return state == ItemState.READY ? expiresNanos : NEVER;
    }

    /** Returns the time to live that a delayed item has left when it is ready; {@link #NEVER} if it has none. */
    long ttlOnceReadyNanos() {
        if (ttlNanos > 0) {
            return ttlNanos;
        }
        return expiresNanos == NEVER ? NEVER : Math.max(0, expiresNanos - dueNanos);
    }

    long bytes() {
        long fields =
                (saved.all().isEmpty() ? 0 : 3 + bytesOf(saved.all())) + (calls.isEmpty() ? 0 : 3 + 32L * calls.size());
        return fields == 0 ? bytes : bytes + 7 + fields;
    }

    /** Drops its checkpoints and its calls. */
    void startOver() {
        saved = Checkpoints.NONE;
        calls = Map.of();
    }

    static int bytesOf(Map<String, String> checkpoints) {
        return checkpoints.entrySet().stream()
                .mapToInt(each -> 3 + Item.of(each.getKey() + each.getValue()).length)
                .sum();
    }

    /** No body of the model is so long that it limits the checkpoints. */
    QueueModel.Expected save(Checkpoint checkpoint) {
        if (checkpoint.isDropped()) {
            return QueueModel.Expected.number(0);
        }
        Checkpoints after = saved.with(checkpoint.name(), checkpoint.json());
        if (bytesOf(after.values()) > Checkpoints.MAX_BYTES) {
            return QueueModel.Expected.refusal(Reason.TOO_LARGE);
        }
        saved = after;
        calls = checkpoint.name().startsWith("ftq.") ? calls : Map.of();
        undeliveredExpiresNanos = checkpoint.isProgress() ? undeliveredExpiresNanos : NEVER;
        return QueueModel.Expected.number(1);
    }

    /** Returns the item as it arrives in another queue. */
    ModelItem moved() {
        ModelItem moved = new ModelItem(id, body, attributes, pushedAtMillis);
        moved.failure = failure;
        moved.group = group;
        moved.scheduled = scheduled;
        moved.batch = batch;
        moved.saved = saved;
        moved.calls = calls;
        return moved;
    }

    ModelItem copy() {
        ModelItem copy = moved();
        copy.number = number;
        copy.leaseNumber = leaseNumber;
        copy.state = state;
        copy.delivery = delivery;
        copy.countedDeliveries = countedDeliveries;
        copy.excuses = excuses;
        copy.expiredLeases = expiredLeases;
        copy.lapsed = lapsed;
        copy.hasWaited = hasWaited;
        copy.holder = holder;
        copy.dueNanos = dueNanos;
        copy.dueDespiteOutages = dueDespiteOutages;
        copy.dueDayMillis = dueDayMillis;
        copy.ttlNanos = ttlNanos;
        copy.expiresNanos = expiresNanos;
        copy.undeliveredExpiresNanos = undeliveredExpiresNanos;
        copy.origin = origin;
        copy.originIsCounted = originIsCounted;
        copy.unique = unique;
        copy.untilDone = untilDone;
        copy.pushedWithUniqueKey = pushedWithUniqueKey;
        return copy;
    }
}
