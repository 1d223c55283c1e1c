package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.env.Clock;
import org.ftqueue.env.Randomness;
import org.ftqueue.wire.queue.QueueOps;

/** The outbox table in an application's PostgreSQL or H2 database. Thread-safe; all methods block. */
public final class Outbox {
    private static final Randomness TOKENS = Randomness.system();

    private Outbox() {}

    /** Creates the tables of the resource {@code org/ftqueue/outbox/schema.sql}, unless they exist. Several instances may do so at once. */
    public static void createTables(DataSource database) throws SQLException {
        new OutboxTable(database).create();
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
        long latestMillis = Clock.system().timeOfDayMillis() + PushOptions.MAX_MILLIS;
        if (options.dueAt().filter(due -> due.toEpochMilli() > latestMillis).isPresent()) {
            throw new IllegalArgumentException("an item is due in at most 366 days, not at "
                    + options.dueAt().orElseThrow());
        }
        OutboxTable.insert(
                transaction,
                TOKENS.bits64(),
                queue.toString(),
                QueueOps.encode(new QueueCommand.Push(QueueRef.of(queue), List.of(body), options)));
    }
}
