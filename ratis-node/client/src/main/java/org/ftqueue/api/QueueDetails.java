package org.ftqueue.api;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.QueuePage.QueueSummary;

/**
 * A queue, with the items that nobody gets now.
 *
 * @param summary           its {@code size} is the number of ready items, its {@code bytes} are those of all
 * @param leased            items that workers have
 * @param delayed           items that become ready later
 * @param dead              items in its dead-letter queue, without those that are known to come from other queues
 * @param oldestReadyMillis how long the oldest ready item has been ready; 0 if there is none
 * @param settings          the defaults if the cluster is below level 3
 * @param groups            how many groups have items, with the items that have no group as one; 0 unless the queue is fair
 */
public record QueueDetails(
        QueueSummary summary,
        long leased,
        long delayed,
        long dead,
        long oldestReadyMillis,
        QueueOptions options,
        QueueTraffic traffic,
        QueueSettings settings,
        QueueOutcomes outcomes,
        long groups) {
    /** A queue that is not fair. */
    public QueueDetails(
            QueueSummary summary,
            long leased,
            long delayed,
            long dead,
            long oldestReadyMillis,
            QueueOptions options,
            QueueTraffic traffic,
            QueueSettings settings,
            QueueOutcomes outcomes) {
        this(summary, leased, delayed, dead, oldestReadyMillis, options, traffic, settings, outcomes, 0);
    }

    /** A queue without outcomes, as below level 4. */
    public QueueDetails(
            QueueSummary summary,
            long leased,
            long delayed,
            long dead,
            long oldestReadyMillis,
            QueueOptions options,
            QueueTraffic traffic,
            QueueSettings settings) {
        this(summary, leased, delayed, dead, oldestReadyMillis, options, traffic, settings, QueueOutcomes.NONE);
    }

    /** A queue with the default settings. */
    public QueueDetails(
            QueueSummary summary,
            long leased,
            long delayed,
            long dead,
            long oldestReadyMillis,
            QueueOptions options,
            QueueTraffic traffic) {
        this(summary, leased, delayed, dead, oldestReadyMillis, options, traffic, QueueSettings.DEFAULT);
    }

    /** Whether it was made for items that other queues gave up: they wait for a person, and their age is no fault. */
    public boolean isForDeadLetters() {
        return options.deadLetters().equals(Optional.of(summary.label()));
    }

    /**
     * One page of a listing, in order of their ids.
     *
     * @param lastId the id up to which queues were examined; ask for the next page after it
     * @param more   whether queues after {@code lastId} exist
     */
    public record Page(List<QueueDetails> queues, int lastId, boolean more) {
        public Page {
            queues = List.copyOf(queues);
        }
    }
}
