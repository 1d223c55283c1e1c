package org.ftqueue.outbox.once;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.worker.JobStates;
import org.ftqueue.internal.worker.RunningWorkers;
import org.ftqueue.outbox.relay.TablePlace;

/**
 * Looks after {@code ftq_once} for one client. It deletes old rows in each table that a call of once has used. There and in the
 * {@link KnownDatabases} it sends the {@link StoredPushes}: when a worker starts, each minute, and when the last worker ends. Thread-safe.
 */
public final class Sweeper {
    public static final System.Logger LOG = System.getLogger("org.ftqueue.outbox.Once");

    private static final long SHORTEST_PAUSE_MILLIS = 1_000;
    private static final long LONGEST_PAUSE_MILLIS = 60_000;
    /** Less than a JVM that exits waits for a worker's listener. */
    private static final long AT_THE_END_MILLIS = 1_500;

    private static final long BETWEEN_TABLES_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int MOST_USED = 20_000;

    final AtomicBoolean warnedOfSharedKeys = new AtomicBoolean();

    private final JobStates cluster;
    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.named("ftq-once-sweep"));
    private final Map<TablePlace, Used> used = new ConcurrentHashMap<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean roundWaits = new AtomicBoolean();
    private final RareWarning unsent = new RareWarning(Duration.ofMinutes(1));
    private final RareWarning undeleted = new RareWarning(Duration.ofHours(1));
    private final RareWarning failures = new RareWarning(Duration.ofHours(1));

    /** A table that a call has used. */
    private static final class Used {
        final TablePlace place;
        volatile OnceDatabase database;
        volatile long pauseMillis = LONGEST_PAUSE_MILLIS;
        /** The sweeper's thread has no tenant, and has not reached the table. */
        final AtomicBoolean needsCaller = new AtomicBoolean();

        /** A call has found its row there, so an earlier release may have left pushes of that job. */
        volatile boolean hadRepeat;

        Used(DataSource source, TablePlace place) {
            this.place = place;
            this.database = new OnceDatabase(source, place.schema());
        }
    }

    private interface Visit {
        /** Returns whether more rows are due. */
        boolean run() throws SQLException;
    }

    private Sweeper(JobStates cluster) {
        this.cluster = cluster;
        thread.setKeepAliveTime(1, TimeUnit.SECONDS);
        thread.allowCoreThreadTimeOut(true);
    }

    static Sweeper of(JobStates client) {
        return client.attachment(Sweeper.class, () -> new Sweeper(client));
    }

    // ---- when

    /** Visits the known databases now, and each minute from now on. Does not block. */
    void soon() {
        if (started.compareAndSet(false, true)) {
            repeat(
                    LONGEST_PAUSE_MILLIS,
                    () -> {
                        if (hasWorker()) {
                            visitKnown();
                        }
                        return false;
                    },
                    () -> LONGEST_PAUSE_MILLIS);
        }
        if (roundWaits.compareAndSet(false, true)) {
            thread.execute(() -> {
                roundWaits.set(false);
                visitKnown();
            });
        }
    }

    /** As {@link #round}, and the future completes after a bounded time. A short-lived worker would else leave the pushes of its jobs. */
    CompletableFuture<Void> lastRound() {
        return round().thenRunAsync(this::visitRepeated, thread)
                .completeOnTimeout(null, AT_THE_END_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Visits the known databases. */
    CompletableFuture<Void> round() {
        return CompletableFuture.runAsync(this::visitKnown, thread);
    }

    /** Notes the table of a call, and the {@code keep} of its row. Does not block. */
    void used(DataSource source, TablePlace place, Duration keep) {
        if (used.size() >= MOST_USED && !used.containsKey(place)) {
            failures.accept("once has used more than " + MOST_USED + " tables, so the old rows of " + place + " stay");
            return;
        }
        Used fresh = new Used(source, place);
        Used table = Objects.requireNonNullElse(used.putIfAbsent(place, fresh), fresh);
        table.database = fresh.database;
        long pause = Math.min(table.pauseMillis, keep.toMillis() / OnceTable.CHECKS_PER_KEEP);
        table.pauseMillis = Math.max(SHORTEST_PAUSE_MILLIS, pause);
        if (table.equals(fresh)) {
            repeat(0, () -> reaches(table) && clean(table), () -> table.pauseMillis);
        }
    }

    /** Notes that a call has found the row of an earlier run in a table that was {@link #used}. Does not block. */
    void repeated(TablePlace place) {
        Optional.ofNullable(used.get(place)).ifPresent(table -> table.hadRepeat = true);
    }

    /** Does a due round on the thread of a call, if only that thread gets connections to the table. Blocks then. */
    void sweepHereIfNeeded(TablePlace place) {
        Used table = used.get(place);
        if (table != null && table.needsCaller.compareAndSet(true, false)) {
            table.needsCaller.set(clean(table));
        }
    }

    private void repeat(long delayMillis, BooleanSupplier hasMore, LongSupplier pauseMillis) {
        if (!cluster.isClosed()) {
            var unused = thread.schedule(
                    () -> repeat(hasMore.getAsBoolean() ? 0 : pauseMillis.getAsLong(), hasMore, pauseMillis),
                    delayMillis,
                    TimeUnit.MILLISECONDS);
        }
    }

    boolean hasWorker() {
        return RunningWorkers.clusters().stream().map(Sweeper::of).anyMatch(this::equals);
    }

    // ---- where

    private boolean reaches(Used table) {
        boolean reached;
        try {
            reached = !cluster.isClosed()
                    && table.database.autoCommitted(found ->
                            found.place().equals(table.place) && found.due(0, 0).isEmpty());
        } catch (SQLException | RuntimeException reportedByTheCaller) {
            reached = false;
        }
        table.needsCaller.set(!reached);
        return reached;
    }

    /** Connects to no database if the cluster has seen no once. */
    private void visitKnown() {
        for (KnownDatabases.Known known : KnownDatabases.all()) {
            attempt(() -> {
                if (cluster.setId() != 0) {
                    known.forEachTable("check_at_ms >= ?", StoredPushes.UNCONFIRMED, this::sweep);
                }
                return false;
            });
        }
    }

    /** No later worker may know such a table. */
    private void visitRepeated() {
        used.values().stream()
                .filter(table -> table.hadRepeat && reaches(table))
                .forEach(table -> sweep(table.database));
    }

    // ---- what

    private void sweep(OnceDatabase table) {
        LockSupport.parkNanos(table.schema().isEmpty() ? 0 : BETWEEN_TABLES_NANOS);
        attempt(() -> {
            new StoredPushes(table, cluster).sweep(unsent);
            return false;
        });
    }

    private boolean clean(Used table) {
        sweep(table.database);
        return attempt(new OnceCleanup(
                table.database,
                cluster,
                reason -> warn(undeleted, "old rows of ftq_once are not deleted for now: " + reason))::round);
    }

    private boolean attempt(Visit visit) {
        try {
            return !cluster.isClosed() && visit.run();
        } catch (UnavailableException | OutcomeUnknownException | WorkerFaultException e) {
            // The worker reports an outage, and a database that once does not support has no rows.
            LOG.log(System.Logger.Level.DEBUG, "ftq_once is not visited", e);
        } catch (SQLException | RuntimeException e) {
            warn(failures, "old rows, and any pushes of earlier releases, wait in ftq_once: " + e.getMessage());
        }
        return false;
    }

    private void warn(RareWarning warning, String line) {
        if (!cluster.isClosed()) {
            warning.accept(line);
        }
    }
}
