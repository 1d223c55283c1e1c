package org.ftqueue.statemachine.queue.store;

import java.util.Arrays;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.internal.wire.queue.CheckpointField;
import org.ftqueue.internal.wire.queue.RememberedCalls;

/** Reads and replaces the {@link CheckpointField} at the start of an item's stored bytes. An item that has any must be in the heap. */
public final class StoredCheckpoints {

    private StoredCheckpoints() {}

    /** Returns whether the item may have checkpoints, without its bytes. */
    public static boolean mayExist(StoredItem item) {
        return item.extras().largeBytes() > 0;
    }

    /** Returns the item's field, which may be empty. Any thread. */
    public static CheckpointField of(StoredItem item, ItemStore store) {
        return mayExist(item)
                ? CheckpointField.in(
                        store.bytesOf(item.body().before(item.extras().largeBytes())))
                : CheckpointField.NONE;
    }

    /** Returns whether a checkpoint is known to make the item longer. The item may be on disk. */
    public static boolean growWith(Checkpoint checkpoint, StoredItem item, ItemStore store) {
        if (item.isOnDisk()) {
            return checkpoint.storedBytes() > item.extras().largeBytes();
        }
        CheckpointField field = of(item, store);
        return field.with(checkpoint).length() > field.length();
    }

    /**
     * Returns the bytes that names and values may take beside the item's body and the rest of this field; negative if those are too long
     * already. Clients of every version accept an item of that length in a reply.
     */
    public static int freeBytes(StoredItem item, CheckpointField field) {
        return Item.MAX_BYTES
                - field.overheadBytes()
                - (item.body().length() - item.extras().largeBytes());
    }

    /** Returns a copy of an item in the heap with another field. */
    public static StoredItem with(StoredItem item, CheckpointField field, ItemStore store) {
        ItemExtras extras = item.extras();
        byte[] fields = field.stored(
                extras.attributeBytes() - extras.largeBytes(), item.content().length());
        Body rest = item.body().after(extras.largeBytes());
        byte[] stored = Arrays.copyOf(fields, fields.length + rest.length());
        store.copy(rest, stored, fields.length);
        return item.with(store.add(stored)).with(extras.withResizedLarge(fields.length));
    }

    /** Returns a copy of an item in the heap with another body. Its fields are written again, since they end with the body's length. */
    public static StoredItem withContent(StoredItem item, byte[] content, ItemStore store) {
        ItemExtras extras = item.extras();
        Body attributes = item.body().before(extras.attributeBytes()).after(extras.largeBytes());
        byte[] fields = of(item, store).stored(attributes.length(), content.length);
        byte[] stored = Arrays.copyOf(fields, extras.attributeBytes() + content.length);
        store.copy(attributes, stored, fields.length);
        System.arraycopy(content, 0, stored, extras.attributeBytes(), content.length);
        return item.with(store.add(stored));
    }

    /** Returns the item with no call, and no checkpoint but {@link Checkpoints#ONCE}. */
    public static StoredItem restarted(StoredItem item, ItemStore store) {
        CheckpointField field = of(item, store);
        return field.isEmpty() ? item : with(item, field.only(Checkpoints.ONCE).with(RememberedCalls.NONE), store);
    }

    /** Returns the item without its remembered calls. */
    public static StoredItem withoutCalls(StoredItem item, ItemStore store) {
        CheckpointField field = of(item, store);
        return field.calls().isEmpty() ? item : with(item, field.with(RememberedCalls.NONE), store);
    }

    /** Returns the item without checkpoints, progress and calls. */
    public static StoredItem without(StoredItem item, ItemStore store) {
        CheckpointField field = of(item, store);
        return field.isEmpty() ? item : with(item, field.cleared(), store);
    }
}
