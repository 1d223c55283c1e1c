package org.ftqueue.statemachine.queue.paging;

/**
 * The clocks and the level of frozen queues.
 *
 * @param stampNanos replicated time
 * @param dayNanos   time of day
 * @param indexes    whether the level is 4 or more, so that any tracked item can go to disk
 */
record Moment(long stampNanos, long dayNanos, boolean indexes) {}
