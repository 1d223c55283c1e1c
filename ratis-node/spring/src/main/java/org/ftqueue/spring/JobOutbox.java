package org.ftqueue.spring;

import java.sql.Connection;
import java.sql.SQLException;
import org.ftqueue.api.Label;
import org.ftqueue.outbox.OutboxRelay;

/** The outbox as the other beans see it. They must not name its implementation, which cannot be loaded without spring-jdbc. Thread-safe. */
interface JobOutbox {
    OutboxRelay relay();

    /** Adds a row to the transaction of this thread. Blocks. */
    void write(Row row);

    /** Blocks until the committed rows of a batch are in the cluster, or throws {@link IllegalStateException}. Not for a transaction. */
    void awaitBatch(Label name);

    /** Deletes all committed rows. For tests. Blocks. */
    void purge();

    /** A call of {@link org.ftqueue.outbox.Outbox}. */
    @FunctionalInterface
    interface Row {
        void insert(Connection transaction) throws SQLException;
    }
}
