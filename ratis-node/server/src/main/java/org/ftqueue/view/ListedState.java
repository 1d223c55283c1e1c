package org.ftqueue.view;

import java.util.Locale;
import java.util.stream.Stream;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.text.Excerpts;

/** A value of {@code queue items --state}: a state of items, or those delayed items that have a failure. */
public enum ListedState {
    READY,
    LEASED,
    DELAYED,
    RETRYING,
    DEAD,
    DONE,
    CANCELLED;

    /** Returns it as it is typed. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the filter that passes these items, and for done and cancelled ones both kinds; see {@link #has}. */
    public ItemFilter filter() {
        return this == RETRYING
                ? ItemFilter.ALL.retrying()
                : ItemFilter.ALL.in(isKept() ? ItemState.DONE : ItemState.valueOf(name()));
    }

    /** Returns whether an item that has passed the {@link #filter} is in this state. */
    public boolean has(QueuedItem item) {
        return item.cancelled() == (this == CANCELLED);
    }

    /** Returns whether a queue has such items only with {@code --keep-done}. */
    public boolean isKept() {
        return this == DONE || this == CANCELLED;
    }

    /** Returns how many such items a queue has at most. */
    public long mostIn(QueueDetails queue) {
        return switch (this) {
            case READY -> queue.summary().size();
            case LEASED -> queue.leased();
            case DELAYED, RETRYING -> queue.delayed();
            case DEAD -> queue.dead();
            case DONE, CANCELLED -> queue.outcomes().done();
        };
    }

    /** Reads a word in any case; throws {@link IllegalArgumentException} for another text. */
    public static ListedState parse(String word) {
        return Stream.of(values())
                .filter(state -> state.word().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(Excerpts.quote(word)
                        + " is not a state; use ready, leased, delayed, retrying, dead, done or cancelled"));
    }
}
