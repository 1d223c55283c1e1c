package org.ftqueue.spring;

import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.CallbackPreferringPlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/** Finds the transactions that join that of once, for {@link OnceIsolation}. Spring tells no listener of them. Thread-safe. */
final class JoiningTransactions {
    private JoiningTransactions() {}

    /** Returns false if the annotation names a manager whose database has no transaction on this thread. */
    static boolean mayJoin(TransactionAttribute declared, BeanFactory beans) {
        String qualifier = declared.getQualifier();
        return qualifier == null
                || qualifier.isEmpty()
                || mayJoin(BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier));
    }

    private static boolean mayJoin(TransactionManager manager) {
        return !(manager instanceof ResourceTransactionManager local)
                || TransactionSynchronizationManager.hasResource(local.getResourceFactory());
    }

    /** Wraps the manager of each template with an isolation level that is this bean, or in one of its fields. */
    static void watchTemplatesOf(Object bean, String name) {
        watch(bean, name);
        try {
            ReflectionUtils.doWithFields(
                    bean.getClass(),
                    field -> watch(field.get(bean), name + "." + field.getName()),
                    field -> TransactionOperations.class.isAssignableFrom(field.getType()) && field.trySetAccessible());
        } catch (IllegalStateException missingClass) {
            LogFactory.getLog(FtqWorker.class).debug("cannot read the fields of the bean " + name, missingClass);
        }
    }

    private static void watch(@Nullable Object candidate, String name) {
        if (candidate instanceof TransactionTemplate template
                && template.getIsolationLevel() != TransactionDefinition.ISOLATION_DEFAULT) {
            PlatformTransactionManager manager = template.getTransactionManager();
            if (manager != null
                    && !(manager instanceof Watched
                            || manager instanceof CallbackPreferringPlatformTransactionManager)) {
                template.setTransactionManager(new Watched(manager, "the TransactionTemplate " + name));
            }
        }
    }

    private record Watched(PlatformTransactionManager manager, String name) implements PlatformTransactionManager {
        @Override
        public TransactionStatus getTransaction(@Nullable TransactionDefinition asked) {
            if (asked != null && RunningJob.onThisThread().isPresent() && mayJoin(manager)) {
                OnceAttempts.ofThisTransaction().ifPresent(once -> once.joins(name, asked));
            }
            return manager.getTransaction(asked);
        }

        @Override
        public void commit(TransactionStatus transaction) {
            manager.commit(transaction);
        }

        @Override
        public void rollback(TransactionStatus transaction) {
            manager.rollback(transaction);
        }
    }
}
