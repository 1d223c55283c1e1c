package org.ftqueue.outbox;

import java.lang.ref.WeakReference;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.SentReport;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.RunningWorkers;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.env.Clock;
import org.ftqueue.env.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * The databases that this program has given to {@link Once}, whose methods have no client. A repeated run first adopts its job's owed
 * pushes from them, since its committed effects may keep it from calling once again. A failure of a database fails no job here: the
 * {@link Sweeper} sends what is left. Thread-safe.
 */
final class KnownDatabases {
    /** An application may make a DataSource for each job. There is no limit for those that it names outside its jobs. */
    private static final int MOST_FROM_JOBS = 64;

    private static final RareWarning FAILURES = new RareWarning(Duration.ofMinutes(1));
    private static final RareWarning FORGOTTEN = new RareWarning(Duration.ofHours(1));
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A database that hangs must not slow the jobs that do not use it. */
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Repeated runs wait so long, one time, for databases that jobs may never use. */
    private static final long SEARCH_MILLIS = 2_000;

    /** Additions hold its monitor. */
    private static final List<Known> KNOWN = new CopyOnWriteArrayList<>();

    /** One DataSource. It is compared by identity, since a proxy may have no hash code. */
    static final class Known {
        /** It may not answer, so runs look into it only when a visit has found a table there. */
        private volatile boolean mayBeUnused;

        private final WeakReference<DataSource> reference;
        private final Set<String> patterns = ConcurrentHashMap.newKeySet();
        private volatile @Nullable DataSource held;
        private volatile @Nullable TablePlace own;
        private volatile int loggedSchemas = -1;
        private volatile boolean named;
        private volatile long usableFromNanos = Clock.system().monotonicNanos();

        /** Guarded by this. */
        private @Nullable CompletableFuture<Void> search;

        private Known(DataSource database) {
            this.reference = new WeakReference<>(database);
        }

        /** Returns empty if the application has let go of it. */
        private Optional<OnceDatabase> database() {
            return Optional.ofNullable(held)
                    .or(() -> Optional.ofNullable(reference.get()))
                    .map(OnceDatabase::new);
        }

        /**
         * Visits the named schemas that may have a row with this condition, and then the table that a connection finds by itself. Blocks.
         *
         * @param condition has one parameter
         */
        void forEachTable(String condition, Object parameter, Consumer<OnceDatabase> visit) throws SQLException {
            OnceDatabase database = database().orElse(null);
            if (database == null) {
                return;
            }
            List<String> schemas = patterns.isEmpty()
                    ? List.of()
                    : database.autoCommitted(OnceTable::schemas).stream()
                            .filter(matcher())
                            .toList();
            database.withRow(schemas, condition, parameter)
                    .forEach(schema -> visit.accept(new OnceDatabase(database.source(), schema)));
            boolean exists = database.autoCommitted(OnceTable::exists);
            if ((exists || !schemas.isEmpty()) && loggedSchemas != schemas.size()) {
                own = database.autoCommitted(OnceTable::place);
                loggedSchemas = schemas.size();
                String further = schemas.isEmpty() ? "" : ", and " + schemas.size() + " named schemas";
                Sweeper.LOG.log(System.Logger.Level.INFO, "once sweeps " + own + further);
            }
            if (exists) {
                visit.accept(database);
            }
        }

        private boolean isForOnce() {
            return !mayBeUnused || own != null;
        }

        /**
         * Begins one visit on a thread of its own, since the sweep may still wait for another database. The result completes with that
         * visit, or else {@link #SEARCH_MILLIS} after the first call.
         */
        private synchronized CompletableFuture<Void> search() {
            if (search == null) {
                Runnable visit = () -> {
                    try {
                        forEachTable("job_key = ?", "", table -> {});
                    } catch (SQLException | RuntimeException reportedByTheSweep) {
                        // The sweep also tries again.
                    }
                };
                search = CompletableFuture.runAsync(visit, task -> DaemonThreads.start("ftq-once-search", task))
                        .completeOnTimeout(null, SEARCH_MILLIS, TimeUnit.MILLISECONDS);
            }
            return search;
        }

        /** Returns whether the program's next start will know this table through it, before any job. Blocks. */
        boolean names(TablePlace table) throws SQLException {
            OnceDatabase database = database().orElse(null);
            if (!named || database == null) {
                return false;
            }
            TablePlace found = own;
            if (found == null || found.schema().isEmpty()) {
                own = found = database.autoCommitted(OnceTable::place);
            }
            return found.equals(table)
                    || (found.url().equals(table.url()) && matcher().test(table.schema()));
        }

        private Predicate<String> matcher() {
            return Pattern.compile(patterns.stream()
                            .map(each -> Stream.of(each.split("\\*", -1))
                                    .map(Pattern::quote)
                                    .collect(Collectors.joining(".*")))
                            .collect(Collectors.joining("|")))
                    .asMatchPredicate();
        }
    }

    static {
        followWorkers();
    }

    /** Replaces the hooks of all workers in this JVM. */
    static void followWorkers() {
        JobRun.beginEachWith(KnownDatabases::adopt);
        RunningWorkers.follow(
                client -> Sweeper.of(client).soon(),
                client -> Sweeper.of(client).atTheEnd());
    }

    private KnownDatabases() {}

    /** Adds a database for as long as the application refers to it. */
    static Known add(DataSource database) {
        synchronized (KNOWN) {
            Known known = KNOWN.stream()
                    .filter(each -> each.reference.refersTo(database))
                    .findAny()
                    .orElse(null);
            if (known == null) {
                makeSpace();
                known = new Known(database);
                KNOWN.add(known);
                RunningWorkers.clusters().forEach(client -> Sweeper.of(client).start());
            }
            if (!RunningWorkers.isInHandler()) {
                known.named = true;
            }
            return known;
        }
    }

    /** Adds a database until it is removed. If it is named both ways, runs look into it. */
    static void name(DataSource database, List<String> schemas, boolean mayBeUnused) {
        Known known = add(database);
        known.mayBeUnused = mayBeUnused && (known.held == null || known.mayBeUnused);
        known.patterns.addAll(schemas);
        known.held = database;
        known.named = true;
    }

    /** Ends the pause after a slow failure. */
    static void hasAnswered(DataSource database) {
        for (Known known : KNOWN) {
            if (known.reference.refersTo(database)) {
                known.usableFromNanos = Clock.system().monotonicNanos();
            }
        }
    }

    static void remove(DataSource database) {
        synchronized (KNOWN) {
            KNOWN.removeIf(each -> each.reference.refersTo(database));
        }
    }

    private static void makeSpace() {
        List<Known> fromJobs = all().stream().filter(each -> !each.named).toList();
        if (fromJobs.size() >= MOST_FROM_JOBS) {
            KNOWN.remove(fromJobs.get(0));
            FORGOTTEN.accept("jobs have given once more than " + MOST_FROM_JOBS
                    + " DataSources, so repeated runs no longer look into the"
                    + " oldest at their start; call Once.addDatabase for each database before the worker starts");
        }
    }

    static List<Known> all() {
        for (Known known : List.copyOf(KNOWN)) {
            if (known.reference.refersTo(null) && KNOWN.remove(known) && known.named) {
                Sweeper.LOG.log(
                        System.Logger.Level.INFO,
                        "once forgets a DataSource that the program no longer refers to; Once.addDatabase would keep it");
            }
        }
        return List.copyOf(KNOWN);
    }

    private static void adopt(WorkItem item) {
        JobRun run = JobRun.of(item);
        attempt(item, () -> {
            if (KNOWN.isEmpty() || !run.hasReliableKey()) {
                return;
            }
            SentReport report = run.states().recentReport();
            if (run.mayBeRepeat(report)) {
                if (report.setId() != 0) {
                    awaitSearches();
                }
                all().stream().filter(Known::isForOnce).forEach(known -> adopt(item, known));
            }
        });
    }

    private static void awaitSearches() {
        CompletableFuture.allOf(all().stream()
                        .filter(known -> !known.isForOnce())
                        .map(Known::search)
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private static void adopt(WorkItem item, Known known) {
        long beganNanos = Clock.system().monotonicNanos();
        boolean failed = beganNanos - known.usableFromNanos >= 0
                && !attempt(
                        item,
                        () -> known.forEachTable(
                                "job_key = ?", Once.keyOf(item), table -> attempt(item, () -> catchUp(item, table))));
        long nowNanos = Clock.system().monotonicNanos();
        if (failed && nowNanos - beganNanos > SLOW_NANOS) {
            known.usableFromNanos = nowNanos + PAUSE_NANOS;
        }
    }

    private static void catchUp(WorkItem item, OnceDatabase database) throws Exception {
        Adoption.of(item)
                .catchUp(
                        database.source(),
                        database.autoCommitted(OnceTable::exactPlace),
                        new JdbcTransactions(database.source()),
                        true);
    }

    private interface Look {
        void run() throws Exception;
    }

    /** Returns whether it has succeeded. */
    private static boolean attempt(WorkItem item, Look look) {
        try {
            look.run();
            return true;
        } catch (WorkerFaultException notForOnce) {
            return false;
        } catch (Exception e) {
            FAILURES.accept(
                    "any pushes that item " + item.id() + " owes wait for the sweep of once: " + e.getMessage());
            return false;
        }
    }
}
