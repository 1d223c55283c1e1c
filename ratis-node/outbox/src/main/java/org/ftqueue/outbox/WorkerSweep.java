package org.ftqueue.outbox;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.ftqueue.client.JobStates;
import org.ftqueue.client.RunningWorkers;

/**
 * Runs the {@link OwedSweep} of the {@link KnownDatabases} while a worker runs, since its first once may be days away. It deletes no row:
 * only a call of once tells to which cluster a database belongs. Thread-safe.
 */
final class WorkerSweep {
    private static final System.Logger LOG = System.getLogger(Once.class.getName());
    private static final long PAUSE_MILLIS = 60_000;
    /** Short, so that a row which stays is not hidden from a relay. */
    private static final long POSTPONE_MILLIS = 1_000;

    private static final AtomicBoolean SCHEDULED = new AtomicBoolean();
    private static final RareWarning UNSENT = new RareWarning(Duration.ofMinutes(1));
    private static final RareWarning FAILURES = new RareWarning(Duration.ofHours(1));

    private WorkerSweep() {}

    /** Schedules a round for each minute until no worker is left, unless one is scheduled. Does not block. */
    static void start() {
        schedule(PAUSE_MILLIS);
    }

    private static void schedule(long pauseMillis) {
        if (!RunningWorkers.clusters().isEmpty() && SCHEDULED.compareAndSet(false, true)) {
            CleanupThread.schedule(
                    () -> {
                        SCHEDULED.set(false);
                        schedule(round() ? 0 : PAUSE_MILLIS);
                    },
                    pauseMillis);
        }
    }

    /** Returns whether more rows are due. Blocks, and logs a failure. It connects to no database if the cluster has seen no once. */
    static boolean round() {
        boolean more = false;
        for (JobStates cluster : RunningWorkers.clusters()) {
            for (DataSource database : KnownDatabases.usable()) {
                try {
                    if (cluster.recentReport()
                                    .filter(report -> report.setId() != 0)
                                    .isPresent()
                            && OnceTable.autoCommitted(database, OnceTable::exists)) {
                        more |= new RestoreScan(database, cluster).round();
                        more |= new OwedSweep(database, cluster, POSTPONE_MILLIS, UNSENT).round();
                    }
                } catch (SQLException e) {
                    FAILURES.accept("any pushes that ended jobs owe wait in ftq_once: " + e.getMessage());
                } catch (RuntimeException e) {
                    // The worker reports an outage, and a database that once does not support owes nothing.
                    LOG.log(System.Logger.Level.DEBUG, "no pushes of ended jobs are sent", e);
                }
            }
        }
        return more;
    }
}
