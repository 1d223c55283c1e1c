package org.ftqueue.statemachine.meter;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem.Holder;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.report.JobHistograms;
import org.ftqueue.statemachine.meter.QueueJobs.WorkerKey;
import org.ftqueue.statemachine.queue.state.JobEvents;
import org.ftqueue.statemachine.queue.state.JobEvents.Ending;
import org.jspecify.annotations.Nullable;

/**
 * Turns the {@link JobEvents} of each entry into figures. Durations come from the times in the log, so every node measures the same, and
 * a new leader has the recent figures at once. The histograms count only the entries that this node proposed, so that a sum over all nodes
 * has no job twice. Thread-safe.
 */
public final class JobMeter {
    static final int MOST_QUEUES = 1_000;
    static final int MOST_NAMES_OF_QUEUE = 100;
    static final int MOST_TASKS = 4_000;
    static final int MOST_WORKERS = 2_000;

    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long TRIM_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LongSupplier clock;
    private final long originNanos;
    private final Busiest<Integer, QueueJobs> queues =
            new Busiest<>(new Busiest.Quota(MOST_QUEUES, MOST_QUEUES), QueueJobs::activity);
    private final Busiest.Quota tasks = new Busiest.Quota(MOST_NAMES_OF_QUEUE, MOST_TASKS);
    private final Busiest.Quota workers = new Busiest.Quota(MOST_NAMES_OF_QUEUE, MOST_WORKERS);
    private final QueueSeries series = new QueueSeries();
    private final SpilledNames spilled = new SpilledNames();

    private volatile boolean enabled;
    private volatile boolean caughtUp;

    // Since originNanos.
    private long nowNanos;
    private long periodBeganNanos;
    private long trimmedNanos;

    // What the last event of this entry has looked up. The next is mostly of the same queue.
    private @Nullable QueueJobs lastQueue;
    private QueueSeries.@Nullable Series lastSeries;
    private int lastSeriesId;

    /** The items of one take have equal holders, and often end together. */
    private Take lastTake = new Take(new byte[0], new WorkerKey("", ""), 0);

    /**
     * An applied entry.
     *
     * @param stampNanos its replicated time
     * @param dayMillis  the cluster's time of day
     * @param own        whether this node proposed it
     */
    public record Entry(long stampNanos, long dayMillis, boolean own) {}

    /** A decoded holder, with the time of day of its take; that is 0 if it is not known. */
    @SuppressWarnings("ArrayRecordComponent") // Takes are never compared.
    private record Take(byte[] holder, WorkerKey worker, long dayMillis) {}

    /** Creates a meter that measures nothing yet, with a monotonic clock in nanoseconds. */
    public JobMeter(LongSupplier clock) {
        this.clock = clock;
        this.originNanos = clock.getAsLong();
    }

    /** Lets it measure once the node has caught up. */
    public void enable() {
        enabled = true;
    }

    /** Notes that the node has replayed its log, so that further entries are new work. */
    public void caughtUp() {
        caughtUp = true;
    }

    /** Returns whether the next entry is to be measured. An entry that this process proposed is no replay. */
    public boolean measures(boolean own) {
        return enabled && (caughtUp || own);
    }

    /** Measures the events of one entry. */
    public synchronized void record(Entry entry, List<JobEvents.Event> events) {
        advance();
        for (JobEvents.Event event : events) {
            if (event instanceof JobEvents.Started started) {
                started(entry, started);
            } else if (event instanceof JobEvents.Ended ended) {
                ended(entry, ended);
            } else if (event instanceof JobEvents.Arrived arrived) {
                arrived(entry, arrived);
            } else if (event instanceof JobEvents.Spilled job) {
                spilled.add(job);
            } else {
                destroyed(((JobEvents.Destroyed) event).queueId());
            }
        }
        forgetLookups();
    }

    private void forgetLookups() {
        lastQueue = null;
        lastSeries = null;
    }

    private QueueSeries.Series seriesOf(int queueId, Label label) {
        if (lastSeries == null || lastSeriesId != queueId) {
            lastSeries = series.of(queueId, label);
            lastSeriesId = queueId;
        }
        return lastSeries;
    }

    private void arrived(Entry entry, JobEvents.Arrived event) {
        QueueJobs queue = queues.get(event.queueId());
        if (queue != null) {
            queue.arrivals.note(event.number(), entry.stampNanos());
        }
    }

    private void started(Entry entry, JobEvents.Started event) {
        QueueJobs queue = admit(event.queueId(), event.queue(), 0);
        long readyNanos =
                Math.max(event.readyNanos(), queue == null ? 0 : queue.arrivals.earliestNanos(event.number()));
        long waitMillis = TimeUnit.NANOSECONDS.toMillis(Math.max(0, entry.stampNanos() - readyNanos));
        if (queue != null) {
            queue.started(waitMillis, event.balance(), nowNanos);
        }
        // A follower shows the series too, so that Prometheus has a sample from before it leads.
        QueueSeries.Series histograms = seriesOf(event.queueId(), event.queue());
        if (entry.own()) {
            histograms.waitTime().add(waitMillis);
        }
    }

    private void ended(Entry entry, JobEvents.Ended event) {
        boolean expired = event.ending() == Ending.FAILED && event.leaseEndNanos() <= entry.stampNanos();
        Take take = expired ? null : takeOf(event.holder());
        long runMillis = take == null ? Tally.NO_RUN_TIME : Math.max(0, entry.dayMillis() - take.dayMillis());
        QueueJobs queue = admit(event.queueId(), event.queue(), Math.max(0, runMillis));
        if (queue != null) {
            queue.ended(spilled.taskOf(event), event.ending(), runMillis, nowNanos);
        }
        if (queue != null && take != null) {
            queue.settledBy(take.worker(), event.ending(), runMillis, nowNanos);
        }
        if (entry.own() && take != null) {
            seriesOf(event.queueId(), event.queue()).runTime().add(runMillis);
        }
    }

    /** Returns null if the item does not tell when it was taken. */
    private @Nullable Take takeOf(byte[] holder) {
        if (holder.length == 0) {
            return null;
        }
        if (!Arrays.equals(holder, lastTake.holder())) {
            Holder decoded = ItemCodec.holder(new WireReader(holder));
            long dayMillis = decoded.since().orElse(Instant.EPOCH).toEpochMilli();
            lastTake = new Take(holder, new WorkerKey(decoded.identity(), decoded.worker()), dayMillis);
        }
        return lastTake.dayMillis() == 0 ? null : lastTake;
    }

    private void destroyed(int queueId) {
        forgetLookups();
        series.remove(queueId);
        QueueJobs queue = queues.remove(queueId);
        if (queue != null) {
            queue.discard();
        }
    }

    /** Returns the figures of a queue, or null if there is no place. The rates of new figures count from so long ago. */
    private @Nullable QueueJobs admit(int queueId, Label label, long agoMillis) {
        QueueJobs queue = lastQueue != null && lastQueue.id == queueId ? lastQueue : queues.get(queueId);
        lastQueue = queue;
        if (queue != null || !queues.admits()) {
            return queue;
        }
        long sinceNanos = nowNanos - TimeUnit.MILLISECONDS.toNanos(agoMillis);
        return queues.add(queueId, new QueueJobs(queueId, label, tasks, workers, sinceNanos));
    }

    /** Reads the clock, and forgets what is no longer recent. */
    private void advance() {
        nowNanos = clock.getAsLong() - originNanos;
        for (; nowNanos - periodBeganNanos >= PERIOD_NANOS; periodBeganNanos += PERIOD_NANOS) {
            queues.values().forEach(queue -> queue.rotate(periodBeganNanos));
            queues.removeIf(queue -> queue.activity() == 0).forEach(QueueJobs::discard);
            series.favour(queues);
        }
        if (nowNanos - trimmedNanos >= TRIM_NANOS) {
            trimmedNanos = nowNanos;
            queues.trim(MOST_QUEUES).forEach(QueueJobs::discard);
            queues.values().forEach(queue -> queue.forgetIdleWorkers(nowNanos));
            tasks.trim(queues.values().stream().map(queue -> queue.tasks).toList());
            workers.trim(queues.values().stream().map(queue -> queue.workers).toList());
        }
    }

    /**
     * Returns the recent jobs of a queue.
     *
     * @param balance   its {@code QueueView.balance} now
     * @param withNames whether to list tasks and workers, for a caller who may read the queue's items
     */
    public synchronized RecentJobs recent(int queueId, long balance, boolean withNames) {
        advance();
        QueueJobs queue = queues.get(queueId);
        return queue == null ? RecentJobs.NONE : queue.figures(balance, withNames, nowNanos);
    }

    /** Returns the longest recent run of a queue that ended with an acknowledgement, in milliseconds; 0 if none is known. */
    public synchronized long longestDoneMillis(int queueId) {
        QueueJobs queue = queues.get(queueId);
        return queue == null ? 0 : queue.longestDoneMillis();
    }

    /** Returns the histograms of at most {@value QueueSeries#MOST_NAMED} queues, and then those of all others. */
    public synchronized List<JobHistograms> histograms() {
        return series.histograms();
    }

    /** Returns the bytes of heap that all figures take. Passes over them. */
    public synchronized long heldBytes() {
        advance();
        return series.heldBytes() + spilled.heldBytes() + queues.heldBytes((id, queue) -> queue.heldBytes());
    }
}
