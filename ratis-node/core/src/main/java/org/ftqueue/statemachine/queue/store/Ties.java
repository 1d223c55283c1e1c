package org.ftqueue.statemachine.queue.store;

/**
 * Reads and makes the number in an item's record that says where the item is counted: three flags, above them the id of its batch, and
 * above that {@link #SCHEDULED}.
 * It is 0 for most items, and for all below level 4. Chunks and snapshots store it.
 */
public final class Ties {
    /** It was pushed with a unique key, so it keeps a record of its own. */
    public static final long UNIQUE = 1;

    /** It is counted as a dead letter of the queue that its failure names. */
    public static final long DEAD_LETTER = 2;

    /** It is only the body of the done item before it. */
    public static final long BODY_OF_DONE = 4;

    /** A schedule has pushed it into a group, which its dead letter does not hold. From level 9 on. */
    public static final long SCHEDULED = 1L << 62;

    private static final int FLAG_BITS = 3;

    private Ties() {}

    /** Returns the ties of a pending member. */
    public static long toBatch(long batchId) {
        return batchId << FLAG_BITS;
    }

    /** Returns the id of the batch; 0 if there is none. */
    public static long batchOf(long ties) {
        return (ties & ~SCHEDULED) >>> FLAG_BITS;
    }
}
