package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.outbox.once.JdbcTransactions;
import org.ftqueue.outbox.once.KnownDatabases;
import org.ftqueue.outbox.once.OnceCall;
import org.ftqueue.outbox.once.OnceDatabase;
import org.ftqueue.outbox.once.OnceOutcome;
import org.ftqueue.outbox.once.OnceTable;
import org.ftqueue.outbox.once.OnceTransactions;
import org.ftqueue.outbox.once.Sweeper;
import org.ftqueue.outbox.relay.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Commits a job's writes to a database once, however often the job runs. They commit with a row of the table {@code ftq_once}, in
 * PostgreSQL, MySQL, MariaDB, SQLite or H2. Immutable.
 */
public final class Once {
    static final Duration DEFAULT_KEEP = Duration.ofDays(7);
    private static final Duration SHORTEST_KEEP = Duration.ofSeconds(1);
    private static final Duration LONGEST_KEEP = Duration.ofDays(3_650);

    private final DataSource database;
    private final OnceTransactions transactions;
    private final @Nullable String key;
    private final Duration keep;

    /** The writes of a job. */
    @FunctionalInterface
    public interface Effect {
        /**
         * Writes through this connection, and neither commits nor rolls back. An exception rolls back.
         *
         * @return JSON text of at most 1 MiB; null stands for {@code "null"}
         */
        @Nullable
        String apply(Connection transaction) throws Exception;
    }

    private Once(DataSource database, OnceTransactions transactions, @Nullable String key, Duration keep) {
        this.database = database;
        this.transactions = transactions;
        this.key = key;
        this.keep = keep;
    }

    /**
     * Returns the default settings for a database. Outside a handler, it also names the database as {@link #addDatabase} does, while the
     * program refers to the DataSource. Does not block.
     */
    public static Once in(DataSource database) {
        LibraryVersions.requireOne();
        KnownDatabases.add(database);
        return inNamed(database);
    }

    /** As {@link #in}, for a DataSource whose targets {@link #addDatabase} has got. For FTQueue's own libraries, not for applications. */
    public static Once inNamed(DataSource database) {
        LibraryVersions.requireOne();
        return new Once(database, new JdbcTransactions(database), null, DEFAULT_KEEP);
    }

    /** Returns these settings with a key of 1 to 255 bytes in place of the item's idempotency key. All jobs with it share one effect, which pushes once. */
    public Once withKey(String ownKey) {
        return new Once(database, transactions, OnceTable.checked("key", ownKey), keep);
    }

    /** Returns these settings with the time for which a row stays after its job has ended, from 1 second to 3,650 days (default: 7 days). */
    public Once withKeep(Duration time) {
        if (time.compareTo(SHORTEST_KEEP) < 0 || time.compareTo(LONGEST_KEEP) > 0) {
            throw new IllegalArgumentException("once keeps its rows for 1s to 3650d, not for " + time);
        }
        return new Once(database, transactions, key, time);
    }

    /** Returns these settings with the transactions of a framework. For FTQueue's own libraries, not for applications. */
    public Once through(OnceTransactions framework) {
        return new Once(database, framework, key, keep);
    }

    /** As {@link #run(WorkItem, String, Effect)}, with the default settings. It does not name the database. */
    public static String run(DataSource database, @Nullable WorkItem item, String name, Effect effect)
            throws Exception {
        return inNamed(database).run(item, name, effect);
    }

    /**
     * Calls the effect in a new transaction and commits, unless a run of this job has done so. Then the item gets the result that
     * the effect set in that run. Its pushes are rows of the outbox, so they arrive once, whatever becomes of the job. Blocks, also
     * while another thread or run of the job is inside once.
     *
     * @param item null outside a worker: the effect is always called, and needs no table
     * @param name tells the effects of a job apart; 1 to 255 bytes
     * @return the JSON text of the effect that has committed
     * @throws org.ftqueue.client.WorkerFaultException if a table is missing, if the connection cannot hold a transaction, or if the effect
     *     pushes and no relay is known to serve the database
     * @throws IllegalArgumentException if the value is not JSON, or too large; nothing is committed
     * @throws org.ftqueue.client.JobInterruptedError if the worker has interrupted the handler before; nothing is committed
     * @throws IllegalStateException inside another effect, or if this run has used the name before
     * @throws Exception what the effect or the database throws; the job must fail then, and its next run finds out whether it has committed
     */
    public String run(@Nullable WorkItem item, String name, Effect effect) throws Exception {
        OnceTable.checked("name", name);
        if (item == null) {
            AtomicReference<String> value = new AtomicReference<>();
            transactions.commit(connection -> value.set(OnceOutcome.json(effect.apply(connection))));
            return Objects.requireNonNull(value.get());
        }
        JobRun run = JobRun.of(item);
        OnceTable.Id row = new OnceTable.Id(key == null ? keyOf(item) : key, name);
        try (JobRun.Part part = run.record(row, transactions.gatesResults())
                .orElseThrow(() -> new IllegalStateException(
                        "once '" + name + "' is called inside another once of its job; call one after the other"))) {
            if (part.isRepeated() && !part.isRetried() && key == null) {
                throw new IllegalStateException(
                        "once '" + name + "' is called twice in one run; give each effect its own name");
            }
            return new OnceCall(item, part, database, transactions, row, keep, effect::apply).commit();
        }
    }

    /**
     * Returns whether an earlier delivery of this job has committed the effect. For FTQueue's own libraries, not for applications. Blocks.
     */
    public boolean hasCommitted(WorkItem item, String name) throws Exception {
        JobRun run = JobRun.of(item);
        AtomicBoolean found = new AtomicBoolean();
        if (run.hasReliableKey() && run.mayBeRepeat(run.states().recentReport())) {
            OnceTable.Id row = new OnceTable.Id(key == null ? keyOf(item) : key, name);
            transactions.commit(connection -> {
                OnceTable table = new OnceTable(connection);
                found.set(table.exists() && table.wasUsedBy(row, item.idempotencyKey()));
            });
        }
        return found.get();
    }

    /**
     * Names a database whose outbox this program's workers relay to their cluster. Call it before they start. It needs no right to
     * create tables, and does not block.
     *
     * @param schemas further schemas, or databases of MySQL, whose {@code ftq_once} may have pushes of releases before 0.10.0;
     *     {@code *} stands for any text
     */
    public static void addDatabase(DataSource database, String... schemas) {
        LibraryVersions.requireOne();
        KnownDatabases.name(database, null, List.of(schemas));
    }

    /** Undoes {@link #addDatabase}, as before its pool is closed. Blocks for at most 2 seconds, while its relay moves the last rows. */
    public static void removeDatabase(DataSource database) {
        KnownDatabases.remove(database);
    }

    /**
     * Creates {@code ftq_once} and the tables of the outbox, unless they exist, and names the database as {@link #in} does. Several
     * instances may do so at once. Blocks.
     */
    public static void createTable(DataSource database) throws SQLException {
        LibraryVersions.requireOne();
        new OnceDatabase(database).autoCommitted(OnceTable::create);
        try {
            new Schema(database).create();
        } catch (SQLException e) {
            // A program that may not create tables must still run its jobs that push nothing.
            Sweeper.LOG.log(
                    System.Logger.Level.WARNING,
                    "the outbox, which a push in once needs, was not created; run 'ftq outbox create-tables': "
                            + e.getMessage());
        }
        KnownDatabases.add(database);
    }

    static String keyOf(WorkItem item) {
        JobRun run = JobRun.of(item);
        if (!run.hasReliableKey()) {
            throw new WorkerFaultException(
                    "the idempotency keys of a sequencer group repeat; use a Raft cluster, or give once a key of your own");
        }
        return run.policy().effectKey(item);
    }
}
