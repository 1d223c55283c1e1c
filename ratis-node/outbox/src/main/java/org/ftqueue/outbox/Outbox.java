package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.queue.QueueOps;

/** The outbox table in an application's PostgreSQL, MySQL, MariaDB, SQLite or H2 database. Thread-safe; all methods block. */
public final class Outbox {
    /** The name by which a connection finds the table on its own search path. */
    static final String TABLE = "ftq_outbox";

    private static final Randomness TOKENS = Randomness.system();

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
            OutboxRelay.LOG.log(
                    System.Logger.Level.INFO, "ftq_once, which only once needs, was not created: " + e.getMessage());
        }
    }

    /**
     * Adds the columns for a plain INSERT to tables of 0.4.0, unless they have them. Their rows stay. It needs the right to alter the
     * table, and fails if it cannot lock the table within 3 seconds.
     */
    public static void addReadableColumns(DataSource database) throws SQLException {
        LibraryVersions.requireOne();
        new Schema(database).addColumns();
    }

    /**
     * Returns the label of the queue with this database's checkpoint, on which its relays need rights. Chooses the label if no relay has;
     * the database then belongs to the cluster that gets a grant on that label, or in which you create the queue.
     *
     * @throws SQLException also if the database was copied or renamed, and still has the label of the original
     */
    public static Label checkpointQueue(DataSource database) throws SQLException {
        LibraryVersions.requireOne();
        OutboxTable.Identity identity = new OutboxTable(database).identity(Ownership::newLabel);
        if (identity.copied()) {
            throw new SQLException(
                    "the database still has the checkpoint of its original; in a copy, empty ftq_outbox and ftq_outbox_identity; after a rename, start a relay first");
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
        insert(transaction, TABLE, new QueueCommand.Push(QueueRef.of(queue), List.of(body), options));
    }

    /**
     * Opens a batch if the connection's transaction commits. Members that are added to the outbox later arrive after it.
     *
     * @throws IllegalArgumentException if the batch has a parent
     */
    public static void openBatch(Connection transaction, BatchDefinition batch) throws SQLException {
        LibraryVersions.requireOne();
        insert(transaction, TABLE, new QueueCommand.OpenBatch(batch));
    }

    /** Closes a batch if the connection's transaction commits, after its members of this and all earlier transactions have arrived. */
    public static void closeBatch(Connection transaction, Label name) throws SQLException {
        LibraryVersions.requireOne();
        insert(transaction, TABLE, new QueueCommand.CloseBatch(name));
    }

    /** Checks a push, or the opening or closing of a batch, and inserts it into the table of this name. Returns its token. */
    static long insert(Connection transaction, String table, QueueCommand command) throws SQLException {
        if (command instanceof QueueCommand.Push push) {
            check(push);
            String queue = push.queue() instanceof QueueRef.ByLabel named
                    ? named.label().toString()
                    : push.queue().toString();
            return insert(transaction, table, queue, push.options().batch(), command);
        } else if (command instanceof QueueCommand.OpenBatch open) {
            if (open.batch().parent().isPresent()) {
                throw new IllegalArgumentException(
                        "the parent of batch '" + open.batch().name()
                                + "' could finish before the outbox has opened it; open it outside the transaction");
            }
            return insert(
                    transaction,
                    table,
                    OutboxTable.NO_QUEUE,
                    Optional.of(open.batch().name()),
                    command);
        } else if (command instanceof QueueCommand.CloseBatch close) {
            return insert(transaction, table, OutboxTable.NO_QUEUE, Optional.of(close.name()), command);
        } else {
            throw new IllegalArgumentException("the outbox takes only pushes, and the opening and closing of batches");
        }
    }

    private static void check(QueueCommand.Push push) {
        long latestMillis = Clock.system().timeOfDayMillis() + PushOptions.MAX_MILLIS;
        Optional<Instant> late = push.options().dueAt().filter(due -> due.toEpochMilli() > latestMillis);
        if (late.isPresent()) {
            throw new IllegalArgumentException("an item is due in at most 366 days, not at " + late.get());
        }
        // A row must fit one command beside the checkpoint. Each body is stored with its length.
        long bytes = push.items().stream()
                .mapToLong(body -> Integer.BYTES + body.length)
                .sum();
        if (bytes > Integer.BYTES + Item.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the bodies of one push in a transaction have at most 1 MiB together; push them one by one");
        }
    }

    private static long insert(
            Connection transaction, String table, String queue, Optional<Label> batch, QueueCommand command)
            throws SQLException {
        long token = TOKENS.bits64();
        OutboxTable.insert(
                transaction,
                table,
                token,
                queue,
                batch.map(Label::toString).orElse(null),
                command instanceof QueueCommand.CloseBatch,
                QueueOps.encode(command));
        return token;
    }
}
