package org.ftqueue.statemachine.queue.items;

import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** The kinds of time that a tracked item can wait for. It waits for at most one. */
public enum Due {
    /** The replicated time at which its lease or delay ends. */
    READY(0),
    /** The time of day for which it was pushed. */
    TIME_OF_DAY(1),
    /** The replicated time at which a ready item expires. */
    EXPIRY(2);

    /** In {@link PackedRows}; snapshots store it. */
    final int timer;

    Due(int timer) {
        this.timer = timer;
    }

    /** Returns what the item waits for, or null. */
    static @Nullable Due of(StoredItem item, Standing standing) {
        if (standing == Standing.UNREADY) {
            return item.byTimeOfDay() ? TIME_OF_DAY : READY;
        }
        return item.extras().expires() ? EXPIRY : null;
    }

    long nanosOf(StoredItem item) {
        return this == EXPIRY ? item.expiresAtNanos() : item.readyAtNanos();
    }
}
