package org.ftqueue.spring;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.Label;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.JobRun;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The call of a worker method on this thread, as its transactions see it. Confined to that thread. */
final class RunningJob {
    private static final Log LOG = LogFactory.getLog(FtqWorker.class);
    private static final ThreadLocal<RunningJob> CURRENT = new ThreadLocal<>();

    private final WorkItem item;

    /** The batches, other than the item's own, that must still be open when the job is acknowledged. */
    private final Set<Label> joined = new HashSet<>();

    /** Marks a transaction that began before the job and outlasts it: that of a test which runs jobs on its own thread. */
    private @Nullable TransactionSynchronization surrounding;

    /** Fails the job even if the method, or Spring around a callback, has caught it. */
    private @Nullable RuntimeException failure;

    /** Describes the last rollback where Spring's own rules would have committed. */
    private @Nullable String addedRollback;

    private final OutsideOnce outsideOnce;
    private boolean inOnce;

    /** Is true longer than {@link #inOnce}: until the listeners of that transaction have run. */
    private boolean holdsOnce;

    private RunningJob(WorkItem item, OutsideOnce outsideOnce) {
        this.item = item;
        this.outsideOnce = outsideOnce;
        if (AfterCommit.inTransaction()) {
            surrounding = new TransactionSynchronization() {};
            TransactionSynchronizationManager.registerSynchronization(surrounding);
        }
    }

    static Optional<RunningJob> onThisThread() {
        return Optional.ofNullable(CURRENT.get());
    }

    WorkItem item() {
        return item;
    }

    /** Returns the handler, with {@link JobRollbackRules} for its transactions, and with results that follow them. */
    static WorkHandler around(WorkHandler handler) {
        AtomicBoolean warned = new AtomicBoolean();
        OutsideOnce outsideOnce = new OutsideOnce();
        return item -> {
            RunningJob job = new RunningJob(followingTransactions(item), outsideOnce);
            JobRun.of(item).refuseCheckpointsWhile(() -> AfterCommit.isEnding() || inOwnTransaction());
            CURRENT.set(job);
            try {
                handler.handle(item);
            } finally {
                CURRENT.remove();
            }
            if (job.failure != null) {
                throw job.failure;
            }
            if (job.addedRollback != null && !warned.getAndSet(true)) {
                LOG.warn("job " + item.id() + " is done, but " + job.addedRollback
                        + "; in a job, every exception rolls back unless noRollbackFor names it");
            }
        };
    }

    /** Returns the item, whose results now count only if the transaction in which they are added commits. Any thread. */
    static WorkItem followingTransactions(WorkItem item) {
        item.passResultsThrough(result -> {
            if (inOwnTransaction()) {
                AfterCommit.register("a result of job " + item.id(), failingItsJob(result));
            } else {
                result.run();
            }
        });
        return item;
    }

    /** At the commit of a transaction inside once, a push becomes a row. That can fail, and Spring would only log it. */
    private static Runnable failingItsJob(Runnable result) {
        Runnable change = () -> {
            try {
                result.run();
            } catch (RuntimeException e) {
                onThisThread().ifPresent(job -> job.failure = e);
                throw e;
            }
        };
        return result instanceof JobRun.GatedChange gated ? new JobRun.GatedChange(change, gated.dropped()) : change;
    }

    /** Returns whether this thread has a transaction, other than that of a test around the job. */
    static boolean inOwnTransaction() {
        return AfterCommit.inTransaction()
                && onThisThread().filter(RunningJob::isInSurrounding).isEmpty();
    }

    private boolean isInSurrounding() {
        return surrounding != null
                && TransactionSynchronizationManager.getSynchronizations().contains(surrounding);
    }

    /** Throws if the worker's interrupt is pending: the job will not be acknowledged, and may have skipped some of its steps. Also throws if a once has lost a push. */
    void checkCommit(TransactionExecution transaction) {
        if (item.wasInterrupted() && Thread.currentThread().isInterrupted()) {
            failure = new CancellationException("the job was interrupted, so its transaction is rolled back");
            throw failure;
        } else if (holdsOnce && failure != null) {
            throw failure;
        }
        if (inOnce) {
            outsideOnce.commits(item, transaction);
        }
    }

    /** Runs the whole transaction of a once. */
    static void holdingOnce(FtqTemplate.Work transaction) throws Exception {
        Optional<RunningJob> job = onThisThread();
        job.ifPresent(running -> running.holdsOnce = true);
        try {
            transaction.run();
        } finally {
            job.ifPresent(running -> running.holdsOnce = false);
        }
    }

    boolean holdsOnce() {
        return holdsOnce;
    }

    /** Calls the function of a once in this thread's transaction, and warns of the work that this does not cover. */
    static void callInOnce(FtqTemplate.Work function) throws Exception {
        RunningJob job = CURRENT.get();
        if (job == null) {
            function.run();
            return;
        }
        job.inOnce = true;
        try {
            function.run();
        } finally {
            job.inOnce = false;
        }
        job.outsideOnce.checkListeners(job.item);
    }

    /** Notes that a result is a member of this batch. */
    void addsTo(Label batch) {
        if (!item.batch().equals(Optional.of(batch))) {
            joined.add(batch);
        }
    }

    /** Throws if a close that does not wait for the acknowledgement would overtake the job's results. */
    void checkClose(Label batch) {
        if (joined.contains(batch)) {
            throw new IllegalStateException("batch '" + batch
                    + "' would be closed before the results of this job join it; call closeBatch with the WorkItem");
        }
    }

    /** Notes that a transaction rolls back at a checked exception. */
    void rollsBack(String method, Throwable why) {
        addedRollback = "the transaction of " + method + " has rolled back at "
                + why.getClass().getName();
    }
}
