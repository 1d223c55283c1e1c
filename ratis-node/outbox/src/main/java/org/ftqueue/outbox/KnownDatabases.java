package org.ftqueue.outbox;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.RunningWorkers;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.env.Clock;

/**
 * The databases that this program has given to {@link Once}. A repeated run first adopts its job's owed pushes from them, since its
 * committed effects may keep it from calling once again. A failure of a database fails no job here: the sweep sends what is left. Thread-safe.
 */
final class KnownDatabases {
    private static final int MOST = 8;
    private static final RareWarning FAILURES = new RareWarning(Duration.ofMinutes(1));
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A database that hangs or has no table must not slow the jobs that do not use it. */
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** The one that was used last is at the end. Guarded by itself. */
    private static final List<Known> KNOWN = new ArrayList<>();

    /** Weak, since an application may make a DataSource for each job. Compared by identity, since a proxy may have no hash code. */
    private record Known(WeakReference<DataSource> database, long usableFromNanos) {}

    static {
        JobRun.beginEachWith(KnownDatabases::adopt);
        RunningWorkers.afterEachStart(WorkerSweep::start);
        WorkerSweep.start();
    }

    private KnownDatabases() {}

    /** Adds a database, in place of the one that has been unused for longest if there are too many. */
    static void add(DataSource database) {
        put(database, 0);
    }

    private static void put(DataSource database, long pauseNanos) {
        synchronized (KNOWN) {
            KNOWN.removeIf(known -> known.database.refersTo(database) || known.database.refersTo(null));
            if (KNOWN.size() == MOST) {
                KNOWN.remove(0);
            }
            KNOWN.add(new Known(new WeakReference<>(database), Clock.system().monotonicNanos() + pauseNanos));
        }
    }

    private static void adopt(WorkItem item) {
        JobRun run = JobRun.of(item);
        for (DataSource database : run.hasReliableKey() ? usable() : List.<DataSource>of()) {
            long beganNanos = Clock.system().monotonicNanos();
            try {
                if (run.mayBeRepeat(run.states().recentReport())) {
                    Adoption.of(item).catchUp(database, new JdbcTransactions(database), true);
                }
            } catch (OwedPushes.LevelTooLow wouldLoseThem) {
                throw wouldLoseThem;
            } catch (WorkerFaultException withoutTable) {
                put(database, PAUSE_NANOS);
            } catch (Exception e) {
                if (Clock.system().monotonicNanos() - beganNanos > SLOW_NANOS) {
                    put(database, PAUSE_NANOS);
                }
                FAILURES.accept(
                        "any pushes that item " + item.id() + " owes wait for the cleanup of once: " + e.getMessage());
                CleanupThread.watch(database, run.states(), Once.DEFAULT_KEEP);
            }
        }
    }

    /** Returns those that have not failed lately. */
    static List<DataSource> usable() {
        synchronized (KNOWN) {
            long nowNanos = Clock.system().monotonicNanos();
            List<DataSource> usable = new ArrayList<>();
            for (Known known : KNOWN) {
                DataSource database = known.database.get();
                if (database != null && nowNanos - known.usableFromNanos >= 0) {
                    usable.add(database);
                }
            }
            return usable;
        }
    }
}
