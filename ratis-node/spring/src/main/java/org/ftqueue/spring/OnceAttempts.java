package org.ftqueue.spring;

import java.sql.Connection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.client.WorkItem;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Undoes a failed attempt inside the transaction of once. A savepoint does that for plain JDBC. It cannot undo the entities of JPA or a
 * published event, so with those the whole transaction fails, and the queue retries the job. Confined to the transaction's thread.
 */
final class OnceAttempts implements TransactionSynchronization {
    private static final Log LOG = LogFactory.getLog(FtqWorker.class);

    private final WorkItem item;
    private final TransactionStatus transaction;
    private final boolean plainJdbc;
    private final OnceIsolation isolation;
    private final Connection connection;
    private final DataSource database;

    /** From which a routing DataSource has taken the connection. */
    private final Optional<DataSource> route;

    private @Nullable IllegalStateException failure;
    private @Nullable IllegalStateException refusal;
    private @Nullable Undone undone;
    private @Nullable Begun lastBegun;

    /** One call of a transactional method, and the exceptions that its {@code noRollbackFor} names. */
    private record Begun(String method, Predicate<Throwable> keepsWritesAt) {}

    /** An attempt that was rolled back to its savepoint. */
    private record Undone(String method, Throwable thrown) {}

    OnceAttempts(
            WorkItem item,
            TransactionStatus transaction,
            boolean plainJdbc,
            OnceIsolation isolation,
            Connection connection,
            DataSource database) {
        this.database = database;
        this.route = Routing.targetOf(database);
        this.isolation = isolation;
        this.connection = connection;
        this.item = item;
        this.transaction = transaction;
        this.plainJdbc = plainJdbc;
    }

    /** Returns empty unless once has begun this thread's transaction. */
    static Optional<OnceAttempts> ofThisTransaction() {
        return AfterCommit.inTransaction()
                ? TransactionSynchronizationManager.getSynchronizations().stream()
                        .filter(OnceAttempts.class::isInstance)
                        .map(OnceAttempts.class::cast)
                        .findAny()
                : Optional.empty();
    }

    /** Runs one attempt of a retried method. */
    @Nullable
    Object run(MethodInvocation attempt) throws Throwable {
        throwIfFailed();
        Object savepoint = plainJdbc && !transaction.isRollbackOnly() ? transaction.createSavepoint() : null;
        long listeners = listeners();
        String method = ClassUtils.getQualifiedMethodName(
                attempt.getMethod(), AopUtils.getTargetClass(Objects.requireNonNullElse(attempt.getThis(), attempt)));
        Begun begunBefore = lastBegun;
        Begun own = begunBefore != null && begunBefore.method().equals(method) ? begunBefore : null;
        TransactionUse use = new TransactionUse();
        try {
            Object value = attempt.proceed();
            if (savepoint != null) {
                transaction.releaseSavepoint(savepoint);
            }
            return value;
        } catch (Throwable thrown) {
            if (own != null && own.keepsWritesAt().test(thrown)) {
                throw thrown;
            }
            if (savepoint != null && listeners == listeners() && rollsBackTo(savepoint)) {
                undone = new Undone(method, thrown);
            } else if (own == null
                    && !use.hasOccurred()
                    && Objects.equals(begunBefore, lastBegun)
                    && !AnnotatedElementUtils.hasAnnotation(attempt.getMethod(), FtqWorker.class)) {
                // Such as the client of a web service, whose fallback must not fail the job.
                LOG.warn("an attempt of " + method + " has failed inside the once of job " + item.id()
                        + "; any changes that it has made to loaded entities stay, unless it is @Transactional");
            } else if (failure == null) {
                failure = new IllegalStateException(
                        "an attempt of " + attempt.getMethod().getName()
                                + " has failed inside once, and cannot be undone by itself;"
                                + " nothing is committed, and the queue retries the job",
                        thrown);
            }
            throw thrown;
        } finally {
            use.close();
        }
    }

    /** Returns whether the call of this method that has thrown is rolled back already, so that its transaction can go on. */
    boolean hasUndone(String method, Throwable thrown) {
        return new Undone(method, thrown).equals(undone);
    }

    /** Notes a call of a transactional method. */
    void begins(String method, Predicate<Throwable> keepsWritesAt) {
        lastBegun = new Begun(method, keepsWritesAt);
    }

    /** Throws, and fails the whole transaction, if this method needs a stricter isolation level or another tenant. */
    void joins(String method, TransactionDefinition asked) {
        try {
            isolation.check(method, asked, connection);
            checkRoute(method, asked);
        } catch (IllegalStateException e) {
            refusal = e;
            throw e;
        }
    }

    /** A method that only reads may be meant for a replica. */
    private void checkRoute(String method, TransactionDefinition asked) {
        if (!isolation.isDeclared()
                && !asked.isReadOnly()
                && OnceIsolation.joins(asked)
                && !isInTransactionalMethod()
                && !route.equals(Routing.targetOf(database))) {
            throw new IllegalStateException(
                    method + " is routed to another database than the transaction of once, which"
                            + " it would join; nothing is committed. Choose the tenant in an aspect around the worker's"
                            + " method, or before FtqTemplate.once");
        }
    }

    private static boolean isInTransactionalMethod() {
        try {
            TransactionAspectSupport.currentTransactionStatus();
            return true;
        } catch (NoTransactionException none) {
            return false;
        }
    }

    /** Throws an exception that the method has not seen, so that the delivery fails with it whatever an aspect catches. */
    void throwIfRefused() {
        if (refusal != null) {
            throw new IllegalStateException(refusal.getMessage());
        }
    }

    void throwIfFailed() {
        throwIfRefused();
        if (failure != null) {
            throw failure;
        }
    }

    /** Spring's own error would name neither once nor a remedy. */
    void throwIfRollbackOnly() {
        if (transaction.isRollbackOnly()) {
            throw new UnexpectedRollbackException("the transaction of once is marked for a rollback, so nothing is"
                    + " committed: the method has called setRollbackOnly, or has caught the exception of a service that"
                    + " joins this transaction. Decide before you write, give that service noRollbackFor, or call"
                    + " FtqTemplate.once around each part");
        }
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        throwIfFailed();
    }

    private boolean rollsBackTo(Object savepoint) {
        try {
            transaction.rollbackToSavepoint(savepoint);
            return true;
        } catch (TransactionException lostAtADeadlock) {
            return false;
        }
    }

    /** Our own callbacks follow savepoints. */
    private static long listeners() {
        return TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(each -> !each.getClass().getPackageName().equals(OnceAttempts.class.getPackageName()))
                .count();
    }
}
