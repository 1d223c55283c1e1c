package org.ftqueue.api;

/** What a rejection says to a program beyond its {@link Reason}. Later versions add further kinds. Immutable. */
public interface RejectionDetail {
    /** Why a queue answers {@link Reason#QUEUE_EMPTY} although it may have ready items. */
    enum Obstacle implements RejectionDetail {
        /** The queue is paused. */
        PAUSED,
        /** The queue has reached its rate. */
        RATE,
        /** The queue has reached its limit on leased items. */
        MAX_LEASED,
        /** The queue still searches for an item that its group does not hold back. */
        SEARCHING,
        /** Each ready item waits for an earlier item of its group. */
        GROUPS,
        /** The next items are in a chunk that no node has. An operator must act. */
        STALLED,
        /** Each ready item is in a paused group of a fair queue. */
        PAUSED_GROUP,
        /** As {@link #GROUPS}, and a dead letter holds at least one group of the queue. An operator must act. */
        HELD_GROUP;

        /** Returns whether a worker that ends with an empty queue should wait for this obstacle to pass. */
        public boolean throttles() {
            return this == RATE || this == MAX_LEASED || this == SEARCHING;
        }
    }

    /**
     * Of {@link Reason#LIMIT_EXCEEDED}: the items do not fit into their queue.
     *
     * @param inBytes whether the three numbers count bytes, or else items
     */
    record QueueFull(String label, boolean inBytes, long held, long limit, long added) implements RejectionDetail {}

    /**
     * Of {@link Reason#LIMIT_EXCEEDED}: the items do not fit into their group of a fair queue. Other groups may have free space.
     *
     * @param group empty for the items that have no group
     */
    record GroupFull(String label, String group, long held, long limit, long added) implements RejectionDetail {}

    /** Of {@link Reason#ITEM_GONE} or {@link Reason#NO_SUCH_QUEUE} for a status: another queue has the item. */
    record Moved() implements RejectionDetail {}

    /** Of {@link Reason#LEASE_LOST}: the item was cancelled. */
    record Cancelled() implements RejectionDetail {}

    /** Of {@link Reason#NO_ADMIN}: the caller with this name would lose its access. */
    record LockedOut(String name) implements RejectionDetail {}

    /** Of {@link Reason#MALFORMED}: the node does not know this operation. */
    record UnknownOperation(int opcode) implements RejectionDetail {}

    /**
     * Of {@link Reason#ACCESS_DENIED}: the caller lacks a right on a queue.
     *
     * @param right as users write it, such as {@code push}
     * @param queue as the request names it
     */
    record MissingRight(String identity, String right, QueueRef queue) implements RejectionDetail {}

    /** Of {@link Reason#NO_SPACE}: one large group of a fair queue takes the space. Its small groups can still push. */
    record LargeGroup() implements RejectionDetail {}

    /** Of {@link Reason#LIMIT_EXCEEDED}: the item is due in more than 366 days. */
    record DueTooLate() implements RejectionDetail {}

    /**
     * Of any reason: this step of a transaction was refused. The rejection may have another detail too.
     *
     * @param number counts from 1
     */
    record RefusedStep(int number, int steps) implements RejectionDetail {
        /** Returns the words that the hint has before the step's own hint. */
        public String prefix() {
            return "operation " + number + " of " + steps + ": ";
        }
    }

    /** Of {@link Reason#NO_SUCH_QUEUE}: the queue that does not exist, as the request names it. */
    record MissingQueue(QueueRef queue) implements RejectionDetail {}
}
