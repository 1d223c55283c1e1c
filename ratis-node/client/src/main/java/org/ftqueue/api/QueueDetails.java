package org.ftqueue.api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.RecentJobs.Percentiles;

/**
 * A queue, with the items that nobody gets now.
 *
 * @param summary           its {@code size} is the number of ready items, its {@code bytes} are those of all
 * @param leased            items that workers have
 * @param delayed           items that become ready later
 * @param dead              items in its dead-letter queue, without those that are known to come from other queues
 * @param oldestReadyMillis how long the oldest ready item has been ready; 0 if there is none
 * @param settings          the queue's own settings
 * @param groups            how many groups have items, with the items that have no group as one; 0 unless the queue is fair
 * @param unconverted       how many items from before the queue became fair have yet to join the turns
 * @param orphaned          how many of its items are dead letters of a queue that has another dead-letter queue by now, or is gone
 * @param heldGroups        how many of its ordered groups wait for a dead letter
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
        long groups,
        long unconverted,
        long orphaned,
        long heldGroups) {
    /** A queue with the default settings. */
    public QueueDetails(
            QueueSummary summary,
            long leased,
            long delayed,
            long dead,
            long oldestReadyMillis,
            QueueOptions options,
            QueueTraffic traffic) {
        this(
                summary,
                leased,
                delayed,
                dead,
                oldestReadyMillis,
                options,
                traffic,
                QueueSettings.DEFAULT,
                QueueOutcomes.NONE,
                0,
                0,
                0,
                0);
    }

    /** Whether it was made for items that other queues gave up: they wait for a person, and their age is no fault. */
    public boolean isForDeadLetters() {
        return options.deadLetters().equals(Optional.of(summary.label()));
    }

    /**
     * Estimates the time until no item is ready, if items go on coming and leaving as they do now.
     *
     * @return 0 if none is ready; empty if the queue or a group with ready items is paused, if the queue does not shrink, or its rates are not known yet
     */
    public OptionalLong drainMillis() {
        if (summary.size() == 0) {
            return OptionalLong.of(0);
        }
        double pops = traffic.popsPerSecond().orElse(0);
        RecentJobs jobs = traffic.jobs();
        // The last seconds say little about jobs that end rarely.
        boolean slow = leased > 0 && pops < 1 && jobs.attempts().perSecond() < 1;
        double perSecond =
                slow ? jobs.drainPerSecond() : pops - traffic.pushesPerSecond().orElse(0);
        boolean groupPaused = traffic.diagnosis()
                .filter(diagnosis -> diagnosis.cause().equals("groupPaused"))
                .isPresent();
        return perSecond <= 0 || settings.paused() || groupPaused
                ? OptionalLong.empty()
                : OptionalLong.of((long) Math.ceil(summary.size() * 1000.0 / perSecond));
    }

    /** Returns the recent percentiles of wait and run time and {@link #drainMillis}, under their names in JSON; empty where unknown. */
    public Map<String, OptionalLong> times() {
        Map<String, OptionalLong> times = new LinkedHashMap<>();
        put(times, "wait", traffic.jobs().waitTime());
        put(times, "run", traffic.jobs().attempts().runTime());
        times.put("drainMillis", drainMillis());
        return Collections.unmodifiableMap(times);
    }

    private static void put(Map<String, OptionalLong> times, String prefix, Percentiles percentiles) {
        times.put(prefix + "P50Millis", percentiles.known(Percentiles::p50Millis));
        times.put(prefix + "P95Millis", percentiles.known(Percentiles::p95Millis));
        times.put(prefix + "P99Millis", percentiles.known(Percentiles::p99Millis));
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
