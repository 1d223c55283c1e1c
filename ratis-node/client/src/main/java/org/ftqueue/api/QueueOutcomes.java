package org.ftqueue.api;

/**
 * What became of the items of one queue.
 *
 * @param failed      attempts that ended with a counted release, a rejection or an expired lease
 * @param dropped     items that were deleted at the end of their time to live or retention period, or with a lost chunk
 * @param done        acknowledged and cancelled items that are stored now; unlike the others, it can fall
 * @param doneEvicted acknowledged items that were not kept for their whole time, because space was short
 * @param cancelled   items that were cancelled
 */
public record QueueOutcomes(
        long acknowledged, long failed, long deadLettered, long dropped, long done, long doneEvicted, long cancelled) {
    /** Of a new queue. */
    public static final QueueOutcomes NONE = new QueueOutcomes(0, 0, 0, 0, 0, 0, 0);
}
