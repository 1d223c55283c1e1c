package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.outbox.once.OnceDialect;
import org.ftqueue.outbox.relay.Dialect;
import org.ftqueue.outbox.relay.IdentityTable;
import org.ftqueue.outbox.relay.NewRows;
import org.ftqueue.outbox.relay.OutboxTable;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.outbox.relay.Schema;

/** The outbox table in an application's PostgreSQL, MySQL, MariaDB, SQLite or H2 database. Thread-safe; all methods block. */
public final class Outbox {
    private Outbox() {}

    /**
     * Creates the tables, unless they exist; also that of {@link Once}, if the user may. Several instances may do so at once. Tables of 0.4.0
     * stay as they are, and keep working.
     */
    public static void createTables(DataSource database) throws SQLException {
        LibraryVersions.requireOne();
        new Schema(database).create();
        try {
            Once.createTable(database);
        } catch (SQLException e) {
            // An application of 0.5.0 that may not create tables must still start.
            Relay.LOG.log(
                    System.Logger.Level.INFO, "ftq_once, which only once needs, was not created: " + e.getMessage());
        }
    }

    /**
     * Adds the columns that tables of earlier releases lack: those for a plain INSERT, and the owner. Their rows stay. It needs the right to alter the
     * table, and fails if it cannot lock the table within 3 seconds.
     */
    public static void addReadableColumns(DataSource database) throws SQLException {
        LibraryVersions.requireOne();
        new Schema(database).addColumns();
    }

    /**
     * Returns the label of the queue with this database's checkpoint, on which its relays need rights. Chooses the label if no relay has.
     *
     * @throws SQLException also if the database was copied or renamed, and still has the label of the original
     */
    public static Label checkpointQueue(DataSource database) throws SQLException {
        LibraryVersions.requireOne();
        IdentityTable.Identity identity = new OutboxTable(database).identity.read();
        if (identity.isCopied()) {
            throw new SQLException(
                    "the database still has the checkpoint of its original; run 'ftq outbox adopt' first");
        }
        return identity.checkpointQueue();
    }

    /**
     * Returns the SQL of {@link #createTables} and {@link #addReadableColumns}, for a migration tool. It can run more than once.
     *
     * @param database {@code postgresql}, {@code mysql}, {@code mariadb}, {@code sqlite} or {@code h2}
     * @throws IllegalArgumentException for any other name
     */
    public static String schema(String database) {
        return switch (database) {
            case "postgresql" -> Schema.script(Dialect.POSTGRESQL) + "\n" + OnceDialect.POSTGRESQL.script();
            case "mysql", "mariadb" -> Schema.script(Dialect.MYSQL) + "\n" + OnceDialect.MYSQL.script();
            case "h2" -> Schema.script(Dialect.H2) + "\n" + OnceDialect.H2.script();
            case "sqlite" -> Schema.script(Dialect.SQLITE) + "\n" + OnceDialect.SQLITE.script();
            default ->
                throw new IllegalArgumentException("the outbox has no tables for '" + database
                        + "'; name postgresql, mysql, mariadb, sqlite or h2");
        };
    }

    /** As {@link #push(Connection, Label, byte[], PushOptions)}, for a text without options. */
    public static void push(Connection transaction, String queue, String body) throws SQLException {
        push(transaction, Label.of(queue), Item.of(body), PushOptions.NONE);
    }

    /**
     * Adds a push to the connection's transaction. A delay begins when the item reaches the cluster.
     *
     * @throws IllegalArgumentException if the body exceeds 1 MiB, or the item is due in more than 366 days
     */
    public static void push(Connection transaction, Label queue, byte[] body, PushOptions options) throws SQLException {
        LibraryVersions.requireOne();
        NewRows.insert(transaction, NewRows.TABLE, new QueueCommand.Push(QueueRef.of(queue), List.of(body), options));
    }

    /**
     * Opens a batch if the connection's transaction commits. Members that are added to the outbox later arrive after it.
     *
     * @throws IllegalArgumentException if the batch has a parent
     */
    public static void openBatch(Connection transaction, BatchDefinition batch) throws SQLException {
        LibraryVersions.requireOne();
        NewRows.insert(transaction, NewRows.TABLE, new QueueCommand.OpenBatch(batch));
    }

    /** Closes a batch if the connection's transaction commits, after its members of this and all earlier transactions have arrived. */
    public static void closeBatch(Connection transaction, Label name) throws SQLException {
        LibraryVersions.requireOne();
        NewRows.insert(transaction, NewRows.TABLE, new QueueCommand.CloseBatch(name));
    }
}
