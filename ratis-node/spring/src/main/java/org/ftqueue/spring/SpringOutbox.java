package org.ftqueue.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.FtqClient;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.spring.DatabaseRelays.Target;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Writes to the outbox in Spring's transactions, and owns the relays. Thread-safe. */
final class SpringOutbox implements JobOutbox, AutoCloseable {
    private static final Log LOG = LogFactory.getLog(FtqTemplate.class);
    private static final String OFF = "set ftqueue.outbox.enabled=false";
    private static final Duration WAIT_FOR_GROUP = Duration.ofSeconds(1);

    private final DataSource database;
    private final FtqClient client;
    private final DatabaseRelays relays;
    private final boolean inMemory;
    private final boolean withoutCluster;
    private final Duration timeout;

    SpringOutbox(DataSource database, FtqClient client, FtqProperties properties) {
        this.database = OpenTransactions.target(database);
        this.client = client;
        this.inMemory = properties.inMemory();
        this.withoutCluster = properties.withoutCluster();
        this.timeout = inMemory ? Duration.ZERO : properties.timeout();
        try {
            this.relays = new DatabaseRelays(this.database, client, properties);
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "cannot create the tables of the outbox: " + e.getMessage() + "; fix that, or " + OFF, e);
        }
    }

    @Override
    public List<Relay> relays() {
        return relays.all().stream().map(Target::relay).toList();
    }

    @Override
    public void startRelays() {
        relays.start();
    }

    @Override
    public Relay.Backlog backlog() throws SQLException {
        return relays.backlog();
    }

    @Override
    public boolean add(QueueCommand command) {
        if (withoutCluster) {
            throw new IllegalStateException(FtqProperties.NO_CLUSTER);
        }
        Optional<ConnectionHolder> bound = OpenTransactions.of(database);
        // A service that a listener has called leaves only the connection behind.
        boolean afterService = bound.isPresent() && !TransactionSynchronizationManager.isSynchronizationActive();
        try {
            if (AfterCommit.inTransaction() && TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
                addAfterReadOnly(command);
            } else if (AfterCommit.inTransaction()) {
                Connection connection = bound.orElseThrow(() -> new IllegalStateException(
                                "this transaction is not one of the primary DataSource, which has the outbox;"
                                        + " push in one that is, or " + OFF))
                        .getConnection();
                TransactionSynchronizationManager.registerSynchronization(
                        new Commit(connection, insert(connection, command)));
            } else if (AfterCommit.isEnding() || afterService) {
                commitAlone(command, bound);
            } else {
                return false;
            }
            return true;
        } catch (SQLException e) {
            throw translated(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a row was added to ftq_outbox", e);
        }
    }

    /** A read-only transaction cannot hold a row, and has no data that the job must commit with. One around it may have. */
    private void addAfterReadOnly(QueueCommand command) {
        if (WritingTransactions.anyOpen()) {
            throw new IllegalStateException(
                    "a push in a read-only transaction would stay if the writing transaction around it rolls back;"
                            + " push in the writing one, or leave out readOnly");
        }
        AfterCommit.registerRaising("a push of a read-only transaction", () -> addAlone(command));
    }

    @Override
    public void addAlone(QueueCommand command) {
        try {
            commitAlone(command, Optional.empty());
        } catch (SQLException e) {
            throw translated(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a row was added to ftq_outbox", e);
        }
    }

    @Override
    public boolean awaitEarlierRows(Label queue, PushOptions options) {
        if (options.group().isEmpty() && !options.replace()) {
            return true;
        }
        try {
            Target target = relays.ofThisThread().orElse(relays.main());
            return target.relay()
                    .awaitEarlierRows(queue, options, held().orElse(null), inMemory ? Duration.ZERO : WAIT_FOR_GROUP);
        } catch (SQLException e) {
            throw translated(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while earlier jobs of the group wait in ftq_outbox", e);
        }
    }

    /** Returns the connection that this thread keeps outside a transaction, unless it leads to a replica or another tenant. */
    private Optional<Connection> held() throws SQLException {
        Optional<Connection> held = HeldConnection.of(database);
        return held.isPresent()
                        && relays.ofThisThread().orElse(relays.main()).relay().isOf(held.get())
                ? held
                : Optional.empty();
    }

    private Target insert(Connection connection, QueueCommand command) throws SQLException, InterruptedException {
        Optional<Target> listed = relays.ofThisThread();
        Target target = listed.orElse(relays.main());
        // A wrapper can hide that the DataSource routes.
        if (listed.isEmpty() || target.relay().isOfOtherThan(connection)) {
            target.relay()
                    .requireServed(
                            connection,
                            "list that database in setTargetDataSources of the routing DataSource, or start an OutboxRelay for it");
        }
        long token = target.relay().insert(connection, command);
        if (inMemory && AfterCommit.inTransaction()) {
            OpenTransactions.of(database).ifPresent(open -> TestRows.add(open, client, target.relay(), token, command));
        }
        return target;
    }

    /** Prefers the connection whose transaction has just ended. Listeners that all wait for a second one would exhaust the pool. */
    private void commitAlone(QueueCommand command, Optional<ConnectionHolder> bound)
            throws SQLException, InterruptedException {
        boolean readOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        if (bound.isPresent() && !readOnly && OpenTransactions.isOnlyResource(database) && isWritable(bound.get())) {
            relay(commitOn(bound.get().getConnection(), command), true);
            return;
        }
        Optional<Connection> held = held();
        if (held.isPresent()) {
            relay(commitOn(held.get(), command), false);
            return;
        }
        // The flag would route the connection to a replica.
        TransactionSynchronizationManager.setCurrentTransactionReadOnly(false);
        Target target;
        try (Connection separate = database.getConnection()) {
            target = commitOn(separate, command);
        } finally {
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(readOnly);
        }
        relay(target, false);
    }

    /** A service that a listener has called has cleared Spring's flag for a read-only transaction. */
    private static boolean isWritable(ConnectionHolder holder) throws SQLException {
        Connection connection = holder.getConnection();
        return !connection.isClosed() && !connection.isReadOnly();
    }

    private Target commitOn(Connection connection, QueueCommand command) throws SQLException, InterruptedException {
        Target target = insert(connection, command);
        if (!connection.getAutoCommit()) {
            connection.commit();
        }
        return target;
    }

    /** Has committed rows moved. A test need not wait for that. {@code connectionIsFree} is about the one that is bound to this thread. */
    private void relay(Target target, boolean connectionIsFree) throws SQLException, InterruptedException {
        if (!inMemory) {
            target.relay().wake();
        } else if (connectionIsFree) {
            target.relay().flush();
        } else {
            new Relay(target.source(), client).flush();
        }
    }

    @Override
    public void awaitBatch(Label name) {
        try {
            Target target = relays.ofThisThread().orElse(relays.main());
            relay(target, !OpenTransactions.anyExcept(database));
            if (!target.relay().awaitBatch(name, timeout)) {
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
        for (Target target : relays.all()) {
            try {
                // A connection of its own, since the transaction of a test rolls back.
                new Relay(target.source(), client).dropRows();
            } catch (SQLException e) {
                throw translated(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            target.relay().forgetRefusals();
        }
    }

    /** Empties {@code ftq_once} between two tests. */
    static void deleteOnceRows(DataSource database) {
        // A connection of its own, since the transaction of a test rolls back.
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM ftq_once");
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

    static DataAccessException translated(SQLException e) {
        String task = "cannot use the table ftq_outbox";
        DataAccessException known = new SQLExceptionSubclassTranslator().translate(task, null, e);
        return known == null ? new UncategorizedSQLException(task, null, e) : known;
    }

    /** Follows the transaction of one row. */
    final class Commit implements TransactionSynchronization {
        private final Connection connection;
        private final Target target;
        private boolean commitWasTried;
        private boolean beforeCompletion;
        private boolean afterCommit;

        private Commit(Connection connection, Target target) {
            this.target = target;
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
                // Hibernate may have given the connection back with the commit.
                relay(target, ended && !connection.isClosed());
            } catch (SQLException e) {
                throw translated(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        relays.close();
    }
}
