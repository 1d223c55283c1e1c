package org.ftqueue.spring;

import java.sql.Connection;
import java.sql.SQLException;
import org.ftqueue.outbox.once.OnceTransactions;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs the last steps of once around Spring's commit. Confined to the transaction's thread. */
record OnceCommit(OnceTransactions.Steps steps, Connection connection) implements TransactionSynchronization {
    /** Returns whether a once has begun this thread's transaction, which must exist. */
    static boolean ownsThisTransaction() {
        return TransactionSynchronizationManager.getSynchronizations().stream().anyMatch(OnceCommit.class::isInstance);
    }

    /** Runs the work in this thread's transaction. The outcome is stored after the work's own listeners, which may add to it. */
    void work(TransactionStatus transaction) throws Exception {
        TransactionSynchronizationManager.registerSynchronization(this);
        RunningJob.callInOnce(() -> steps.work(connection));
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                // JPA would call the listeners of entities only in the commit.
                transaction.flush();
                AfterCommit.runEarly();
                try {
                    steps.beforeCommit(connection);
                } catch (SQLException e) {
                    // Spring would not roll back at a TransactionException.
                    throw new IllegalStateException(e.getMessage(), e);
                }
            }
        });
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
        try {
            steps.afterCommit(connection);
        } catch (SQLException e) {
            throw new TransactionSystemException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public void afterCompletion(int status) {
        steps.afterWrites();
    }
}
