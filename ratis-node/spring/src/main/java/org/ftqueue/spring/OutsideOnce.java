package org.ftqueue.spring;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.client.WorkItem;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Warns of work that a once causes and its transaction does not cover. Such work can be intended, as an audit record is, so each worker
 * method logs each case only once. Thread-safe.
 */
final class OutsideOnce {
    private static final Log LOG = LogFactory.getLog(FtqWorker.class);

    /** The name of a programmatic transaction may differ in each job. */
    private static final int MOST_WARNINGS = 20;

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** Notes a new transaction that commits while the function of once runs. */
    void commits(WorkItem item, TransactionExecution transaction) {
        if (!transaction.isReadOnly()) {
            String name = transaction.getTransactionName();
            warn(
                    item,
                    "commits a separate transaction" + (name.isEmpty() ? "" : " in " + name)
                            + ", which a retry commits again; let it join the transaction of once, without"
                            + " REQUIRES_NEW, or make it safe to repeat");
        }
    }

    /** Looks at the listeners of this thread's transaction, which is that of once. */
    void checkListeners(WorkItem item) {
        if (TransactionSynchronizationManager.getSynchronizations().stream().anyMatch(OutsideOnce::runsAfterCommit)) {
            warn(
                    item,
                    "has a listener that runs after its commit, which a crash skips for good; give it"
                            + " phase = BEFORE_COMMIT, or push a job for its work");
        }
    }

    private static boolean runsAfterCommit(TransactionSynchronization callback) {
        // The class that Spring registers for an event listener is not public.
        Method phaseOf = ReflectionUtils.findMethod(callback.getClass(), "getTransactionPhase");
        if (phaseOf != null && phaseOf.trySetAccessible()) {
            Object phase = ReflectionUtils.invokeMethod(phaseOf, callback);
            return phase == TransactionPhase.AFTER_COMMIT || phase == TransactionPhase.AFTER_COMPLETION;
        }
        Method afterCommit = ReflectionUtils.findMethod(callback.getClass(), "afterCommit");
        return afterCommit != null
                && !(callback instanceof OnceCommit
                        || callback instanceof AfterCommit
                        || callback instanceof SpringOutbox.Commit)
                && !afterCommit.getDeclaringClass().getName().startsWith("org.springframework.");
    }

    private void warn(WorkItem item, String problem) {
        if (logged.size() < MOST_WARNINGS && logged.add(problem)) {
            LOG.warn("the once of job " + item.id() + " " + problem + ". This is logged once");
        }
    }
}
