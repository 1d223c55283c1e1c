package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.WireWriter;
import org.ftqueue.wire.queue.ItemCodec;

/** Collects items with their records for one reply, as many as it carries. Reads no body. */
public final class ItemReply {
    private final long stampNanos;
    private final long dayMillis;
    private final int bodyBytes;
    private final List<byte[]> heads = new ArrayList<>();
    private final List<Body> stored = new ArrayList<>();
    private long bytes;

    /**
     * Begins an empty reply.
     *
     * @param stampNanos replicated time of the request
     * @param dayMillis  its time of day
     * @param bodyBytes  most bytes of each body
     */
    public ItemReply(long stampNanos, long dayMillis, int bodyBytes) {
        this.stampNanos = stampNanos;
        this.dayMillis = dayMillis;
        this.bodyBytes = bodyBytes;
    }

    /**
     * Adds an item and returns true, unless the reply is full. The first item always fits.
     *
     * @param head  holds what precedes the item's record
     * @param state of the item in this queue
     * @param shown that state, or {@link ItemState#DEAD}
     */
    public boolean add(WireWriter head, QueueView queue, StoredItem item, ItemState state, ItemState shown) {
        int attributeBytes = item.extras().attributeBytes();
        int length = item.body().length() - attributeBytes;
        int sent = Math.min(length, bodyBytes);
        StoredFailure failure = item.extras().failure();
        new ItemCodec.Head(
                        queue.idOf(item),
                        queue.label(),
                        shown,
                        shown == ItemState.DEAD && failure != null ? failure.deliveries() : item.counted(),
                        item.pushedAtMillis(),
                        state == ItemState.READY ? TimeOfDay.UNKNOWN : timeOfDay(item, item.readyAtNanos()),
                        item.extras().expires() ? timeOfDay(item, item.expiresAtNanos()) : TimeOfDay.UNKNOWN,
                        state == ItemState.LEASED ? item.holder() : StoredItem.NOBODY,
                        failure == null
                                ? new byte[0]
                                : ItemCodec.failure(
                                        failure.atMillis(),
                                        failure.queue(),
                                        failure.deliveries(),
                                        failure.reason(),
                                        failure.holder()),
                        Optional.ofNullable(item.extras().group()),
                        attributeBytes,
                        length)
                .writeTo(head, sent);
        long withIt = bytes + head.length() + attributeBytes + sent;
        if (!heads.isEmpty() && withIt > QueueCommand.MAX_BATCH_BYTES) {
            return false;
        }
        bytes = withIt;
        heads.add(head.toByteArray());
        return stored.add(item.body().before(attributeBytes + sent));
    }

    /** Converts a time on the item's clock, assuming that replicated time goes on like the time of day. */
    private long timeOfDay(StoredItem item, long nanos) {
        if (item.byTimeOfDay()) {
            return TimeUnit.NANOSECONDS.toMillis(nanos);
        }
        return dayMillis == TimeOfDay.UNKNOWN
                ? TimeOfDay.UNKNOWN
                : dayMillis + TimeUnit.NANOSECONDS.toMillis(nanos - stampNanos);
    }

    public int size() {
        return heads.size();
    }

    /** Returns the reply, in which {@code before} precedes the items. */
    public Result.Reply result(byte[] before) {
        return new Result.Records(before, heads, stored);
    }
}
