package org.ftqueue.simulation;

import java.util.Locale;

/** What every run must show. */
enum Check {
    /** Each answer is that of the model, reaches its own client, and is executed once. No service throws. */
    ANSWERS,
    /** Replicas and replays give equal answers and digests, and a frozen state stays as it was. */
    REPLICAS,
    /** No consumer stays asleep while its queue has an item for it. */
    WAKE_UPS,
    /** Once faults stop, every request ends, schedules run, every queue can be emptied, and pushes are accepted again. */
    PROGRESS,
    /** The same while heap or disk are full. */
    PROGRESS_WHEN_FULL,
    /** Consumers go on in their own way while heap or disk are full, also those that push smaller results or open batches. */
    CONSUMERS_WHEN_FULL,
    /** A small queue accepts a few items and a batch, whatever the other queues hold. */
    SMALL_QUEUE_ACCEPTS,
    /** A small queue delivers its items, whatever the other queues hold. */
    SMALL_QUEUE_DELIVERS,
    /** A follow-up comes when its batch is complete or out of time, also without requests, and while heap or disk are full. */
    FOLLOW_UPS,
    /** Done items alone do not keep heap or disk full, and none is evicted while both have plenty of space. */
    EVICTION,
    /** The state fits the heap, and the files fit the disk. Both are free again when all queues are gone. */
    BOUNDS,
    /** The bytes of all owners add up to the heap that the state takes. */
    OWNERS,
    /** Without requests, the state does not grow past the heap limit that admitted its items. */
    HEAP_AFTER_TIME,
    /** Beyond the memory for items, only leases take much heap; an item that waits for a time takes 48 bytes. */
    HEAP_PER_ITEM,
    /** The two limits below, for items without groups, times or failures. */
    PLAIN_COST,
    /** Draining takes a few log entries for each full batch and each chunk. */
    ENTRIES,
    /** Draining or listing reads at most ten times the bytes of the items. */
    READS;

    /** Returns its name in reports. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
