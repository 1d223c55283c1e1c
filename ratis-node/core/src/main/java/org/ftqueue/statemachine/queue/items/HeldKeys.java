package org.ftqueue.statemachine.queue.items;

import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.jspecify.annotations.Nullable;

/**
 * The unique keys of one queue. A key has at most one item that waits, and one that has begun. Immutable.
 *
 * @param untilStarted of waiting items, which lose their keys at the first delivery
 * @param untilDone    of waiting items, which keep them
 * @param begun        of items that have kept them
 */
public record HeldKeys(UniqueKeys untilStarted, UniqueKeys untilDone, UniqueKeys begun) {
    public static final HeldKeys NONE = new HeldKeys(UniqueKeys.NONE, UniqueKeys.NONE, UniqueKeys.NONE);

    private static HeldKeys of(UniqueKeys untilStarted, UniqueKeys untilDone, UniqueKeys begun) {
        HeldKeys keys = new HeldKeys(untilStarted, untilDone, begun);
        return keys.size() == 0 ? NONE : keys;
    }

    /** Returns them with the key of a new item. Items that would have suppressed its push lose the key. */
    public HeldKeys plus(Label key, long number, boolean lasts) {
        return lasts
                ? of(untilStarted.minus(key), untilDone.plus(key, number), begun.minus(key))
                : of(untilStarted.plus(key, number), untilDone.minus(key), begun);
    }

    /** Returns them after a delivery of this item under a lease. */
    public HeldKeys started(long number) {
        Label key = untilDone.keys().get(number);
        return key == null
                ? of(untilStarted.minus(number), untilDone, begun)
                : of(untilStarted, untilDone.minus(number), begun.plus(key, number));
    }

    /** Returns them without the key of this item, if it has one. */
    public HeldKeys minus(long number) {
        return of(untilStarted.minus(number), untilDone.minus(number), begun.minus(number));
    }

    /** Returns the number of the item that waits with this key for its first delivery, or null. */
    public @Nullable Long waitingWith(Label key) {
        return untilStarted.numbers().getOrDefault(key, untilDone.numbers().get(key));
    }

    /** Returns the key of an item that waits for its first delivery, as the options of a push. */
    public PushOptions ofWaiting(long number) {
        Label lasting = untilDone.keys().get(number);
        Label plain = untilStarted.keys().get(number);
        return lasting != null
                ? PushOptions.NONE.uniqueUntilDone(lasting)
                : plain != null ? PushOptions.NONE.uniqueBy(plain) : PushOptions.NONE;
    }

    public int size() {
        return untilStarted.keys().size() + lastingCount();
    }

    /** Returns how many keys last until done. */
    public int lastingCount() {
        return untilDone.keys().size() + begun.keys().size();
    }

    public long heldBytes() {
        return untilStarted.heldBytes() + untilDone.heldBytes() + begun.heldBytes();
    }
}
