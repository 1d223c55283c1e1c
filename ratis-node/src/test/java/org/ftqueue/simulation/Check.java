package org.ftqueue.simulation;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** What a run must show. A check that the product does not pass yet is only counted, unless it is asked for. */
enum Check {
    /** Each answer is that of the model, reaches its own client, and is executed once. No service throws. */
    ANSWERS(true),
    /** Replicas and replays give equal answers and digests, and a frozen state stays as it was. */
    REPLICAS(true),
    /** No consumer stays asleep while its queue has an item for it. */
    WAKE_UPS(true),
    /** Once faults stop, every request ends, schedules run, every queue can be emptied, and pushes are accepted again. */
    PROGRESS(true),
    /** The same while heap or disk are full. */
    PROGRESS_WHEN_FULL(true),
    /** Consumers go on in their own way while heap or disk are full, also those that push smaller results. */
    CONSUMERS_WHEN_FULL(true),
    /** A small queue accepts a few items, whatever the other queues hold. */
    SMALL_QUEUE_ACCEPTS(true),
    /** A small queue delivers its items, whatever the other queues hold. */
    SMALL_QUEUE_DELIVERS(true),
    /** A follow-up comes when its batch is complete or out of time, also without requests, and while heap or disk are full. */
    FOLLOW_UPS(true),
    /** Done items alone do not keep heap or disk full, and none is evicted while both have plenty of space. */
    EVICTION(true),
    /** The state fits the heap, and the files fit the disk. Both are free again when all queues are gone. */
    BOUNDS(true),
    /** Without requests, the state does not grow past the heap limit that admitted its items. */
    HEAP_AFTER_TIME(true),
    /** Beyond the memory for items, only leases take much heap; an item that waits for a time takes 48 bytes. */
    HEAP_PER_ITEM(true),
    /** The two limits below, for items without groups, times or failures. */
    PLAIN_COST(true),
    /** Draining takes a few log entries for each full batch and each chunk. */
    ENTRIES(true),
    /** Draining or listing reads at most ten times the bytes of the items. */
    READS(true);

    private final boolean inBuild;

    Check(boolean inBuild) {
        this.inBuild = inBuild;
    }

    /** Returns the checks that every seed must pass. */
    static Set<Check> ofBuild() {
        Set<Check> checks = EnumSet.allOf(Check.class);
        checks.removeIf(check -> !check.inBuild);
        return checks;
    }

    /** Returns its name on the command line. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
