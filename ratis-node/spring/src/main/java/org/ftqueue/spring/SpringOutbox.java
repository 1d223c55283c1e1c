package org.ftqueue.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.Label;
import org.ftqueue.client.FtqClient;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Writes to the outbox in Spring's transactions, and owns the relay. Thread-safe. */
final class SpringOutbox implements JobOutbox, AutoCloseable {
    private static final Log LOG = LogFactory.getLog(FtqTemplate.class);
    private static final String OFF = "set ftqueue.outbox.enabled=false";

    private final DataSource database;
    private final FtqClient client;
    private final OutboxRelay relay;
    private final boolean inMemory;
    private final Duration timeout;

    /** Where a routing DataSource leads a thread without a tenant, such as the relay's. */
    private final Optional<Object> relayed;

    private final AtomicBoolean warnedOfRoute = new AtomicBoolean();

    SpringOutbox(DataSource database, FtqClient client, FtqProperties properties) {
        this.database = OpenTransactions.target(database);
        this.relayed = Routing.targetOf(this.database);
        this.client = client;
        this.inMemory = properties.inMemory();
        this.timeout = inMemory ? Duration.ZERO : properties.timeout();
        // In a test, the relay uses the connection that has just committed: the pool may have no other.
        this.relay =
                new OutboxRelay(inMemory ? new TransactionAwareDataSourceProxy(this.database) : this.database, client);
        try {
            if (properties.outbox().createTables()) {
                Outbox.createTables(database);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "cannot create the tables of the outbox: " + e.getMessage() + "; fix that, or " + OFF, e);
        }
    }

    @Override
    public OutboxRelay relay() {
        return relay;
    }

    @Override
    public void write(Row row) {
        Connection connection = OpenTransactions.of(database)
                .orElseThrow(() -> new IllegalStateException(
                        "this transaction is not one of the primary DataSource, which has the outbox; push in one that is, or "
                                + OFF))
                .getConnection();
        try {
            row.insert(connection);
            TransactionSynchronizationManager.registerSynchronization(new Commit(connection));
        } catch (SQLException e) {
            throw translated(e);
        }
        if (!relayed.equals(Routing.targetOf(database)) && !warnedOfRoute.getAndSet(true)) {
            LOG.warn(
                    "the DataSource has routed a push to another database than its default one, which alone is relayed;"
                            + " start an OutboxRelay for each. This is logged once");
        }
    }

    @Override
    public void awaitBatch(Label name) {
        try {
            if (inMemory) {
                moveRowsNow();
            }
            if (!relay.awaitBatch(name, timeout)) {
                throw new IllegalStateException("rows of batch '" + name
                        + "' still wait in ftq_outbox, so nothing was done; see the health of ftqueue, and try again");
            }
        } catch (SQLException e) {
            throw translated(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while rows of batch '" + name + "' wait in ftq_outbox", e);
        }
    }

    @Override
    public void purge() {
        deleteRows(database, "ftq_outbox");
        relay.forgetRefusals();
    }

    /** Empties one of FTQueue's tables between two tests. */
    static void deleteRows(DataSource database, String table) {
        // A connection of its own, since the transaction of a test rolls back.
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM " + table);
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        } catch (SQLException e) {
            DataAccessException failure = translated(e);
            // Without the table, there are no rows.
            if (!(failure instanceof BadSqlGrammarException)) {
                throw failure;
            }
        }
    }

    /** So a test need not wait for the relay. */
    private void moveRowsNow() throws SQLException, InterruptedException {
        (OpenTransactions.anyExcept(database) ? new OutboxRelay(database, client) : relay).flush();
    }

    private static DataAccessException translated(SQLException e) {
        String task = "cannot use the table ftq_outbox";
        DataAccessException known = new SQLExceptionSubclassTranslator().translate(task, null, e);
        return known == null ? new UncategorizedSQLException(task, null, e) : known;
    }

    /** Follows the transaction of one row. */
    final class Commit implements TransactionSynchronization {
        private final Connection connection;
        private boolean commitWasTried;
        private boolean beforeCompletion;
        private boolean afterCommit;

        Commit(Connection connection) {
            this.connection = connection;
        }

        /** Hears of the commit before a callback of the application can throw. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            commitWasTried = true;
        }

        @Override
        public void beforeCompletion() {
            beforeCompletion = true;
        }

        @Override
        public void afterCommit() {
            afterCommit = true;
        }

        @Override
        public void afterCompletion(int status) {
            // A service that a listener calls joins the transaction that has ended, and gets no status.
            boolean joined = status == STATUS_UNKNOWN && afterCommit;
            if (status != STATUS_COMMITTED && !joined) {
                if (status == STATUS_UNKNOWN && !commitWasTried) {
                    LOG.error(
                            "a job may be lost: the transaction of its push has rolled back, perhaps before that push;"
                                    + " give a service that a listener calls propagation = REQUIRES_NEW");
                }
                return;
            }
            try {
                // With two databases, it may be the other one that has committed. Then this connection must be left
                // alone.
                boolean ended = !OpenTransactions.anyExcept(database);
                if ((joined || !beforeCompletion) && !connection.getAutoCommit()) {
                    // The push came after the commit, and no other commit follows.
                    if (ended) {
                        connection.commit();
                    } else {
                        LOG.error(
                                "a job that is pushed after a commit can be lost while two databases have a transaction; push it before the commit");
                    }
                }
                if (inMemory && connection.isClosed()) {
                    // Hibernate has given it back with the commit.
                    new OutboxRelay(database, client).flush();
                } else if (inMemory) {
                    moveRowsNow();
                } else {
                    relay.wake();
                }
            } catch (SQLException e) {
                throw translated(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        relay.close();
    }
}
