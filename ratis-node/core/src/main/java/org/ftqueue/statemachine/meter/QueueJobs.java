package org.ftqueue.statemachine.meter;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.api.RecentJobs.Attempts;
import org.ftqueue.api.RecentJobs.Task;
import org.ftqueue.api.RecentJobs.Worker;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.state.JobEvents.Ending;
import org.jspecify.annotations.Nullable;

/** The recent jobs of one queue. Times are on the node's monotonic clock. */
final class QueueJobs {
    private static final long WORKER_KEPT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int OBJECT_BYTES = 160;
    private static final int STRING_BYTES = 24;
    private static final int WORKER_KEY_BYTES = 24;

    final int id;
    final Label label;
    final Arrivals arrivals = new Arrivals();
    final Busiest<String, Tally> tasks;
    final Busiest<WorkerKey, Tally> workers;

    private final RecentDurations waitTimes = new RecentDurations();
    private final Tally all;

    /** The jobs that are in none of {@link #tasks}. */
    private final Tally unnamed;

    private long longestDoneMillis;
    private long longestDoneBeforeMillis;
    private Peak peak = Peak.NONE;
    private Peak peakBefore = Peak.NONE;

    /** Tells workers apart, as a listing of leased items does. */
    record WorkerKey(String identity, String name) {
        /** The generated methods go through method handles, which is slow without the C2 compiler. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof WorkerKey key && name.equals(key.name) && identity.equals(key.identity);
        }

        @Override
        public int hashCode() {
            return name.hashCode() ^ identity.hashCode();
        }
    }

    /** The first delivery of a period at which the queue was largest. */
    private record Peak(long balance, long nanos) {
        static final Peak NONE = new Peak(0, 0);
    }

    QueueJobs(int id, Label label, Busiest.Quota taskQuota, Busiest.Quota workerQuota, long nowNanos) {
        this.id = id;
        this.label = label;
        this.tasks = new Busiest<>(taskQuota, Tally::count);
        this.workers = new Busiest<>(workerQuota, Tally::count);
        this.all = new Tally(nowNanos);
        this.unnamed = new Tally(nowNanos);
    }

    void started(long waitMillis, long balance, long nowNanos) {
        waitTimes.add(waitMillis);
        if (balance > peak.balance()) {
            peak = new Peak(balance, nowNanos);
        }
    }

    /** Counts an attempt for the queue and for its task, whose name may be empty. */
    void ended(String task, Ending ending, long runMillis, long nowNanos) {
        Tally tally = task.isEmpty() ? unnamed : tasks.get(task);
        if (tally == null) {
            tally = tasks.admits() ? tasks.add(task, new Tally(all.sinceNanos())) : unnamed;
        }
        tally.add(ending, runMillis, nowNanos);
        all.add(ending, runMillis, nowNanos);
        if (ending == Ending.ACKNOWLEDGED && runMillis > longestDoneMillis) {
            longestDoneMillis = runMillis;
        }
    }

    long longestDoneMillis() {
        return Math.max(longestDoneMillis, longestDoneBeforeMillis);
    }

    /** Counts an attempt for the worker that has settled it. */
    void settledBy(WorkerKey worker, Ending ending, long runMillis, long nowNanos) {
        Tally tally = workers.get(worker);
        if (tally == null && workers.admits()) {
            tally = workers.add(worker, new Tally(nowNanos - TimeUnit.MILLISECONDS.toNanos(runMillis)));
        }
        if (tally != null) {
            tally.add(ending, runMillis, nowNanos);
        }
    }

    /** Returns how many attempts began or ended recently. */
    long activity() {
        return waitTimes.count() + all.count();
    }

    /** See {@link Tally#rotate}. */
    void rotate(long keptFromNanos) {
        waitTimes.rotate();
        all.rotate(keptFromNanos);
        unnamed.rotate(keptFromNanos);
        tasks.values().forEach(task -> task.rotate(keptFromNanos));
        workers.values().forEach(worker -> worker.rotate(keptFromNanos));
        tasks.removeIf(task -> task.count() == 0);
        longestDoneBeforeMillis = longestDoneMillis;
        longestDoneMillis = 0;
        peakBefore = peak;
        peak = Peak.NONE;
    }

    void forgetIdleWorkers(long nowNanos) {
        workers.removeIf(worker -> nowNanos - worker.lastNanos() > WORKER_KEPT_NANOS);
    }

    /** Returns its places to the quotas. */
    void discard() {
        tasks.trim(0);
        workers.trim(0);
    }

    RecentJobs figures(long balance, boolean withNames, long nowNanos) {
        Peak highest = peak.balance() > peakBefore.balance() ? peak : peakBefore;
        return new RecentJobs(
                waitTimes.percentiles(),
                all.attempts(nowNanos),
                Tally.perSecond(Math.max(0, highest.balance() - balance), nowNanos - highest.nanos()),
                withNames ? listTasks(nowNanos) : List.of(),
                withNames ? listWorkers(nowNanos) : List.of());
    }

    private List<Task> listTasks(long nowNanos) {
        List<Task> listed = new ArrayList<>();
        tasks.ranked()
                .forEach(task ->
                        listed.add(new Task(task.getKey(), task.getValue().attempts(nowNanos))));
        Attempts others = othersThan(listed, nowNanos);
        if (!listed.isEmpty() && (unnamed.count() > 0 || others.count() > 0)) {
            listed.add(new Task("", others));
        }
        return listed;
    }

    /** The counts include tasks that have lost their places; the run times do not. */
    private Attempts othersThan(List<Task> named, long nowNanos) {
        Attempts total = all.attempts(nowNanos);
        long acknowledged = total.acknowledged();
        long failed = total.failed();
        for (Task task : named) {
            acknowledged -= task.attempts().acknowledged();
            failed -= task.attempts().failed();
        }
        double perSecond = Tally.perSecond(acknowledged + failed, nowNanos - all.sinceNanos());
        return new Attempts(
                acknowledged, failed, perSecond, unnamed.attempts(nowNanos).runTime());
    }

    private List<Worker> listWorkers(long nowNanos) {
        return workers.ranked().stream()
                .map(worker -> worker(worker.getKey(), worker.getValue(), nowNanos))
                .toList();
    }

    private static Worker worker(WorkerKey key, Tally tally, long nowNanos) {
        long idleMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - tally.lastNanos());
        return new Worker(key.identity(), key.name(), idleMillis, tally.attempts(nowNanos));
    }

    /** The label belongs to the queue, and is not counted. */
    long heldBytes() {
        return OBJECT_BYTES
                + arrivals.heldBytes()
                + waitTimes.heldBytes()
                + all.heldBytes()
                + unnamed.heldBytes()
                + tasks.heldBytes((name, tally) -> heldBytes(name) + tally.heldBytes())
                + workers.heldBytes((key, tally) ->
                        WORKER_KEY_BYTES + heldBytes(key.identity()) + heldBytes(key.name()) + tally.heldBytes());
    }

    static long heldBytes(String text) {
        return STRING_BYTES + HeapSize.bytes(text.length() * Character.BYTES);
    }
}
