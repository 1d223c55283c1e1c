package org.ftqueue.statemachine.queue.store;

import java.util.Arrays;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.wire.queue.CheckpointField;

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

    /** Returns the item with no checkpoint but {@link Checkpoints#ONCE}. */
    public static StoredItem restarted(StoredItem item, ItemStore store) {
        CheckpointField field = of(item, store);
        return field.length() == 0 ? item : with(item, field.only(Checkpoints.ONCE), store);
    }

    /** Returns the item without checkpoints and progress. */
    public static StoredItem without(StoredItem item, ItemStore store) {
        CheckpointField field = of(item, store);
        return field.length() == 0 ? item : with(item, field.cleared(), store);
    }
}
