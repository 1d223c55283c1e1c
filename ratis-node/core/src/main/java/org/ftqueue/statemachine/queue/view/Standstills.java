package org.ftqueue.statemachine.queue.view;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.RecentJobs.Attempts;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the work of each queue has stood still. It compares the queue's counters from one {@link #mark} to the next, so a
 * request costs nothing, and a time is too short by up to one interval. No part of the state: a node that restarts begins at 0. It
 * remembers only queues with work or with long runs. Thread-safe.
 */
public final class Standstills {
    /** A run is overdue after so many times the longest recent one. */
    static final int OVERDUE_FACTOR = 3;

    private static final long REFUSAL_KEPT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long WEEK_NANOS = TimeUnit.DAYS.toNanos(7);

    private final LongSupplier clock;

    /** By queue id; replaced as a whole. */
    private volatile Map<Integer, Watch> watches = new TreeMap<>();

    private volatile boolean unused;

    /** By queue id, when a take was last refused for lack of space. Guarded by this. */
    private final Map<Integer, Long> refusedTakes = new TreeMap<>();

    /**
     * For how many milliseconds something has not happened to a queue with work.
     *
     * @param finishedMillis  no job has finished
     * @param deliveredMillis none was delivered
     * @param reportedMillis  {@link ItemSample#reports} has not changed
     * @param refusedMillis   {@link ItemSample#refusedNumber} has not changed
     * @param usualMillis     the longest of the last runs, and of the successful runs of the last week or two; 0 if none is known
     * @param silentMillis    by item number: a value of {@link ItemSample#reportsByJob} has not changed
     */
    record Times(
            long finishedMillis,
            long deliveredMillis,
            long reportedMillis,
            long refusedMillis,
            long usualMillis,
            Map<Long, Long> silentMillis) {}

    /** The longest successful run of this week and of the week before, so that a nightly or weekly job counts as usual. */
    private record LongestRun(long millis, long beforeMillis, long weekBeganNanos) {
        LongestRun with(long runMillis, long nowNanos) {
            if (longestMillis() == 0 || nowNanos - weekBeganNanos >= WEEK_NANOS) {
                return new LongestRun(runMillis, millis, nowNanos);
            }
            return runMillis > millis ? new LongestRun(runMillis, beforeMillis, weekBeganNanos) : this;
        }

        long longestMillis() {
            return Math.max(millis, beforeMillis);
        }
    }

    private record Unchanged(long value, long sinceNanos) {
        Unchanged after(Unchanged earlier) {
            return earlier.value == value ? earlier : this;
        }

        long millisUntil(long nowNanos) {
            return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - sinceNanos));
        }
    }

    private record Clocks(
            Unchanged finished, Unchanged delivered, Unchanged reported, Unchanged refused, Map<Long, Unchanged> jobs) {
        /** Returns the clocks of a queue; those whose values are as they were earlier go on. */
        static Clocks of(QueueView queue, ItemSample sample, long nowNanos, @Nullable Clocks earlier) {
            Map<Long, Unchanged> jobs = new TreeMap<>();
            sample.reportsByJob().forEach((number, report) -> {
                Unchanged job = new Unchanged(report, nowNanos);
                jobs.put(number, earlier == null ? job : job.after(earlier.jobs.getOrDefault(number, job)));
            });
            Clocks now = new Clocks(
                    new Unchanged(QueueCounts.poppedForRate(queue), nowNanos),
                    new Unchanged(queue.popped() + queue.unacknowledged(), nowNanos),
                    new Unchanged(sample.reports(), nowNanos),
                    new Unchanged(sample.refusedNumber(), nowNanos),
                    jobs.isEmpty() ? Collections.emptyMap() : jobs);
            return earlier == null
                    ? now
                    : new Clocks(
                            now.finished.after(earlier.finished),
                            now.delivered.after(earlier.delivered),
                            now.reported.after(earlier.reported),
                            now.refused.after(earlier.refused),
                            now.jobs);
        }
    }

    /** @param clocks null while the queue has no work */
    private record Watch(@Nullable Clocks clocks, long lastMillis, LongestRun longest) {
        static final Watch NONE = new Watch(null, 0, new LongestRun(0, 0, 0));

        long usualMillis() {
            return Math.max(lastMillis, longest.longestMillis());
        }
    }

    /** Creates it with a monotonic clock in nanoseconds. */
    public Standstills(LongSupplier clock) {
        this.clock = clock;
    }

    /** Declares that this node will make no marks, and so can give no diagnosis. */
    public void leaveUnused() {
        unused = true;
    }

    boolean isUnused() {
        return unused;
    }

    /** Looks at all queues. To be called every few seconds, by one thread at a time. */
    public void mark(QueueListing listing) {
        long nowNanos = clock.getAsLong();
        Map<Integer, Watch> next = new TreeMap<>();
        for (QueueView queue : listing.queues().values()) {
            Watch earlier = watches.getOrDefault(queue.id(), Watch.NONE);
            if (queue.itemCount() > 0 || earlier.clocks() != null || earlier.usualMillis() > 0) {
                Watch watch = watch(listing, queue, earlier, nowNanos);
                if (watch.clocks() != null || watch.usualMillis() * OVERDUE_FACTOR > Diagnosis.STUCK_MILLIS) {
                    next.put(queue.id(), watch);
                }
            }
        }
        watches = next;
        synchronized (this) {
            refusedTakes.values().removeIf(nanos -> nowNanos - nanos > REFUSAL_KEPT_NANOS);
        }
    }

    private static Watch watch(QueueListing listing, QueueView queue, Watch earlier, long nowNanos) {
        QueueFacts facts = new QueueFacts(listing, queue);
        Clocks before = earlier.clocks();
        boolean finished = before != null && before.finished().value() != QueueCounts.poppedForRate(queue);
        long lastMillis = finished
                ? longestMillis(listing.traffic()
                        .jobs(queue.id(), queue.balance(), false)
                        .attempts())
                : 0;
        return new Watch(
                facts.hasWork() ? Clocks.of(queue, facts.sample(), nowNanos, before) : null,
                lastMillis > 0 ? lastMillis : earlier.lastMillis(),
                earlier.longest().with(finished ? listing.traffic().longestDoneMillis(queue.id()) : 0, nowNanos));
    }

    private static long longestMillis(Attempts recent) {
        return recent.acknowledged() == 0 ? 0 : Math.max(1, recent.runTime().maxMillis());
    }

    /** Returns the times of a queue with these recent attempts. */
    Times times(QueueView queue, ItemSample sample, Attempts recent) {
        long nowNanos = clock.getAsLong();
        Watch watch = watches.getOrDefault(queue.id(), Watch.NONE);
        Clocks clocks = Clocks.of(queue, sample, nowNanos, watch.clocks());
        Map<Long, Long> silentMillis = new TreeMap<>();
        clocks.jobs().forEach((number, job) -> silentMillis.put(number, job.millisUntil(nowNanos)));
        return new Times(
                clocks.finished().millisUntil(nowNanos),
                clocks.delivered().millisUntil(nowNanos),
                clocks.reported().millisUntil(nowNanos),
                clocks.refused().millisUntil(nowNanos),
                Math.max(watch.usualMillis(), longestMillis(recent)),
                silentMillis);
    }

    /** Notes that this node, as the leader, has refused a take from the queue for lack of space. */
    public synchronized void takeRefused(int queueId) {
        refusedTakes.put(queueId, clock.getAsLong());
    }

    /** Returns whether that has happened in about the last minute. */
    synchronized boolean refusesTakes(int queueId) {
        return refusedTakes.containsKey(queueId);
    }
}
