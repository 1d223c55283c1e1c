package org.ftqueue.ordering;

import java.util.function.Consumer;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;

/** Takes the outcome of a request, and can stop waiting for it. Each queue of requests asks before it does any work for one. */
public interface Recipient extends Consumer<Outcome> {
    /** The outcome of a request that was dropped. It was not executed, and did not use its number. */
    Outcome DROPPED = Outcome.rejected(
            Reason.BUSY, "the connection has closed, or too many bytes of answers wait to be read on it; ask again");

    /** Returns false if the caller has left, or cannot take the answer. Any thread; does not block. */
    boolean waits();

    /** Returns a key that is equal for the requests of one connection. Any thread; does not block. */
    default Object client() {
        return "";
    }

    /**
     * Returns whether one caller sends the requests of this {@link #client}, in an order. That is false for a connection that callers
     * share, such as a follower's. Any thread; does not block.
     */
    default boolean isPipelined() {
        return false;
    }

    /** Returns whether a callback is a {@code Recipient} that {@linkplain #isPipelined() is pipelined}. */
    static boolean isPipelined(Consumer<Outcome> answer) {
        return answer instanceof Recipient recipient && recipient.isPipelined();
    }

    /** Returns whether the request is of a worker that has a free slot, and whose next request does not depend on this answer. Any thread. */
    default boolean isLazy() {
        return false;
    }

    /** Returns whether a callback is a {@code Recipient} that {@linkplain #isLazy() is lazy}. */
    static boolean isLazy(Consumer<Outcome> answer) {
        return answer instanceof Recipient recipient && recipient.isLazy();
    }

    /** Returns the {@link #client} of a callback. All callbacks that are no {@code Recipient} have the same. */
    static Object clientOf(Consumer<Outcome> answer) {
        return answer instanceof Recipient recipient ? recipient.client() : "";
    }

    /** Returns whether a callback waits for its outcome. A callback that is no {@code Recipient} always does. */
    static boolean waits(Consumer<Outcome> answer) {
        return !(answer instanceof Recipient recipient) || recipient.waits();
    }
}
