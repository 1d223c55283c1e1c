package org.ftqueue.ordering;

import org.ftqueue.api.ItemId;
import org.jspecify.annotations.Nullable;

/**
 * One way in which a request would take space, and the queue that is charged for it.
 *
 * @param queueId        0 if no existing queue is charged
 * @param heapBytes      the heap that the queue, its dead letters, its unfinished batches and its schedules would hold with the request
 * @param diskBytes      the same for the disk
 * @param unacknowledged the queue's leases minus its acknowledgements, those of the request included; only differences matter
 * @param items          how many items the request asks for
 * @param groups         for pushes to a fair queue, the part of these bytes that their groups would hold; otherwise null
 * @param advance for a checkpoint and its pushes, the job that can pay for them; otherwise null
 */
public record Claim(
        Purpose purpose,
        int queueId,
        long heapBytes,
        long diskBytes,
        long unacknowledged,
        int items,
        SpaceOwner.@Nullable Part groups,
        @Nullable Advance advance) {

    /** A claim that no job pays for. */
    public Claim(
            Purpose purpose,
            int queueId,
            long heapBytes,
            long diskBytes,
            long unacknowledged,
            int items,
            SpaceOwner.@Nullable Part groups) {
        this(purpose, queueId, heapBytes, diskBytes, unacknowledged, items, groups, null);
    }

    /**
     * Pushes that a job makes before its acknowledgement frees its bytes.
     *
     * @param jobBytes the length of its body and attributes
     * @param pushedBytes the length of all pushes of the request
     */
    public record Advance(ItemId job, long jobBytes, long pushedBytes) {}
    /** A claim that concerns no group. */
    public Claim(Purpose purpose, int queueId, long heapBytes, long diskBytes, long unacknowledged, int items) {
        this(purpose, queueId, heapBytes, diskBytes, unacknowledged, items, null);
    }

    /** What the space is for. */
    public enum Purpose {
        /** New items, batches, schedules, messages or accounts. */
        DATA,
        /** The reason of a failure, a result, a progress, or the name of a worker. The request also works without it. */
        TEXT,
        /** A queue that does not exist yet. */
        NEW_QUEUE,
        /** Items that are written again, or results that are longer than the items that the request acknowledges. */
        REWRITE,
        /** The keys, times and places in fair queues of results that are no longer than these items, and such batches once a queue has many. */
        RESULT_RECORDS,
        /** The gaps that deleted items leave. */
        GAPS,
        /**
         * A checkpoint that grows, or the gaps of a few cancelled items: a little space, without which jobs cannot end. Its bytes are only
         * that space, for all running jobs of the queue.
         */
        FINISHING,
        /** Leases of items that have no record yet. */
        FIRST_LEASES,
        /** Leases of items that have a record. */
        FURTHER_LEASES,
        /** Leases of items that have a record or an index entry. A lease and a first failure make an entry longer. */
        INDEXED_LEASES,
        /** Making a queue with items fair. Its {@code items} each get a record, and its {@code heapBytes} are what known groups add. */
        CONVERSION,
        /** Copies of items in a remembered answer. */
        ANSWER,
        /** Nothing, since the request settles a lost lease and is rejected. A request in flight could still make that lease. */
        LOST_LEASE
    }

    /** Returns a claim that no queue is charged for, so that it never counts as small. */
    public static Claim withoutQueue(Purpose purpose) {
        return new Claim(purpose, 0, Long.MAX_VALUE, Long.MAX_VALUE, 0, 0);
    }
}
