package org.ftqueue.outbox.once;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Begins and ends the transactions of {@link Once}. For FTQueue's own libraries, not for applications.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public interface OnceTransactions {
    /** Calls the steps in their order on this thread, with one connection. An exception before the commit rolls back. */
    void commit(Steps steps) throws Exception;

    /** Returns whether the item's gate knows these transactions, and lets their results pass before {@link Steps#beforeCommit}. */
    boolean gatesResults();

    /** Returns whether the innermost transaction of this thread is that of {@link #commit}. If not, a push first passes the item's gate. */
    default boolean isCurrent() {
        return true;
    }

    /** Returns the DataSource to which {@code database} routes this thread. Tenants can differ in no more than their user. */
    default DataSource target(DataSource database) {
        return database;
    }

    /** Throws if the effect, which has ended in another schema, must not commit. */
    default void checkSwitch() {}

    /** The work of one transaction. */
    @FunctionalInterface
    interface Steps {
        /** Runs first in the transaction. */
        void work(Connection connection) throws Exception;

        /** Runs after all code of the application that is part of the transaction. */
        default void beforeCommit(Connection connection) throws SQLException {}

        /** Runs when the transaction takes no more statements, before any hook of its end. {@link #afterCommit} includes it. */
        default void afterWrites() {}

        /** Runs directly after the commit, and throws if that may not be durable. */
        default void afterCommit(Connection connection) throws SQLException {}
    }
}
