package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.wire.WireException;

/** One call of {@link Once} in a worker. Confined to the caller's thread. */
final class OnceCall implements OnceTransactions.Steps {
    private static final System.Logger LOG = System.getLogger(Once.class.getName());
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int MAX_CAUSES = 20;

    private final WorkItem item;
    private final JobRun.Part part;
    private final OnceTable.Id row;
    private final Duration keep;
    private final Once.Effect effect;
    private boolean first;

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

    OnceCall(WorkItem item, JobRun.Part part, OnceTable.Id row, Duration keep, Once.Effect effect) {
        this.item = item;
        this.part = part;
        this.row = row;
        this.keep = keep;
        this.effect = effect;
    }

    /** Returns the value when its transaction is durable. */
    String commitIn(OnceTransactions transactions) throws Exception {
        for (long attempt = 1; ; attempt++) {
            try {
                transactions.commit(this);
                return value;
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
        Optional<OnceOutcome> stored = claim(new OnceTable(connection));
        first = stored.isEmpty();
        if (stored.isEmpty()) {
            value = callEffect(connection);
            return;
        }
        value = stored.get().value();
        if (!part.isRepeated()) {
            part.replay(stored.get().outputFor(item.batch()));
        }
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
            OnceTable table = new OnceTable(connection);
            return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                            .limit(MAX_CAUSES)
                            .noneMatch(cause -> cause instanceof SQLException e
                                    && table.dialect().isContention(e))
                    && !table.isIncomplete(row);
        } catch (SQLException abortedOrClosed) {
            return false;
        }
    }

    /** Locks the row until the transaction ends. Returns empty if it is new. */
    private Optional<OnceOutcome> claim(OnceTable table) throws SQLException, Contended {
        try {
            while (!table.insert(row, RowJobs.of(item), keep)) {
                Optional<byte[]> stored = table.reuse(row, RowJobs.of(item), keep);
                if (stored.isPresent()) {
                    return Optional.of(decode(stored.get()));
                }
            }
            return Optional.empty();
        } catch (SQLException e) {
            if (table.dialect().isContention(e)) {
                throw new Contended(e);
            } else if (table.dialect().isMissingTable(e)) {
                throw new WorkerFaultException("the database lacks the table ftq_once; create it with Once.createTable,"
                        + " 'ftq outbox create-tables' or the SQL of 'ftq outbox schema'");
            }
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
        if (first
                && !new OnceTable(connection)
                        .complete(row, new OnceOutcome(value, item.batch(), part.output()).encode())) {
            rowLost = true;
            throw new SQLException(rolledBack());
        }
        connection.clearWarnings();
    }

    @Override
    public void afterCommit(Connection connection) throws SQLException {
        if (OnceDialect.of(connection) == OnceDialect.POSTGRESQL) {
            PgJdbc.requireReplicated(connection.getWarnings());
        }
        part.keep();
    }

    @Override
    public String toString() {
        return "once '" + row.name() + "' of job " + item.id();
    }
}
