package org.ftqueue.statemachine.queue.store;

import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * The reason and the worker of an item's last failure, which follow its body in a chunk from level 4 on. No command decides by them.
 * The note of an item that has not failed is an empty reason.
 */
public final class FailureNote {
    private FailureNote() {}

    /** Returns the length of the note of an item in the heap. */
    public static int length(StoredItem item) {
        StoredFailure failure = item.extras().failure();
        return Short.BYTES + (failure == null ? 0 : failure.reason().length + failure.holder().length);
    }

    /** Returns the note of an item in the heap. */
    public static byte[] of(StoredItem item) {
        StoredFailure failure = item.extras().failure();
        return failure == null
                ? new byte[Short.BYTES]
                : new WireWriter(length(item))
                        .bytes16(failure.reason())
                        .raw(failure.holder())
                        .toByteArray();
    }

    /** Returns what stays of an item whose body, and note if that has one, are in this place. */
    public static StoredItem stored(StoredItem item, ColdBody place) {
        StoredFailure failure = item.extras().failure();
        return failure == null || place.noteBytes() == 0
                ? item.with(place)
                : item.with(place).with(item.extras().withFailure(failure.withText(new byte[0], StoredItem.NOBODY)));
    }

    /** Returns the whole item from the bytes that {@linkplain ColdBody#matches match} its place. A later failure replaces the note. */
    public static StoredItem loaded(StoredItem item, byte[] bytes, ItemStore store) {
        int length = item.body().length();
        StoredItem whole = item.with(store.view(bytes, 0, length).retained());
        StoredFailure failure = item.extras().failure();
        if (failure == null || !failure.isOnDisk()) {
            return whole;
        }
        WireReader note = new WireReader(bytes, length, bytes.length - length);
        byte[] reason = note.bytes16("reason");
        byte[] holder = note.remaining() == 0 ? StoredItem.NOBODY : note.raw(note.remaining(), "worker");
        return whole.with(item.extras().withFailure(failure.withText(reason, holder)));
    }
}
