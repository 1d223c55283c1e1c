package org.ftqueue.spring;

import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.client.WorkItem;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionStatus;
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
    private final BiConsumer<String, TransactionDefinition> isolationCheck;
    /** The transactional methods whose checked exception has left their writes in the transaction. */
    private final Set<String> failedMethods = new HashSet<>();

    private @Nullable IllegalStateException failure;
    private @Nullable IllegalStateException tooWeak;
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
            BiConsumer<String, TransactionDefinition> isolationCheck) {
        this.isolationCheck = isolationCheck;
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
        Set<String> failedBefore = Set.copyOf(failedMethods);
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
                failedMethods.retainAll(failedBefore);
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

    /** Notes a transactional method that has joined this transaction and thrown a checked exception. */
    void hasFailed(String method) {
        failedMethods.add(method);
    }

    /** Notes a transactional call. Only warns of a retry that no annotation declares, since a loop may catch exceptions on purpose. */
    void begins(String method, Predicate<Throwable> keepsWritesAt) {
        lastBegun = new Begun(method, keepsWritesAt);
        if (failedMethods.remove(method) && failure == null) {
            LOG.warn("job " + item.id() + " calls " + method
                    + " again after its checked exception, and once commits the writes of both calls;"
                    + " if that is a retry, use @Retryable, or rollbackFor");
        }
    }

    /** Throws, and fails the whole transaction, if this method needs a stricter isolation level. */
    void joins(String method, TransactionDefinition asked) {
        try {
            isolationCheck.accept(method, asked);
        } catch (IllegalStateException e) {
            tooWeak = e;
            throw e;
        }
    }

    /** Throws an exception that the method has not seen, so that the delivery fails with it whatever an aspect catches. */
    void throwIfTooWeak() {
        if (tooWeak != null) {
            throw new IllegalStateException(tooWeak.getMessage());
        }
    }

    void throwIfFailed() {
        throwIfTooWeak();
        if (failure != null) {
            throw failure;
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
