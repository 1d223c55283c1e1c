package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;

/** Begins and ends the transactions of {@link Once}. For FTQueue's own libraries, not for applications. */
public interface OnceTransactions {
    /** Calls the steps in their order on this thread, with one connection. An exception before the commit rolls back. */
    void commit(Steps steps) throws Exception;

    /** Returns whether the item's gate knows these transactions, and lets their results pass before {@link Steps#beforeCommit}. */
    boolean gatesResults();

    /** Throws if the effect, which has ended in another schema, must not commit. */
    default void checkSwitch() {}

    /** The work of one transaction. */
    @FunctionalInterface
    interface Steps {
        /** Runs first in the transaction. */
        void work(Connection connection) throws Exception;

        /** The effect has set a savepoint. Returns what follows a rollback to it. */
        default Runnable savepoint() {
            return () -> {};
        }

        /** Runs after all code of the application that is part of the transaction. */
        default void beforeCommit(Connection connection) throws SQLException {}

        /** Runs directly after the commit, and throws if that may not be durable. */
        default void afterCommit(Connection connection) throws SQLException {}
    }
}
