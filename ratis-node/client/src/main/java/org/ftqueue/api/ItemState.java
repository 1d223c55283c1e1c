package org.ftqueue.api;

import java.util.Locale;
import java.util.Optional;

/** Where an item stands, as seen from one queue. */
public enum ItemState {
    /** A take or pop can get it, unless the queue is paused. */
    READY(1),
    /** A worker holds it. */
    LEASED(2),
    /** It becomes ready later: it was pushed with a delay or a time, or waits for a retry. */
    DELAYED(3),
    /** It is in the dead-letter queue of this queue. Seen from that queue, it has one of the other states. */
    DEAD(4),
    /** It was acknowledged, and its queue keeps it. A listing has such items only if it asks for them. */
    DONE(5),
    /** A state of a newer node that this version does not know. Only replies have it; a node refuses it in a filter. */
    UNKNOWN(255);

    private static final ItemState[] ALL = values();

    private final int code;

    ItemState(int code) {
        this.code = code;
    }

    /** Returns its number in the binary protocol, which never changes. */
    public int code() {
        return code;
    }

    /** Returns its name in commands and JSON, such as {@code ready}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the state with this {@link #code}, if this version knows it; never {@link #UNKNOWN}. */
    public static Optional<ItemState> ofCode(int code) {
        for (ItemState state : ALL) {
            if (state.code == code && state != UNKNOWN) {
                return Optional.of(state);
            }
        }
        return Optional.empty();
    }
}
