package org.ftqueue.spring;

import java.util.ArrayList;
import java.util.List;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.internal.worker.JobRun;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** An effect that waits in memory for its transaction. A rollback drops it, also one to an earlier savepoint. Confined to that thread. */
final class AfterCommit implements TransactionSynchronization {
    private static final Log LOG = LogFactory.getLog(FtqTemplate.class);

    private final String subject;
    private final Runnable effect;
    private final boolean raises;
    private final List<Object> laterSavepoints = new ArrayList<>();
    private boolean undone;
    private boolean committed;

    private AfterCommit(String subject, Runnable effect, boolean raises) {
        this.raises = raises;
        this.subject = subject;
        this.effect = effect;
    }

    /** Returns whether this thread has a transaction that still accepts callbacks. */
    static boolean inTransaction() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive();
    }

    /** Returns whether this thread runs the last callbacks of a transaction, whose connection it still holds. */
    static boolean isEnding() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isSynchronizationActive();
    }

    /** Adds an effect to this thread's transaction. {@code subject} names the effect in the log. */
    static void register(String subject, Runnable effect) {
        TransactionSynchronizationManager.registerSynchronization(new AfterCommit(subject, effect, false));
    }

    /** As {@link #register}, but a failure of the effect reaches the caller of the commit. Otherwise Spring only logs it. */
    static void registerRaising(String subject, Runnable effect) {
        TransactionSynchronizationManager.registerSynchronization(new AfterCommit(subject, effect, true));
    }

    /** Runs the effects of this thread's transaction now, for a caller that undoes them if the commit fails. */
    static void runEarly() {
        for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
            if (each instanceof AfterCommit waiting) {
                waiting.afterCompletion(STATUS_COMMITTED);
                waiting.undone = true;
            }
        }
    }

    /** Runs before the application's listeners, which may close a job's batch. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void savepoint(Object savepoint) {
        laterSavepoints.add(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        if (!laterSavepoints.contains(savepoint)) {
            undone = true;
            noteDropped();
        }
    }

    /** A service that a listener calls joins the transaction that has ended. Spring calls this for it, and then reports no status. */
    @Override
    public void afterCommit() {
        committed = true;
        if (raises && !undone) {
            undone = true;
            effect.run();
        }
    }

    @Override
    public void afterCompletion(int status) {
        if (!undone && (status == STATUS_COMMITTED || (status == STATUS_UNKNOWN && committed))) {
            effect.run();
            return;
        } else if (!undone && status == STATUS_UNKNOWN) {
            LOG.error(subject + " is dropped: it is unknown whether its transaction has committed");
        }
        noteDropped();
    }

    private void noteDropped() {
        if (effect instanceof JobRun.GatedChange change) {
            change.dropped().run();
        }
    }
}
