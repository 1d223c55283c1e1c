package org.ftqueue.spring;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Label;
import org.springframework.transaction.support.TransactionSynchronization;

/** A push that waits in memory for its transaction. Confined to the transaction's thread. */
final class PushAfterCommit implements TransactionSynchronization {
    private static final System.Logger LOG = System.getLogger(FtqTemplate.class.getName());

    private final Label queue;
    private final Runnable push;
    private final List<Object> laterSavepoints = new ArrayList<>();
    private boolean undone;

    PushAfterCommit(Label queue, Runnable push) {
        this.queue = queue;
        this.push = push;
    }

    /** Runs before the application's listeners, which may close the job's batch. */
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
        undone |= !laterSavepoints.contains(savepoint);
    }

    @Override
    public void afterCompletion(int status) {
        if (undone || status == STATUS_ROLLED_BACK) {
            return;
        }
        if (status == STATUS_UNKNOWN) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "a job for queue '" + queue
                            + "' is not pushed: it is unknown whether its transaction has committed");
            return;
        }
        try {
            push.run();
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "a transaction has committed, but its job for queue '" + queue
                            + "' may be lost; the outbox prevents this",
                    e);
        }
    }
}
