package org.ftqueue.api;

import java.util.List;

/**
 * The result of a push that asked for ids.
 *
 * @param ready how many ready items the queue holds now, or {@link QueueCommand#STORED_BEFORE}
 * @param ids   of the items, in their order; empty if they were stored before. For a unique key, that of the waiting item
 */
public record Pushed(long ready, List<ItemId> ids) {

    /** Copies the list. */
    public Pushed {
        ids = List.copyOf(ids);
    }
}
