package org.ftqueue.statemachine.queue.items;

import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** The kinds of time that a tracked item can wait for. It waits for at most one. */
public enum Due {
    /** The replicated time at which its lease or retry delay ends. Below level 9, also the delay of its push. */
    READY(0),
    /** The time of day for which it was pushed. */
    TIME_OF_DAY(1),
    /** The {@link ElapsedTime} at which a ready item expires. */
    EXPIRY(2),
    /** The {@link ElapsedTime} at which the delay of its push ends. */
    DELAY(PackedRows.FOURTH_TIMER);

    /** In {@link PackedRows}; snapshots store it. */
    final int timer;

    Due(int timer) {
        this.timer = timer;
    }

    /** Returns what the item waits for, or null. */
    static @Nullable Due of(StoredItem item, Standing standing) {
        if (standing == Standing.UNREADY) {
            return item.clock() == StoredItem.REPLICATED ? READY : item.byTimeOfDay() ? TIME_OF_DAY : DELAY;
        }
        return item.extras().expires() ? EXPIRY : null;
    }

    long nanosOf(StoredItem item) {
        return this == EXPIRY ? item.expiresAtNanos() : item.readyAtNanos();
    }
}
