package org.ftqueue.statemachine.queue.view;

import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.MessageIds;
import org.jspecify.annotations.Nullable;

/** Recognises the item whose SQS {@code MessageId} is the text of a search. Immutable. */
final class MessageIdSearch {
    private final long salt;
    private final boolean exact;

    /** Null if the text is no {@code MessageId}. */
    private final @Nullable String wanted;

    MessageIdSearch(long salt, String text) {
        String id = text.startsWith(MessageIds.EXACTLY) ? text.substring(MessageIds.EXACTLY.length()) : text;
        this.salt = salt;
        this.wanted = MessageIds.isOne(id) ? id : null;
        this.exact = wanted != null && !id.equals(text);
    }

    boolean matches(QueueView queue, StoredItem item) {
        return wanted != null && MessageIds.of(salt, queue.idOf(item)).equalsIgnoreCase(wanted);
    }

    /** Returns whether the item is unwanted whatever its texts are. */
    boolean excludes(QueueView queue, StoredItem item) {
        return exact && !matches(queue, item);
    }
}
