package org.ftqueue.ordering.space;

/** The table of all fractions at which a node acts on a shortage. A test writes the rules of {@code docs/reference/reserves.md} from it. */
public enum Threshold {
    // Parts of a reserve. When so much is used, large queues lose this service.
    PUSHES(0, 1),
    TEXTS(1, 8),
    /** The pushes of small groups of a fair queue. However many they are, they leave the later services to other queues. */
    SMALL_GROUPS(3, 16),
    NEW_QUEUES(1, 4),
    UNPACED_LEASES(1, 4),
    SEARCHES(1, 4),
    REWRITES(1, 2),
    /** Small queues lose the services above too. */
    SMALL_QUEUES(3, 4),
    GAPS(7, 8),
    /** From here on, checkpoints grow only while they are small. */
    CHECKPOINTS(7, 8),
    FIRST_LEASES(1, 1),
    /** Pushes of checkpoints that are together no longer than their job. */
    ADVANCES(1, 1),
    /** Of the heap only, where sessions may take as much again as the reserve. */
    SMALL_CHECKPOINTS(2, 1),

    // Other parts of a reserve.
    /** A queue is small up to this part of the rest, so the more queues grow, the less each gets. */
    SMALL_QUEUE_SIZE(1, 4),
    /** Checkpoints are small if they would take no more for all running jobs of their queue. */
    SMALL_CHECKPOINTS_SIZE(1, 8),
    /** Pushes in flight may pass the heap's limit by so much. */
    PUSH_OVERSHOOT(1, 16),
    /** Followers that are short already get so much between two reports. */
    UNREPORTED_PUSHES(1, 4),
    /** So many done items always stay, and small queues return results while another queue fills the cluster. */
    KEPT_HISTORY(1, 16),

    // Parts of the heap's limit for pushes.
    /** Items beyond this go to disk. */
    ITEMS_IN_HEAP(3, 8),
    /** When the state that cannot go to disk takes more, long searches among groups stop, and no queue becomes fair. */
    LONG_SEARCHES(3, 4),
    /** When the state takes more, done items are evicted. */
    HISTORY(7, 8),
    /** The sessions of one identity grow no further, whatever the size of the state is. */
    SESSIONS_OF_IDENTITY(1, 4),

    // Parts of the whole heap.
    HEAP_RESERVE(1, 16),
    /** Beyond the reserve, sessions of this size may each leave only one answer unacknowledged. */
    SMALL_ANSWERS(1, 16),
    /** Beyond the reserve, sessions of this size get no answers with items. */
    ITEM_ANSWERS(1, 32),
    /** Beyond the limit, idle sessions are closed down to this size. */
    IDLE_SESSIONS(1, 64),

    // Parts of raft.keepFreeMebibytes. With less free space, a node stops this.
    LEADING(1, 2),
    CONSUMERS(1, 4),
    ENTRIES(1, 8),
    SNAPSHOT_INSTALLS(1, 16),
    STARTS(1, 32);

    final int numerator;
    final int denominator;

    Threshold(int numerator, int denominator) {
        this.numerator = numerator;
        this.denominator = denominator;
    }

    /** Returns this fraction of a size. */
    public long of(long bytes) {
        return bytes * numerator / denominator;
    }
}
