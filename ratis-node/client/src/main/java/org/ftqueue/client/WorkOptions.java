package org.ftqueue.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.env.ProcessName;
import org.ftqueue.internal.env.Randomness;

/**
 * What a {@link Worker} works at, and how.
 *
 * @param queues       an item comes from the first of them that has one, unless the worker is fair
 * @param parallel     how many handlers run at once
 * @param lease        if this process dies, others get its items after so long; extended while a handler runs
 * @param limit        after so long a handler is interrupted, and its lease is extended no more
 * @param firstDelay   the shortest backoff, after an item's first failure; each further failure doubles it, and jitter adds up to half
 * @param longestDelay the longest backoff, jitter included
 * @param count        the worker ends after so many items
 * @param untilEmpty   it ends when nothing is ready and none of its handlers runs; a rate or a limit on leased items does not end it
 * @param fair         it serves its queues in turn
 * @param name         how listings show it as the holder of an item; 1 to 128 bytes of UTF-8 (default: {@code HOST:PID})
 * @param sameGroup    results and follow-ups without a group get that of their item
 */
public record WorkOptions(
        List<QueueRef> queues,
        int parallel,
        Duration lease,
        Duration limit,
        Duration firstDelay,
        Duration longestDelay,
        long count,
        boolean untilEmpty,
        boolean fair,
        String name,
        boolean sameGroup) {

    public static final int MAX_PARALLEL = 1_000;

    /** A shorter one could end while a request to extend it is on its way. */
    public static final Duration SHORTEST_LEASE = Duration.ofSeconds(1);

    private static final Duration DEFAULT_LIMIT = Duration.ofHours(1);
    private static final Duration DEFAULT_FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration DEFAULT_LONGEST_DELAY = Duration.ofMinutes(10);

    public WorkOptions {
        queues = List.copyOf(queues);
        if (queues.isEmpty() || queues.size() > QueueCommand.Take.MAX_QUEUES) {
            throw new IllegalArgumentException(
                    "a worker has 1 to " + QueueCommand.Take.MAX_QUEUES + " queues, not " + queues.size());
        }
        if (parallel < 1 || parallel > MAX_PARALLEL) {
            throw new IllegalArgumentException(
                    "a worker processes 1 to " + MAX_PARALLEL + " items at once, not " + parallel);
        }
        if (lease.compareTo(SHORTEST_LEASE) < 0 || lease.toMillis() > Lease.MAX_MILLIS) {
            throw new IllegalArgumentException("a worker's lease lasts 1 second to 7 days");
        }
        if (limit.toMillis() < 1) {
            throw new IllegalArgumentException("the timeout of a job must be at least 1 ms");
        }
        if (firstDelay.isNegative() || longestDelay.compareTo(firstDelay) < 0) {
            throw new IllegalArgumentException(
                    "the first backoff delay must not be negative, and the longest must not be shorter"
                            + " than the first");
        }
        if (count < 1) {
            throw new IllegalArgumentException("a worker processes at least 1 item at once, not " + count);
        }
        int nameBytes = name.getBytes(StandardCharsets.UTF_8).length;
        if (nameBytes < 1 || nameBytes > QueueCommand.TakeItems.MAX_WORKER_BYTES) {
            throw new IllegalArgumentException("the name of a worker has 1 to "
                    + QueueCommand.TakeItems.MAX_WORKER_BYTES + " bytes of UTF-8, not " + nameBytes);
        }
    }

    /** One item at a time, until the worker is closed. */
    public static WorkOptions of(List<QueueRef> queues) {
        return new WorkOptions(
                queues,
                1,
                Duration.ofMillis(Lease.DEFAULT_MILLIS),
                DEFAULT_LIMIT,
                DEFAULT_FIRST_DELAY,
                DEFAULT_LONGEST_DELAY,
                Long.MAX_VALUE,
                false,
                false,
                ProcessName.get(),
                false);
    }

    /** The same, of the queues with these labels. */
    public static WorkOptions of(String... labels) {
        return of(Stream.of(labels).map(label -> QueueRef.of(Label.of(label))).toList());
    }

    public WorkOptions withParallel(int newParallel) {
        return new WorkOptions(
                queues, newParallel, lease, limit, firstDelay, longestDelay, count, untilEmpty, fair, name, sameGroup);
    }

    public WorkOptions withLease(Duration newLease) {
        return new WorkOptions(
                queues, parallel, newLease, limit, firstDelay, longestDelay, count, untilEmpty, fair, name, sameGroup);
    }

    public WorkOptions withLimit(Duration newLimit) {
        return new WorkOptions(
                queues, parallel, lease, newLimit, firstDelay, longestDelay, count, untilEmpty, fair, name, sameGroup);
    }

    public WorkOptions withDelays(Duration first, Duration longest) {
        return new WorkOptions(
                queues, parallel, lease, limit, first, longest, count, untilEmpty, fair, name, sameGroup);
    }

    public WorkOptions withCount(long newCount) {
        return new WorkOptions(
                queues, parallel, lease, limit, firstDelay, longestDelay, newCount, untilEmpty, fair, name, sameGroup);
    }

    public WorkOptions withUntilEmpty() {
        return new WorkOptions(
                queues, parallel, lease, limit, firstDelay, longestDelay, count, true, fair, name, sameGroup);
    }

    /** Returns these options for a worker that serves its queues in turn, so that a full one starves no other. */
    public WorkOptions withFair() {
        return new WorkOptions(
                queues, parallel, lease, limit, firstDelay, longestDelay, count, untilEmpty, true, name, sameGroup);
    }

    /** Returns these options with another name for the worker. */
    public WorkOptions withName(String newName) {
        return new WorkOptions(
                queues, parallel, lease, limit, firstDelay, longestDelay, count, untilEmpty, fair, newName, sameGroup);
    }

    /** Returns these options for a worker whose results and follow-ups keep the group of their item, unless they name their own. */
    public WorkOptions withSameGroup() {
        return new WorkOptions(
                queues, parallel, lease, limit, firstDelay, longestDelay, count, untilEmpty, fair, name, true);
    }

    /**
     * Returns the backoff after so many deliveries. It is within both bounds, and also has jitter at the upper one.
     *
     * @hidden
     */
    public Duration delayAfter(int deliveries, Randomness jitter) {
        long first = millis(firstDelay);
        long longest = millis(longestDelay);
        long doubled = first;
        for (int i = 1; i < deliveries && doubled > 0 && doubled < longest; i++) {
            doubled *= 2;
        }
        long most = Math.min(longest, doubled * 3 / 2);
        long least = Math.max(first, most * 2 / 3);
        return Duration.ofMillis(least + Math.floorMod(jitter.bits64(), most - least + 1));
    }

    private static long millis(Duration delay) {
        return delay.compareTo(Duration.ofMillis(PushOptions.MAX_MILLIS)) < 0
                ? delay.toMillis()
                : PushOptions.MAX_MILLIS;
    }
}
