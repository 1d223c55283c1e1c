package org.ftqueue.statemachine.queue.view;

import java.util.concurrent.TimeUnit;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.DoneNote;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;

/** An acknowledged item as it was in its queue, with what was noted then. Its body is in the heap. */
record DoneItem(StoredItem item, DoneNote note) {
    /** Reads it from an item of a frozen queue of done items. Returns null if that is only a body, or is no longer to be kept. */
    static @Nullable DoneItem read(
            QueueView done, StoredItem stored, ColdReader reader, ItemStore store, long stampNanos) {
        if (stored.extras().has(Ties.BODY_OF_DONE)) {
            return null;
        }
        DoneNote note = DoneNote.in(stored.body(), store);
        if (note.stampMillis() + done.settings().keepDoneMillis() < TimeUnit.NANOSECONDS.toMillis(stampNanos)) {
            return null;
        }
        StoredItem content =
                note.apart() ? bodyAfter(done, stored, reader) : stored.with(DoneNote.bodyIn(stored.body(), store));
        if (content == null) {
            return null;
        }
        ItemExtras extras = content.extras();
        return new DoneItem(
                new StoredItem(
                        stored.number(),
                        content.body(),
                        note.deliveries(),
                        0,
                        (byte) 0,
                        false,
                        0,
                        0,
                        StoredItem.REPLICATED,
                        stored.pushedAtMillis(),
                        StoredItem.NOBODY,
                        ItemExtras.of(
                                        stored.extras().id(),
                                        extras.attributeBytes(),
                                        ItemExtras.NO_TTL,
                                        extras.failure(),
                                        note.group().orElse(null))
                                .withLarge(extras.largeBytes())),
                note);
    }

    /** Returns null if the body went with a lost chunk. */
    private static @Nullable StoredItem bodyAfter(QueueView done, StoredItem note, ColdReader reader) {
        long number = note.number() + 1;
        StoredItem body = done.tracked().get(number);
        body = body != null ? body : reader.find(done.fresh(), number);
        return body == null ? null : reader.withBody(body);
    }
}
