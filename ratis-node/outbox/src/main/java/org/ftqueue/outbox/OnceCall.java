package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.SentReport;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.wire.WireException;
import org.jspecify.annotations.Nullable;

/** One call of {@link Once} in a worker. Confined to the caller's thread. */
final class OnceCall implements OnceTransactions.Steps {
    private static final System.Logger LOG = System.getLogger(Once.class.getName());
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int MAX_CAUSES = 20;
    private static final RareWarning NOT_OWED = new RareWarning(Duration.ofHours(1));

    private final WorkItem item;
    private final JobRun run;
    private final Adoption adoption;
    private final JobRun.Part part;
    private final DataSource database;
    private final OnceTable.Id row;
    private final Duration keep;
    private final Pushes pushes;
    private final Once.Effect effect;
    /** Empty in a sequencer group, which cannot remember owed pushes. */
    private Optional<SentReport> cluster = Optional.empty();

    /** The row of pushes, from its insertion until its commit is durable. */
    private Optional<OwedName> unconfirmed = Optional.empty();

    /** The table of this call, which a tenant's connection decides; null until a transaction has told it. */
    private @Nullable TablePlace place;

    private Runnable atSwitch = () -> {};
    private boolean owes;
    private boolean postgres;
    /** An earlier run of this job has committed the effect. */
    private boolean ofEarlierRun;

    /** Null if the row was there before. */
    private @Nullable ClaimedRow claimed;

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

    /** Which jobs get the effect's pushes. */
    enum Pushes {
        /** The one that has run it. */
        FIRST_JOB,
        /** All with its key. */
        EACH_JOB
    }

    OnceCall(
            WorkItem item,
            JobRun.Part part,
            DataSource database,
            OnceTable.Id row,
            Duration keep,
            Pushes pushes,
            Once.Effect effect) {
        this.item = item;
        this.run = JobRun.of(item);
        this.adoption = Adoption.of(item);
        this.part = part;
        this.database = database;
        this.row = row;
        this.keep = keep;
        this.pushes = pushes;
        this.effect = effect;
    }

    /** Returns the value when its transaction is durable, and the run has all pushes that its job owes. */
    String commitIn(OnceTransactions transactions) throws Exception {
        cluster = run.hasReliableKey() ? Optional.of(run.states().namedReport()) : Optional.empty();
        boolean mayBeRepeat = cluster.filter(run::mayBeRepeat).isPresent();
        if (mayBeRepeat || adoption.hasOpenQuestions()) {
            transactions.commit(connection -> place = new OnceTable(connection).exactPlace());
            adoption.catchUp(database, place(), forReading(transactions), mayBeRepeat);
        }
        atSwitch = transactions::checkSwitch;
        Sweeper sweeper = Sweeper.of(run.states());
        try {
            commitWhenFree(transactions);
        } finally {
            unconfirmed.ifPresent(name -> adoption.doubt(row, name));
            if (run.policy().commitsAreShared()) {
                Optional.ofNullable(place).ifPresent(own -> sweeper.used(database, own, keep, owes));
                Optional.ofNullable(claimed)
                        .flatMap(ClaimedRow::copy)
                        .ifPresent(copy -> sweeper.used(database, copy, keep, false));
            }
        }
        KnownDatabases.hasAnswered(database);
        if (claimed != null && claimed.hasSwitched()) {
            warnOfSharedKey(sweeper);
        }
        if (ofEarlierRun) {
            adoption.catchUp(database, place(), forReading(transactions), false);
        }
        sweeper.sweepHereIfNeeded(place());
        return value;
    }

    private void warnOfSharedKey(Sweeper ofClient) {
        if (!row.key().startsWith(item.idempotencyKey()) && !ofClient.warnedOfSharedKeys.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the function of " + this
                            + " switches schemas, so all tenants share its keys, and another tenant's job"
                            + " with the same key is skipped; put the tenant into the key. This is logged once");
        }
    }

    /** Prefers plain JDBC, which sees whether a commit has reached the standby. But Hibernate may choose a tenant's database by itself. */
    private OnceTransactions forReading(OnceTransactions transactions) {
        if (transactions instanceof JdbcTransactions || !run.policy().commitsAreShared()) {
            return transactions;
        }
        try (Connection connection = database.getConnection()) {
            return place().url().equals(connection.getMetaData().getURL())
                    ? new JdbcTransactions(database)
                    : transactions;
        } catch (SQLException unreachable) {
            return transactions;
        }
    }

    private TablePlace place() {
        return Objects.requireNonNull(place);
    }

    private void commitWhenFree(OnceTransactions transactions) throws Exception {
        for (long attempt = 1; ; attempt++) {
            try {
                transactions.commit(this);
                return;
            } catch (Contended e) {
                if (attempt == 2) {
                    LOG.log(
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
                    throw markIncomplete(transactions);
                }
                throw e;
            }
        }
    }

    /** Commits a row without an outcome, at which each later run stops. Returns the failure of this run. */
    private PermanentFailureException markIncomplete(OnceTransactions transactions) {
        PermanentFailureException failure = new PermanentFailureException(rolledBack());
        try {
            transactions.commit(connection -> new OnceTable(connection).insert(row, RowJobs.of(item), keep));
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
        place = place == null ? table.exactPlace() : place;
        OnceOutcome outcome = decode(stored.get().outcome());
        value = outcome.value();
        if (!part.isRepeated()) {
            ofEarlierRun = stored.get().jobs().beginsWith(item.idempotencyKey());
            JobRun.Output output = outcome.outputFor(item.batch());
            boolean replays = ofEarlierRun ? !outcome.forOtherJobs() : pushes == Pushes.EACH_JOB;
            part.replay(replays ? output : new JobRun.Output(List.of(), output.result(), 0));
        }
    }

    @Override
    public Runnable savepoint() {
        return part.savepoint();
    }

    /** An effect that has rolled back may have committed further writes, which each automatic retry would repeat. */
    private String callEffect(Connection connection) throws Exception {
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
            while ((claimed = ClaimedRow.insert(table, row, RowJobs.of(item), keep)
                            .orElse(null))
                    == null) {
                Optional<OnceTable.Stored> stored = table.reuse(row, RowJobs.of(item), keep);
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
        JobRun.Split output = part.split(cluster.isPresent(), pushes == Pushes.EACH_JOB);
        boolean forOtherJobs = pushes == Pushes.EACH_JOB && output.owed().isPresent();
        ClaimedRow.Home home = own.complete(
                        connection, new OnceOutcome(value, item.batch(), output.replayed(), forOtherJobs).encode())
                .orElse(null);
        if (home == null) {
            rowLost = true;
            throw new SQLException(rolledBack());
        } else if (own.hasSwitched()) {
            atSwitch.run();
        }
        owes = output.owed().isPresent();
        place = home.place();
        if (owes) {
            JobRun.Output owed = output.owed().get();
            OwedName name = new OwedName(
                    run.takenMillis(),
                    item.lease().delivery(),
                    owed.serial(),
                    cluster.orElseThrow().setId());
            unconfirmed = Optional.of(name);
            new OwedRows(home.table())
                    .insert(
                            new OnceTable.Id(Once.keyOf(item), name.toString()),
                            RowJobs.of(item),
                            keep,
                            new OnceOutcome("null", Optional.empty(), owed, false).encode());
        } else if (output.replayed().commands().stream().anyMatch(QueueCommand.Push.class::isInstance)) {
            if (run.hasReliableKey() && !row.key().equals(Once.keyOf(item))) {
                new ReplayableRows(home.table()).addNote(item, row.key(), keep, output.replayed());
            }
            NOT_OWED.accept("after a crash, the pushes of " + this + " arrive only if the next run calls it again; "
                    + (cluster.isEmpty()
                            ? "use a Raft cluster"
                            : "push less in one call, and close batches outside it"));
        }
    }

    @Override
    public void afterCommit(Connection connection) throws SQLException {
        if (postgres && connection.isClosed()) {
            awaitStandby();
        } else if (postgres) {
            SQLWarning warnings = connection.getWarnings();
            if (claimed != null) {
                claimed.afterCommit(connection);
            }
            PgJdbc.requireReplicated(warnings);
        }
        unconfirmed = Optional.empty();
        if (ofEarlierRun && run.hasReliableKey()) {
            // Before the effect of another thread can begin.
            adoption.foundCommitted(row, database, place());
        }
        part.keep();
    }

    /** Hibernate can give the connection back with its commit, and the commit's warnings with it. */
    private void awaitStandby() throws SQLException {
        try {
            new JdbcTransactions(database)
                    .commit(other -> new OnceTable(other, place().schema())
                            .touch(row, "current_setting('synchronous_standby_names') <> ''"));
        } catch (Exception e) {
            throw e instanceof SQLException failure ? failure : new SQLException(e);
        }
    }

    @Override
    public String toString() {
        return "once '" + row.name() + "' of job " + item.id();
    }
}
