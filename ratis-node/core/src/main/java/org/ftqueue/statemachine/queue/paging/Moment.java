package org.ftqueue.statemachine.queue.paging;

import java.util.List;
import java.util.Map;
import org.ftqueue.api.ItemId;

/**
 * The clocks, the level and the waiting requests of frozen queues.
 *
 * @param stampNanos replicated time
 * @param dayNanos   time of day
 * @param indexes    whether the level is 4 or more, so that any tracked item can go to disk
 * @param rewritten  by queue id, the items whose checkpoints requests have last waited to change
 */
record Moment(long stampNanos, long dayNanos, boolean indexes, Map<Integer, List<ItemId>> rewritten) {}
