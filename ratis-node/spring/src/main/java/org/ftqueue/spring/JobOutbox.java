package org.ftqueue.spring;

import java.sql.SQLException;
import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.outbox.relay.Relay;

/** The outbox as the other beans see it. They must not name its implementation, which cannot be loaded without spring-jdbc. Thread-safe. */
interface JobOutbox {
    /** Returns one relay for each database. */
    List<Relay> relays();

    /** Starts the relays that do not run yet. Does not block. */
    void startRelays();

    /** Counts the rows of all databases. Blocks. */
    Relay.Backlog backlog() throws SQLException;

    /**
     * Adds a row to the transaction of this thread. In a callback after that transaction, or after a read-only one, the row commits by itself. Blocks.
     *
     * @return false, without a row, anywhere else
     */
    boolean add(QueueCommand command);

    /** Commits a row in a transaction of its own. Blocks. */
    void addAlone(QueueCommand command);

    /** Waits for a second for the committed rows that a push with these options must not overtake. Returns false if some are left. */
    boolean awaitEarlierRows(Label queue, PushOptions options);

    /** Blocks until the committed rows of a batch are in the cluster, or throws {@link IllegalStateException}. Not for a transaction. */
    void awaitBatch(Label name);

    /** Deletes the rows that have committed since the test kit has started. For tests. Blocks. */
    void purge();
}
