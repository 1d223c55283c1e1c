package org.ftqueue.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.ClassUtils;

/**
 * Makes a transaction that begins during a {@link RunningJob} roll back at a checked exception, and while the worker's interrupt is
 * pending. Spring would commit half of the job. Transactions of other threads keep Spring's rules. Thread-safe.
 */
final class JobRollbackRules implements BeanPostProcessor, PriorityOrdered, BeanFactoryAware {
    private static final TransactionExecutionListener NO_COMMIT_IF_INTERRUPTED = new TransactionExecutionListener() {
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            if (transaction.isNewTransaction()) {
                RunningJob.onThisThread().ifPresent(job -> job.checkCommit(transaction));
            }
        }
    };

    private @Nullable BeanFactory beans;

    @Override
    public void setBeanFactory(BeanFactory factory) {
        beans = factory;
    }

    /** Spring creates its interceptor as soon as it can make proxies, which is before it has the ordinary post-processors. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof TransactionAspectSupport interceptor) {
            TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
            if (source != null && !(source instanceof Source)) {
                interceptor.setTransactionAttributeSource(new Source(source, Objects.requireNonNull(beans)));
            }
        } else if (bean instanceof ConfigurableTransactionManager manager) {
            // The manager's own collection may be immutable.
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.add(NO_COMMIT_IF_INTERRUPTED);
            listeners.add(new WritingTransactions());
            manager.setTransactionExecutionListeners(listeners);
        }
        JoiningTransactions.watchTemplatesOf(bean, name);
        return bean;
    }

    private record Source(TransactionAttributeSource declared, BeanFactory beans)
            implements TransactionAttributeSource {
        @Override
        public boolean isCandidateClass(Class<?> type) {
            return declared.isCandidateClass(type);
        }

        @Override
        public @Nullable TransactionAttribute getTransactionAttribute(Method method, @Nullable Class<?> type) {
            TransactionAttribute rules = declared.getTransactionAttribute(method, type);
            if (rules == null || RunningJob.onThisThread().isEmpty()) {
                return rules;
            }
            String name = ClassUtils.getQualifiedMethodName(method, type);
            InJob inJob = new InJob(rules, name);
            OnceAttempts.ofThisTransaction().ifPresent(once -> {
                if (JoiningTransactions.mayJoin(rules, beans)) {
                    once.joins(name, rules);
                }
                once.begins(name, thrown -> !rules.rollbackOn(thrown) && inJob.isExempt(thrown));
            });
            return inJob;
        }
    }

    @SuppressWarnings("serial") // It lives for one call.
    private static final class InJob extends DelegatingTransactionAttribute {
        private final TransactionAttribute declared;
        private final String method;

        InJob(TransactionAttribute declared, String method) {
            super(declared);
            this.declared = declared;
            this.method = method;
        }

        @Override
        public boolean rollbackOn(Throwable thrown) {
            Optional<OnceAttempts> once = OnceAttempts.ofThisTransaction();
            if (once.filter(attempts -> attempts.hasUndone(method, thrown)).isPresent()) {
                return false;
            } else if (declared.rollbackOn(thrown)) {
                return true;
            }
            if (isExempt(thrown) || !beganTheTransaction()) {
                return false;
            }
            RunningJob.onThisThread().ifPresent(job -> job.rollsBack(method, thrown));
            return true;
        }

        /** Returns whether a rule, and not Spring's default, lets this exception commit. */
        private boolean isExempt(Throwable thrown) {
            return thrown instanceof RuntimeException
                    || thrown instanceof Error
                    || (declared instanceof RuleBasedTransactionAttribute rules
                            && rules.getRollbackRules().stream().anyMatch(rule -> rule.getDepth(thrown) >= 0));
        }

        /** A method that has joined a transaction leaves the decision to its caller, which may catch the exception and go on. */
        private static boolean beganTheTransaction() {
            try {
                return TransactionAspectSupport.currentTransactionStatus().isNewTransaction();
            } catch (NoTransactionException reactive) {
                return false;
            }
        }
    }
}
