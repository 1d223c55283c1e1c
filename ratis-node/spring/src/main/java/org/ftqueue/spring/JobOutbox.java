package org.ftqueue.spring;

import java.sql.SQLException;
import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.outbox.OutboxRelay;

/** The outbox as the other beans see it. They must not name its implementation, which cannot be loaded without spring-jdbc. Thread-safe. */
interface JobOutbox {
    /** Returns one relay for each database. */
    List<OutboxRelay> relays();

    /** Starts the relays that do not run yet. Does not block. */
    void startRelays();

    /** Counts the rows of all databases. Blocks. */
    OutboxRelay.Backlog backlog() throws SQLException;

    /**
     * Adds a row to the transaction of this thread. In a callback after that transaction, the row commits by itself. Blocks.
     *
     * @return false, without a row, anywhere else
     */
    boolean add(QueueCommand command);

    /** Blocks until the committed rows of a batch are in the cluster, or throws {@link IllegalStateException}. Not for a transaction. */
    void awaitBatch(Label name);

    /** Deletes all committed rows. For tests. Blocks. */
    void purge();
}
