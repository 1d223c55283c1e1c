package org.ftqueue.outbox;

import java.lang.ref.WeakReference;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.ftqueue.client.JobStates;
import org.ftqueue.env.DaemonThreads;

/** Runs the {@link OwedSweep} and the {@link OnceCleanup} of one database, from its first job until the worker's client is closed. Thread-safe. */
final class CleanupThread {

    private static final long SHORTEST_PAUSE_MILLIS = 1_000;
    private static final long LONGEST_PAUSE_MILLIS = 60_000;

    /** All databases share it. */
    private static final ScheduledThreadPoolExecutor THREAD =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.named("ftq-once-cleanup"));

    /** Guarded by itself. Weak, since an application may make a DataSource for each job. */
    private static final Map<DataSource, CleanupThread> RUNNING = new WeakHashMap<>();

    static {
        THREAD.setKeepAliveTime(1, TimeUnit.SECONDS);
        THREAD.allowCoreThreadTimeOut(true);
    }

    private final WeakReference<DataSource> database;
    private final JobStates states;
    private volatile long pauseMillis = LONGEST_PAUSE_MILLIS;

    private final RareWarning undeleted = new RareWarning(Duration.ofHours(1));
    private final RareWarning unsent = new RareWarning(Duration.ofMinutes(1));

    private CleanupThread(DataSource database, JobStates states) {
        this.database = new WeakReference<>(database);
        this.states = states;
    }

    /** Starts the cleanup, unless it runs. {@code keep} is that of a row that was just written. Does not block. */
    static void watch(DataSource database, JobStates states, Duration keep) {
        long pause = Math.max(SHORTEST_PAUSE_MILLIS, keep.toMillis() / OnceTable.CHECKS_PER_KEEP);
        synchronized (RUNNING) {
            CleanupThread known = RUNNING.get(database);
            CleanupThread cleanup =
                    known == null || known.states.isClosed() ? new CleanupThread(database, states) : known;
            cleanup.pauseMillis = Math.min(cleanup.pauseMillis, pause);
            if (!cleanup.equals(known)) {
                RUNNING.put(database, cleanup);
                THREAD.execute(cleanup::run);
            }
        }
    }

    /** Runs a task later, on the thread of all cleanups. */
    static void schedule(Runnable task, long delayMillis) {
        var unused = THREAD.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
    }

    private void run() {
        DataSource source = database.get();
        if (source == null || states.isClosed()) {
            return;
        }
        boolean more = false;
        try {
            more = new OwedSweep(source, states, pauseMillis / 2, unsent).round();
            more |= new OnceCleanup(source, states, this::warn).round();
            more |= new RestoreScan(source, states).round();
        } catch (SQLException | RuntimeException e) {
            warn(String.valueOf(e.getMessage()));
        } finally {
            schedule(this::run, more ? 0 : pauseMillis);
        }
    }

    private void warn(String reason) {
        if (!states.isClosed()) {
            undeleted.accept("old rows of ftq_once are not deleted for now: " + reason);
        }
    }
}
