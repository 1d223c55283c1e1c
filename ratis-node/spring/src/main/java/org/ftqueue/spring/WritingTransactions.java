package org.ftqueue.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Counts the transactions of each thread that may write. Spring shows only the innermost, and not those that it has suspended. */
final class WritingTransactions implements TransactionExecutionListener {
    private static final ThreadLocal<Integer> OPEN = new ThreadLocal<>();

    /** Returns whether this thread has one whose commit or rollback has not begun. */
    static boolean anyOpen() {
        return OPEN.get() != null;
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure == null
                && transaction.isNewTransaction()
                && !transaction.isReadOnly()
                && AfterCommit.inTransaction()) {
            add(1);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                private boolean ended;

                @Override
                public void beforeCompletion() {
                    add(ended ? 0 : -1);
                    ended = true;
                }
            });
        }
    }

    private static void add(int change) {
        Integer before = OPEN.get();
        int open = (before == null ? 0 : before) + change;
        if (open > 0) {
            OPEN.set(open);
        } else {
            OPEN.remove();
        }
    }
}
