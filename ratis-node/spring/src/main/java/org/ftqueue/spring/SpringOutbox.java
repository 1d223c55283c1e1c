package org.ftqueue.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Writes to the outbox in Spring's transactions, and owns the relay. Thread-safe. */
final class SpringOutbox implements AutoCloseable {
    private static final String OFF = "set ftqueue.outbox.enabled=false";

    private final DataSource database;
    private final OutboxRelay relay;
    private final boolean inMemory;

    SpringOutbox(DataSource database, FtqClient client, FtqProperties properties) {
        this.database = database;
        this.inMemory = properties.inMemory();
        // In a test, the relay uses the connection that has just committed: the pool may have no other.
        this.relay = new OutboxRelay(inMemory ? new TransactionAwareDataSourceProxy(database) : database, client);
        try {
            if (properties.outbox().createTables()) {
                Outbox.createTables(database);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "cannot create the tables of the outbox: " + e.getMessage() + "; fix that, or " + OFF, e);
        }
    }

    OutboxRelay relay() {
        return relay;
    }

    /** Adds a push to the transaction of this thread. */
    void push(Label queue, byte[] body, PushOptions options) {
        Object key = database instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : database;
        try {
            if (!(TransactionSynchronizationManager.getResource(key) instanceof ConnectionHolder holder)
                    || holder.getConnection().getAutoCommit()) {
                throw new IllegalStateException(
                        "this transaction is not one of the primary DataSource, which has the outbox; push in one that is, or "
                                + OFF);
            }
            Outbox.push(holder.getConnection(), queue, body, options);
            TransactionSynchronizationManager.registerSynchronization(new Commit(holder.getConnection()));
        } catch (SQLException e) {
            throw translated(e);
        }
    }

    private static DataAccessException translated(SQLException e) {
        String task = "cannot use the table ftq_outbox";
        DataAccessException known = new SQLExceptionSubclassTranslator().translate(task, null, e);
        return known == null ? new UncategorizedSQLException(task, null, e) : known;
    }

    private final class Commit implements TransactionSynchronization {
        private final Connection connection;
        private boolean beforeCommit;

        Commit(Connection connection) {
            this.connection = connection;
        }

        @Override
        public void beforeCompletion() {
            beforeCommit = true;
        }

        @Override
        public void afterCompletion(int status) {
            if (status != STATUS_COMMITTED) {
                return;
            }
            try {
                if (!beforeCommit && !connection.getAutoCommit()) {
                    // The push came from an afterCommit callback, and no other commit follows.
                    connection.commit();
                }
                if (inMemory) {
                    // So a test need not wait for the relay.
                    relay.flush();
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
