package org.ftqueue.outbox;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.env.Clock;

/**
 * The databases that this program has given to {@link Once}. A repeated run first adopts its job's owed pushes from them, since its
 * committed effects may keep it from calling once again. A failure here fails no job: the sweep sends what is left. Thread-safe.
 */
final class KnownDatabases {
    private static final int MOST = 8;
    private static final RareWarning FAILURES = new RareWarning(Duration.ofMinutes(1));
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A database that hangs or has no table must not slow the jobs that do not use it. */
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** When each may be asked again. Guarded by itself. Weak, since an application may make a DataSource for each job. */
    private static final Map<DataSource, Long> KNOWN = new WeakHashMap<>();

    static {
        JobRun.beginEachWith(KnownDatabases::adopt);
    }

    private KnownDatabases() {}

    /** Adds a database, in place of the one that has been unused for longest if there are too many. */
    static void add(DataSource database) {
        synchronized (KNOWN) {
            if (KNOWN.size() >= MOST && !KNOWN.containsKey(database)) {
                KNOWN.entrySet().stream()
                        .min(Map.Entry.comparingByValue())
                        .ifPresent(oldest -> KNOWN.remove(oldest.getKey()));
            }
            KNOWN.put(database, Clock.system().monotonicNanos());
        }
    }

    private static void adopt(WorkItem item) {
        JobRun run = JobRun.of(item);
        for (DataSource database : run.hasReliableKey() ? usable() : List.<DataSource>of()) {
            long beganNanos = Clock.system().monotonicNanos();
            try {
                if (run.states().recentReport().filter(run::mayBeRepeat).isPresent()) {
                    OwedPushes.adopt(item, database, new JdbcTransactions(database));
                }
            } catch (WorkerFaultException withoutTable) {
                pause(database);
            } catch (Exception e) {
                if (Clock.system().monotonicNanos() - beganNanos > SLOW_NANOS) {
                    pause(database);
                }
                FAILURES.accept(
                        "any pushes that item " + item.id() + " owes wait for the cleanup of once: " + e.getMessage());
                CleanupThread.watch(database, run.states(), Once.DEFAULT_KEEP);
            }
        }
    }

    private static void pause(DataSource database) {
        synchronized (KNOWN) {
            KNOWN.replace(database, Clock.system().monotonicNanos() + PAUSE_NANOS);
        }
    }

    private static List<DataSource> usable() {
        synchronized (KNOWN) {
            long nowNanos = Clock.system().monotonicNanos();
            List<DataSource> usable = new ArrayList<>();
            KNOWN.forEach((database, fromNanos) -> {
                if (nowNanos - fromNanos >= 0) {
                    usable.add(database);
                }
            });
            return usable;
        }
    }
}
