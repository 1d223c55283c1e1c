package org.ftqueue.wire.queue;

import java.util.function.Function;

/**
 * Says how a command can change the size of the state. The leader admits or rejects the command by it while heap or disk are short.
 *
 * @param answerItems most items in its answer, which the session remembers
 * @param itemRecords most items that get a record of their own, because they are leased, delayed or moved
 * @param records     most other new records: queues and push keys
 * @param otherBytes  most bytes of attributes and reasons that it stores, and of item records in its answer
 */
public record Growth(Kind kind, int answerItems, int itemRecords, int records, int otherBytes) {
    Growth(Kind kind, int answerItems, int itemRecords, int records) {
        this(kind, answerItems, itemRecords, records, 0);
    }

    /** The direction in which the stored items and queues change. */
    public enum Kind {
        /** Frees more than its answer takes. */
        FREES,
        /** Adds no item and no queue. */
        KEEPS,
        /** Adds items or queues. */
        ADDS
    }

    /** Returns the rule of an operation whose growth does not depend on its fields. */
    static <C> Function<C, Growth> always(Kind kind, int records) {
        Growth growth = new Growth(kind, 0, 0, records);
        return command -> growth;
    }
}
