package org.ftqueue.internal.queue;

import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;

/** What a node says about a wait for an item, without the log: the reply to the frame CHECK_AWAIT. */
public enum WaitState {
    /** The node cannot promise to wake the waiter, which should pop or take again. */
    RETRY(0),
    /** The queue has no item to deliver. */
    EMPTY(1),
    /** The queue has ready items, which wait for its pace, for a search, or for earlier waiters. */
    THROTTLED(2);

    private final byte code;

    WaitState(int code) {
        this.code = (byte) code;
    }

    /** Returns the answer that reports this state. */
    public Outcome answer() {
        return new Outcome.Applied(Position.NONE, new byte[] {code});
    }

    /** Returns the state that an answer reports; {@link #RETRY} if it is not known. */
    public static WaitState of(Outcome.Applied answer) {
        for (WaitState state : values()) {
            if (answer.reply().length == 1 && answer.reply()[0] == state.code) {
                return state;
            }
        }
        return RETRY;
    }
}
