package org.ftqueue.ordering.leader;

import org.ftqueue.ordering.leader.turns.Overtaking;
import org.ftqueue.ordering.leader.turns.Waiting;
import org.ftqueue.wire.LogEntryCodec;
import org.jspecify.annotations.Nullable;

/** Adds up the cost of the requests in one entry, and says when it takes no more. Changed only by the thread that fills the entry. */
final class EntryLoad {
    private final boolean express;
    private final boolean shared;
    private long costBytes;
    private long heavyBytes;
    private long itemBytes;
    private long items;
    private @Nullable Waiting mostItems;

    /**
     * Begins an entry.
     *
     * @param express whether it is for light requests only
     * @param shared  whether light requests of others will wait behind it
     */
    EntryLoad(boolean express, boolean shared) {
        this.express = express;
        this.shared = shared;
    }

    /** Returns whether the entry takes this request too. The first always fits, unless it is too heavy for an express entry. */
    boolean takes(Waiting next) {
        if (express) {
            return next.isLight() && costBytes < Overtaking.EXPRESS_BYTES;
        }
        boolean tooLong = shared && heavyBytes > 0 && costBytes + next.costBytes() > LogEntryCodec.SOFT_LIMIT_BYTES;
        return !tooLong && itemBytes < LogEntryCodec.SOFT_LIMIT_BYTES;
    }

    /** Counts a request of a client that has gone into the entry. */
    void add(Waiting request) {
        costBytes += request.costBytes();
        heavyBytes += request.isLight() ? 0 : request.costBytes();
        itemBytes += request.itemBytes();
        items += request.items();
        mostItems = mostItems == null || request.items() > mostItems.items() ? request : mostItems;
    }

    boolean isExpress() {
        return express;
    }

    /** Returns the cost of the requests that are not light. */
    long heavyBytes() {
        return heavyBytes;
    }

    /** Tells the cost how long the entry took with its so many requests. */
    void teach(ApplyCost cost, int requests, long nanos) {
        if (mostItems != null) {
            cost.learnItems(
                    mostItems.envelope(), requests, items, itemBytes >= LogEntryCodec.SOFT_LIMIT_BYTES / 2, nanos);
        }
    }
}
