package org.ftqueue.statemachine.queue.store;

import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * What a done item has beside the record of a waiting one. It is stored after the item's body, so it takes no heap once that is on disk.
 *
 * @param apart       whether the note stands alone, and the next item has attributes, body and failure
 * @param stampMillis replicated time of the acknowledgement or cancellation
 * @param dayMillis   its time of day
 */
public record DoneNote(
        boolean apart,
        boolean cancelled,
        long stampMillis,
        long dayMillis,
        int deliveries,
        Optional<Label> group,
        Optional<byte[]> result) {
    /** No note is longer without its result. */
    public static final int MOST_BYTES = 320;

    // The bits of the first byte.
    private static final int APART = 1;
    private static final int CANCELLED = 2;

    /** Returns a body with this note after it, and then the body's length; without a body, the note alone. */
    public byte[] after(@Nullable Body body, ItemStore store) {
        int bodyBytes = body == null ? 0 : body.length();
        WireWriter note = new WireWriter(32)
                .u8((apart ? APART : 0) | (cancelled ? CANCELLED : 0))
                .varint(stampMillis)
                .varint(dayMillis)
                .varint(deliveries);
        QueueFields.optionalLabel(note, group).flag(result.isPresent());
        result.ifPresent(note::raw);
        note.u32(bodyBytes);
        byte[] stored = new byte[bodyBytes + note.length()];
        if (body != null) {
            store.copy(body, stored, 0);
        }
        System.arraycopy(note.array(), 0, stored, bodyBytes, note.length());
        return stored;
    }

    /** Returns the body in what {@link #after} returned. */
    public static Body bodyIn(Body stored, ItemStore store) {
        return stored.before(
                reader(stored.after(stored.length() - Integer.BYTES), store).i32("length"));
    }

    /** Returns the note in what {@link #after} returned. */
    public static DoneNote in(Body stored, ItemStore store) {
        WireReader in = reader(
                stored.before(stored.length() - Integer.BYTES)
                        .after(bodyIn(stored, store).length()),
                store);
        int flags = in.u8("flags");
        return new DoneNote(
                (flags & APART) != 0,
                (flags & CANCELLED) != 0,
                in.varint("time"),
                in.varint("time of day"),
                (int) in.varint("deliveries"),
                QueueFields.optionalLabel(in),
                in.flag("result") ? Optional.of(in.rest()) : Optional.empty());
    }

    private static WireReader reader(Body part, ItemStore store) {
        byte[] bytes = new byte[part.length()];
        store.copy(part, bytes, 0);
        return new WireReader(bytes);
    }
}
