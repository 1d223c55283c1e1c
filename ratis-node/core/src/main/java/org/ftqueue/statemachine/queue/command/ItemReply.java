package org.ftqueue.statemachine.queue.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.CheckpointField;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.SqsItemFields;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.state.Batch;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.DoneNote;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Collects items with their records for one reply, as many as it carries. Reads only checkpoints. */
public final class ItemReply {
    private final long stampNanos;
    private final long dayMillis;
    private final long outageNanos;
    private final int bodyBytes;
    private final BatchTable batches;
    private final ItemStore store;
    private final List<byte[]> heads = new ArrayList<>();
    private final List<Body> stored = new ArrayList<>();
    private long bytes;

    /**
     * Begins an empty reply, which any thread may fill. It keeps the time of day and the batches as they are now.
     *
     * @param stampNanos replicated time of the request
     * @param bodyBytes  most bytes of each body
     */
    public ItemReply(QueueTable queues, long stampNanos, int bodyBytes) {
        this.stampNanos = stampNanos;
        this.dayMillis = queues.timeOfDay().millis();
        this.outageNanos = queues.elapsed().outageNanos();
        this.batches = queues.batches();
        this.store = queues.store();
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
        return add(head, queue, item, state, shown, ExpiredLeases.NONE);
    }

    /** As {@link #add}, for an item that a worker has just leased. */
    boolean addTaken(WireWriter head, QueueView queue, StoredItem item) {
        ExpiredLeases expired = ExpiredLeases.of(item.expiredLeases(), Deliveries.isExhausted(queue, item));
        return add(head, queue, item, ItemState.LEASED, ItemState.LEASED, expired);
    }

    private boolean add(
            WireWriter head,
            QueueView queue,
            StoredItem item,
            ItemState state,
            ItemState shown,
            ExpiredLeases expired) {
        Body visible = item.body().after(item.extras().largeBytes());
        ItemCodec.Head fields = headOf(queue, item, state, shown);
        int sent = Math.min(fields.length(), bodyBytes);
        Batch batch = batches.running(item.extras().batchId());
        CheckpointField checkpoints = StoredCheckpoints.of(item, store);
        return addIfItFits(
                fields.writeWith(head, sent, batch == null ? null : batch.name(), expired, checkpoints),
                visible.before(fields.attributeBytes() + sent),
                item.extras().largeBytes() - checkpoints.length());
    }

    /** As {@link #add}, for an item that is done or cancelled. The result is whole, and the body gives way to it. */
    public boolean addDone(QueueView queue, StoredItem item, DoneNote note) {
        ItemCodec.Head fields = note.cancelled()
                ? headOfCancelled(queue, item, note)
                : headOf(queue, item, ItemState.READY, ItemState.DONE);
        int resultBytes = note.result().map(result -> result.length).orElse(0);
        int sent = Math.min(fields.length(), Math.min(bodyBytes, Item.MAX_BYTES - resultBytes));
        return addIfItFits(
                note.cancelled()
                        ? fields.writeAsCancelled(new WireWriter(128), sent, note.dayMillis())
                        : fields.writeAsDone(new WireWriter(128), sent, note.dayMillis(), note.result()),
                item.body().after(item.extras().largeBytes()).before(fields.attributeBytes() + sent),
                0);
    }

    /** Earlier clients accept no further state, so they see a dead item whose failure names the cause. */
    private ItemCodec.Head headOfCancelled(QueueView queue, StoredItem item, DoneNote note) {
        StoredFailure failure = new StoredFailure(
                QueuedItem.Failure.CANCELLED.getBytes(UTF_8),
                note.dayMillis(),
                StoredItem.NOBODY,
                queue.label(),
                note.deliveries(),
                false);
        return headOf(queue, item.with(item.extras().withFailure(failure)), ItemState.READY, ItemState.DEAD);
    }

    /** Returns the replicated time of the request. */
    public long stampNanos() {
        return stampNanos;
    }

    /** As {@link #add}, for a leased item with its whole body and the {@link SqsItemFields}. */
    public boolean addForSqs(WireWriter head, QueueView queue, StoredItem item, boolean moved) {
        ItemCodec.Head fields = headOf(queue, item, ItemState.LEASED, ItemState.LEASED);
        fields.writeFieldsTo(head);
        if (moved) {
            SqsItemFields.putMoved(head);
        }
        if (item.extras().largeBytes() == 0) {
            ItemCodec.endHead(head, fields.attributeBytes(), fields.length());
        }
        return addIfItFits(head, item.body(), 0);
    }

    private ItemCodec.Head headOf(QueueView queue, StoredItem item, ItemState state, ItemState shown) {
        int attributeBytes = item.extras().attributeBytes();
        StoredFailure failure = item.extras().failure();
        return new ItemCodec.Head(
                queue.idOf(item),
                queue.label(),
                shown,
                shown == ItemState.DEAD && failure != null ? failure.deliveries() : item.counted(),
                item.pushedAtMillis(),
                state == ItemState.READY ? TimeOfDay.UNKNOWN : timeOfDay(item, item.readyAtNanos()),
                item.extras().expires() ? expiryMillis(item, state) : TimeOfDay.UNKNOWN,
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
                attributeBytes - item.extras().largeBytes(),
                item.body().length() - attributeBytes);
    }

    /** Bytes that are left out count too, since the item must be in the heap with them. */
    private boolean addIfItFits(WireWriter head, Body sent, int omittedBytes) {
        long withIt = bytes + head.length() + sent.length() + omittedBytes;
        if (!heads.isEmpty() && withIt > QueueCommand.MAX_BATCH_BYTES) {
            return false;
        }
        bytes = withIt;
        heads.add(head.toByteArray());
        return stored.add(sent);
    }

    private long expiryMillis(StoredItem item, ItemState state) {
        return timeOfDay(
                item,
                state == ItemState.READY
                        ? item.expiresAtNanos() - outageNanos
                        : item.readyAtNanos() + item.ttlOnceReadyNanos(outageNanos));
    }

    /** Converts a time on the item's clock, assuming that replicated time goes on like the time of day. */
    private long timeOfDay(StoredItem item, long nanos) {
        if (item.byTimeOfDay()) {
            return TimeUnit.NANOSECONDS.toMillis(nanos);
        }
        long nowNanos = item.clock() == StoredItem.ELAPSED ? stampNanos + outageNanos : stampNanos;
        return dayMillis == TimeOfDay.UNKNOWN
                ? TimeOfDay.UNKNOWN
                : Math.max(1, dayMillis + TimeUnit.NANOSECONDS.toMillis(nanos - nowNanos));
    }

    public int size() {
        return heads.size();
    }

    /** Returns the reply, in which {@code before} precedes the items. */
    public Result.Reply result(byte[] before) {
        return new Result.Records(before, heads, stored);
    }
}
