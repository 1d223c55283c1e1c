package org.ftqueue.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.internal.queue.OutboxReport;

/**
 * All queues as one node has them, at a length that does not grow with their number.
 *
 * @param queues  those that fail, are stuck, hold most, or have an item that has been ready for longest; in order of their ids
 * @param others  all others together
 * @param pushed  items pushed to all queues since the node was ready
 * @param popped  items popped, acknowledged or moved away since then
 * @param traffic of all queues together
 * @param standstillsOfOthers by cause, the longest standstill in milliseconds among the others that are stuck
 * @param stuckCount how many of all queues are stuck
 * @param checkpoints of outbox relays; of many, first those that lack a relay
 */
public record QueueOverview(
        List<Ranked> queues,
        Others others,
        long pushed,
        long popped,
        QueueTraffic traffic,
        JobFigures jobs,
        Map<String, Long> standstillsOfOthers,
        int stuckCount,
        List<OutboxReport.Entry> checkpoints) {

    /** An overview in which no queue is stuck. */
    public QueueOverview(
            List<Ranked> queues, Others others, long pushed, long popped, QueueTraffic traffic, JobFigures jobs) {
        this(queues, others, pushed, popped, traffic, jobs, Map.of(), 0, List.of());
    }

    /**
     * A queue that has figures of its own.
     *
     * @param forDeadLetters whether its items wait for a person, so that their age is no fault
     */
    public record Ranked(
            QueueDetails details, RecentOutcomes recent, boolean forDeadLetters, Optional<GroupWaits> groupWaits) {

        /** A queue that is not fair. */
        public Ranked(QueueDetails details, RecentOutcomes recent, boolean forDeadLetters) {
            this(details, recent, forDeadLetters, Optional.empty());
        }
    }

    /**
     * For how long the oldest items of a fair queue have been ready (0 if there are none), and how full its groups are.
     *
     * @param deliverableMillis in the groups that are neither paused nor at a limit of their own
     * @param pausedMillis      in the paused groups
     * @param fullestRatio      the items of the largest group, divided by the limit for each group; 0 without a limit
     */
    public record GroupWaits(long deliverableMillis, long pausedMillis, double fullestRatio) {}

    /**
     * What queues hold together that are not told apart.
     *
     * @param count             how many they are
     * @param dead              items in their dead-letter queues, which may be among those that are told apart
     * @param oldestReadyMillis how long the oldest ready item of them all has been ready
     * @param waiting           as in {@link QueueTraffic}
     */
    public record Others(
            int count,
            long ready,
            long leased,
            long delayed,
            long dead,
            long oldestReadyMillis,
            int waiting,
            RecentOutcomes recent) {}

    /** Returns how many queues the overview covers. */
    public long queueCount() {
        return (long) queues.size() + others.count();
    }

    /** Returns their ready, leased and delayed items. */
    public long itemCount() {
        return others.ready()
                + others.leased()
                + others.delayed()
                + queues.stream()
                        .map(Ranked::details)
                        .mapToLong(queue -> queue.summary().size() + queue.leased() + queue.delayed())
                        .sum();
    }

    public QueueOverview {
        queues = List.copyOf(queues);
    }
}
