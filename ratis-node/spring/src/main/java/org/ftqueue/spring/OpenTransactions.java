package org.ftqueue.spring;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The database transactions that Spring has bound to this thread. Each stays bound until its last callback has run. */
final class OpenTransactions {
    private OpenTransactions() {}

    /** Returns the DataSource under which Spring binds the transactions of this bean. */
    static DataSource target(DataSource bean) {
        return bean instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : bean;
    }

    /** Returns that of a database. Spring also binds a connection that is only used during another transaction, and never commits it. */
    static Optional<ConnectionHolder> of(DataSource database) {
        // Only a transaction manager, such as JPA's, binds a connection that is not marked as synchronized.
        return TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder
                        && (!holder.isSynchronizedWithTransaction() || new JdbcProbe(database).hasTransaction())
                ? Optional.of(holder)
                : Optional.empty();
    }

    static boolean anyExcept(DataSource database) {
        Optional<ConnectionHolder> own = of(database);
        return List.copyOf(TransactionSynchronizationManager.getResourceMap().keySet()).stream()
                .filter(DataSource.class::isInstance)
                .map(key -> of((DataSource) key))
                .anyMatch(other -> other.isPresent() && !other.equals(own));
    }

    /** Returns whether no other database or broker has a transaction on this thread, so that the one which ends is that of this database. */
    static boolean isOnlyResource(DataSource database) {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(ResourceHolderSupport.class::isInstance)
                .allMatch(holder -> holder.equals(TransactionSynchronizationManager.getResource(database))
                        || holder.getClass().getName().startsWith("org.springframework.orm."));
    }

    /** Spring tells this only to subclasses. */
    private static final class JdbcProbe extends DataSourceTransactionManager {
        private static final long serialVersionUID = 1;

        JdbcProbe(DataSource database) {
            super(database);
        }

        boolean hasTransaction() {
            return isExistingTransaction(doGetTransaction());
        }
    }
}
