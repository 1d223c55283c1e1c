package org.ftqueue.statemachine.queue.items;

/**
 * Finds the oldest ready item of an {@link ItemIndex}. Each node remembers where its oldest row is, so a search reads only the nodes
 * that were made since the last one, and commands pay nothing. Thread-safe: threads that race store the same value.
 */
final class OldestReady {
    private static final int READY = IndexEntry.DELIVERABLE | IndexEntry.HELD_BACK;

    // The values of PackedRows.oldestAt. A leaf has the offset of the row, plus one.
    private static final int UNKNOWN = 0;
    private static final int LOW = 1;
    private static final int HIGH = 2;

    private OldestReady() {}

    /** Returns since when it has been ready, or {@link Deadline#NEVER}. */
    static long sinceNanos(PackedRows rows) {
        if ((rows.tags & READY) == 0) {
            return Deadline.NEVER;
        }
        return rows instanceof PackedRows.Fork fork ? inFork(fork) : inLeaf((PackedRows.Leaf) rows);
    }

    private static long inFork(PackedRows.Fork fork) {
        int side = fork.oldestAt;
        if (side != UNKNOWN) {
            return sinceNanos(side == LOW ? fork.low : fork.high);
        }
        long low = sinceNanos(fork.low);
        long high = sinceNanos(fork.high);
        fork.oldestAt = low <= high ? LOW : HIGH;
        return Math.min(low, high);
    }

    private static long inLeaf(PackedRows.Leaf leaf) {
        Row base = leaf.base();
        int at = leaf.oldestAt;
        if (at != UNKNOWN) {
            RowReader row = leaf.readerAt(at - 1);
            row.next();
            return IndexEntry.readyAtNanos(row, base);
        }
        long oldest = Deadline.NEVER;
        for (RowReader row = leaf.reader(); row.next(); ) {
            long nanos = (row.tags() & READY) == 0 ? Deadline.NEVER : IndexEntry.readyAtNanos(row, base);
            if (nanos < oldest) {
                oldest = nanos;
                at = row.start() + 1;
            }
        }
        leaf.oldestAt = at;
        return oldest;
    }
}
