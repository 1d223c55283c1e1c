package org.ftqueue.internal.wire.queue;

import java.util.List;
import java.util.function.Function;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.jspecify.annotations.Nullable;

/**
 * Declares what an operation adds to the state and what it frees. While heap or disk are short, the leader admits or rejects the
 * operation by this alone.
 *
 * @param queues      the queues that it adds to, or takes items from
 * @param answerItems most items in its answer, which the session remembers
 * @param itemRecords most records for items that are leased, delayed, moved or pushed with a key
 * @param records     most other new records, such as queues
 * @param otherBytes  most bytes of attributes, reasons and results that it stores, and of item records in its answer
 * @param addedBytes  the length of the data that it adds; 0 if it only creates a queue
 * @param lease       the lease that it settles, or null
 * @param ids         the items that it names
 */
public record Growth(
        Kind kind,
        List<QueueRef> queues,
        int answerItems,
        int itemRecords,
        int records,
        int otherBytes,
        long addedBytes,
        @Nullable Lease lease,
        List<ItemId> ids) {
    /** The growth of an operation that leaves the size of the state as it is. */
    static final Growth NONE = of(Kind.KEEPS, 0);

    /** About the heap of an unfinished batch or of a schedule, without its item. */
    private static final int RECORD_BYTES = 1_500;

    /** What becomes of stored items and queues. */
    public enum Kind {
        /** Removes all items of a queue, a batch or a schedule, and reads no item. */
        CLEARS,
        /** Removes a leased item, which frees more than its answer takes. */
        FREES,
        /** Removes items by their ids. */
        DELETES,
        /** Adds no item and no queue. */
        KEEPS,
        /** Sets a checkpoint of a leased item. */
        SAVES,
        /** Leases items. */
        LEASES,
        /** Writes items again, in another queue. */
        MOVES,
        /** Adds items or queues. */
        ADDS
    }

    private static Growth of(Kind kind, int records) {
        return new Growth(kind, List.of(), 0, 0, records, 0, 0, null, List.of());
    }

    /** Returns the rule of an operation whose growth does not depend on its fields, and is charged to no queue. */
    static <C> Function<C, Growth> always(Kind kind, int records) {
        Growth growth = of(kind, records);
        return command -> growth;
    }

    static Growth adds(QueueRef queue, long bytes, int itemRecords, int records, int otherBytes) {
        return new Growth(Kind.ADDS, List.of(queue), 0, itemRecords, records, otherBytes, bytes, null, List.of());
    }

    /** A batch or a schedule counts as a push to its queue, of its item and its records. */
    static Growth addsRecord(Label queue, byte[] item) {
        return adds(QueueRef.of(queue), (long) RECORD_BYTES + item.length, 0, 2, RECORD_BYTES);
    }

    /** Returns it with so many more {@link #otherBytes}. */
    Growth plusBytes(int bytes) {
        return new Growth(kind, queues, answerItems, itemRecords, records, otherBytes + bytes, addedBytes, lease, ids);
    }

    static Growth delivers(List<QueueRef> queues, int count, boolean leases, int otherBytes) {
        return new Growth(
                leases ? Kind.LEASES : Kind.KEEPS,
                queues,
                count,
                leases ? count : 0,
                0,
                otherBytes,
                0,
                null,
                List.of());
    }

    static Growth delivers(QueueCommand.Take take, int otherBytes) {
        return delivers(take.queues(), take.count(), take.leaseMillis() > 0, otherBytes);
    }

    static Growth settles(Kind kind, Lease lease, int reasonBytes) {
        return new Growth(kind, List.of(), 0, 0, 0, reasonBytes, 0, lease, List.of());
    }

    static Growth moves(List<QueueRef> queues, int itemRecords, int records) {
        return new Growth(Kind.MOVES, queues, 0, itemRecords, records, 0, 0, null, List.of());
    }

    /** An item that leaves the middle of a queue splits a record in two, and may get one of its own. */
    static Growth picks(Kind kind, QueueRef queue, List<ItemId> ids) {
        return new Growth(kind, List.of(queue), 0, 2 * ids.size(), 0, 0, 0, null, ids);
    }
}
