package org.ftqueue.outbox.once;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.outbox.relay.PgJdbc;
import org.ftqueue.outbox.relay.TablePlace;
import org.jspecify.annotations.Nullable;

/** One call of {@link Once} in a worker. Confined to the caller's thread. */
public final class OnceCall implements OnceTransactions.Steps {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int MAX_CAUSES = 20;

    private final WorkItem item;
    private final JobRun run;
    private final JobRun.Part part;
    private final DataSource database;
    private final OnceTransactions transactions;
    private final OnceTable.Id row;
    private final Duration keep;
    private final Writes effect;
    private final RowJobs job;
    private final OnceRows rows;

    /** The table of this call, which a tenant's connection decides; null until a transaction has told it. */
    private @Nullable TablePlace place;

    private boolean postgres;
    private boolean committed;

    /** What an earlier release has stored for this job in the call's row. */
    private OnceOutcome.@Nullable Commands toReplay;

    /** Null if the row was there before. */
    private @Nullable ClaimedRow claimed;

    /** The effect of the job, which returns JSON text or null. */
    @FunctionalInterface
    public interface Writes {
        @Nullable
        String apply(Connection transaction) throws Exception;
    }

    /** The effect has returned outside the transaction in which it began. */
    private boolean rowLost;

    private String value = "null";

    /** Another transaction has the row. The effect was not called, so the call can begin again. */
    private static final class Contended extends Exception {
        private static final long serialVersionUID = 1;

        Contended(SQLException cause) {
            super(cause);
        }
    }

    /** Blocks until the cluster has told its id, and the relay of the database has begun. */
    public OnceCall(
            WorkItem item,
            JobRun.Part part,
            DataSource database,
            OnceTransactions transactions,
            OnceTable.Id row,
            Duration keep,
            Writes effect)
            throws InterruptedException {
        this.item = item;
        this.run = JobRun.of(item);
        this.part = part;
        this.database = database;
        this.transactions = transactions;
        this.row = row;
        this.keep = keep;
        this.effect = effect;
        this.job = RowJobs.of(item);
        this.rows = run.policy().commitsAreShared()
                ? new OnceRows.InOutbox(run, transactions.target(database))
                : new OnceRows.InMemory();
    }

    /** Returns the value when its transaction is durable. */
    public String commit() throws Exception {
        Sweeper sweeper = Sweeper.of(run.states());
        try {
            commitWhenFree();
        } finally {
            if (committed) {
                rows.afterCommit(part);
            }
            if (run.policy().commitsAreShared()) {
                Optional.ofNullable(place).ifPresent(own -> sweeper.used(database, own, keep));
                Optional.ofNullable(claimed)
                        .flatMap(ClaimedRow::copy)
                        .ifPresent(copy -> sweeper.used(database, copy, keep));
            }
        }
        if (claimed == null) {
            sweeper.repeated(place());
        } else if (claimed.hasSwitched()) {
            warnOfSharedKey(sweeper);
        }
        if (toReplay != null) {
            StoredPushes.replay(item, toReplay);
        }
        sweeper.sweepHereIfNeeded(place());
        return value;
    }

    private void warnOfSharedKey(Sweeper ofClient) {
        if (!row.key().startsWith(item.idempotencyKey()) && !ofClient.warnedOfSharedKeys.getAndSet(true)) {
            Sweeper.LOG.log(
                    System.Logger.Level.WARNING,
                    "the function of " + this
                            + " switches schemas, so all tenants share its keys, and another tenant's job"
                            + " with the same key is skipped; put the tenant into the key. This is logged once");
        }
    }

    private TablePlace place() {
        return Objects.requireNonNull(place);
    }

    private void commitWhenFree() throws Exception {
        for (long attempt = 1; ; attempt++) {
            try {
                transactions.commit(this);
                return;
            } catch (Contended e) {
                if (attempt == 2) {
                    Sweeper.LOG.log(
                            System.Logger.Level.WARNING,
                            this
                                    + " waits for another transaction; if a frozen worker has it, end that worker or its database session");
                }
                LockSupport.parkNanos(PAUSE_NANOS);
                if (Thread.interrupted() || item.wasInterrupted()) {
                    throw new InterruptedException(this + " was interrupted while it waited for another transaction");
                }
            } catch (SQLException | RuntimeException e) {
                if (rowLost) {
                    throw markIncomplete();
                }
                throw e;
            }
        }
    }

    /** Commits a row without an outcome, at which each later run stops. Returns the failure of this run. */
    private PermanentFailureException markIncomplete() {
        PermanentFailureException failure = new PermanentFailureException(rolledBack());
        try {
            transactions.commit(connection -> new OnceTable(connection).insert(row, job, keep));
        } catch (Exception e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    private String rolledBack() {
        return "the transaction of " + this + " was rolled back inside the effect; use a savepoint there, and before"
                + " you retry the job, undo any writes that the effect has committed by itself";
    }

    @Override
    public void work(Connection connection) throws Exception {
        if (connection.getAutoCommit() || !connection.getMetaData().supportsTransactions()) {
            throw new WorkerFaultException(
                    "the connection cannot hold a transaction, which once needs; use a DataSource that can turn auto-commit off");
        }
        OnceTable table = new OnceTable(connection);
        postgres = table.dialect() == OnceDialect.POSTGRESQL;
        Optional<OnceTable.Stored> stored = claim(table);
        if (stored.isEmpty()) {
            value = callEffect(connection);
            return;
        }
        place = table.exactPlace();
        OnceOutcome outcome = decode(stored.get().outcome());
        value = outcome.value();
        if (!part.isRepeated()) {
            outcome.result().ifPresent(part::restoreResult);
            OnceOutcome.Commands old = outcome.commands();
            boolean own = stored.get().jobs().beginsWith(item.idempotencyKey());
            toReplay = own && !old.copied() && !old.list().isEmpty() ? old : null;
        }
    }

    private void write(Connection transaction, QueueCommand command) {
        try {
            rows.write(transaction, Objects.requireNonNull(claimed), command);
        } catch (SQLException e) {
            throw new IllegalStateException("a push of " + this + " is not stored: " + e.getMessage(), e);
        }
    }

    /** An effect that has rolled back may have committed further writes, which each automatic retry would repeat. */
    private String callEffect(Connection connection) throws Exception {
        part.beginWrites(command -> write(connection, command), transactions::isCurrent);
        try {
            return OnceOutcome.json(effect.apply(connection));
        } catch (Exception failure) {
            if (hasRolledBack(connection, failure)) {
                throw new PermanentFailureException(rolledBack(), failure);
            }
            throw failure;
        }
    }

    /** At a deadlock, it is the database that has rolled back. */
    private boolean hasRolledBack(Connection connection, Throwable failure) {
        try {
            OnceDialect dialect = OnceDialect.of(connection);
            return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                            .limit(MAX_CAUSES)
                            .flatMap(cause -> Stream.concat(Stream.of(cause), Stream.of(cause.getSuppressed())))
                            .noneMatch(cause -> cause instanceof SQLException e
                                    && (dialect.isContention(e) || dialect.hasLostSavepoint(e)))
                    && Objects.requireNonNull(claimed).returnToRow(connection).isEmpty();
        } catch (SQLException abortedOrClosed) {
            return false;
        }
    }

    /** Locks the row until the transaction ends. Returns empty if it is new. */
    private Optional<OnceTable.Stored> claim(OnceTable table) throws SQLException, Contended {
        try {
            while ((claimed = ClaimedRow.insert(table, row, job, keep).orElse(null)) == null) {
                Optional<OnceTable.Stored> stored = table.reuse(row, job, keep);
                if (stored.isPresent()) {
                    return stored;
                }
            }
            return Optional.empty();
        } catch (SQLException e) {
            if (table.dialect().isContention(e)) {
                throw new Contended(e);
            }
            table.throwIfMissing(e);
            throw e;
        }
    }

    private OnceOutcome decode(byte[] stored) {
        if (stored.length == 0) {
            throw new IllegalStateException(this
                    + " is incomplete: an earlier run has ended its transaction in the middle; undo any writes that it has committed, then"
                    + " delete the row of ftq_once with the job_key '" + row.key() + "'");
        }
        try {
            return OnceOutcome.decode(stored);
        } catch (WireException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    "the stored outcome of " + this + " is damaged, or needs a newer worker: " + e.getMessage(), e);
        }
    }

    @Override
    public void beforeCommit(Connection connection) throws SQLException {
        if (item.wasInterrupted() && Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the job was interrupted, so its transaction is rolled back");
        }
        if (claimed != null) {
            store(claimed, connection);
        }
        connection.clearWarnings();
    }

    private void store(ClaimedRow own, Connection connection) throws SQLException {
        place = own.complete(connection, OnceOutcome.encode(value, part.result()))
                .orElse(null);
        if (place == null) {
            rowLost = true;
            throw new SQLException(rolledBack());
        } else if (own.hasSwitched()) {
            transactions.checkSwitch();
        }
        rows.beforeCommit(connection, own);
    }

    @Override
    public void afterWrites() {
        part.endWrites();
    }

    @Override
    public void afterCommit(Connection connection) throws SQLException {
        part.endWrites();
        committed = true;
        if (postgres && connection.isClosed()) {
            awaitStandby();
        } else if (postgres) {
            SQLWarning warnings = connection.getWarnings();
            if (claimed != null) {
                claimed.afterCommit(connection);
            }
            PgJdbc.requireReplicated(warnings);
        }
        part.keep();
    }

    /** Hibernate can give the connection back with its commit, and the commit's warnings with it. */
    private void awaitStandby() throws SQLException {
        new JdbcTransactions(database).run(other -> {
            new OnceTable(other, place().schema()).touch(row, "current_setting('synchronous_standby_names') <> ''");
            return true;
        });
    }

    @Override
    public String toString() {
        return "once '" + row.name() + "' of job " + item.id();
    }
}
