package org.ftqueue.spring;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The connection that a thread keeps outside a transaction, as a request does under JPA's open-in-view. Threads that each waited for a
 * second one would exhaust the pool.
 */
final class HeldConnection {
    private static final boolean HAS_JPA = ClassUtils.isPresent(
                    "org.springframework.orm.jpa.EntityManagerHolder", HeldConnection.class.getClassLoader())
            && ClassUtils.isPresent("jakarta.persistence.EntityManager", HeldConnection.class.getClassLoader());

    private HeldConnection() {}

    /** Returns empty if the thread keeps none that may write. The caller must not close it. */
    static Optional<Connection> of(DataSource database) throws SQLException {
        if (OpenTransactions.of(database).isPresent()) {
            return Optional.empty();
        }
        Optional<Connection> held =
                TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder
                        ? Optional.of(holder.getConnection())
                        : HAS_JPA ? Jpa.connection(database) : Optional.empty();
        return held.isPresent() && !held.get().isClosed() && !held.get().isReadOnly() ? held : Optional.empty();
    }

    /** Is loaded only with JPA. */
    private static final class Jpa {
        static Optional<Connection> connection(DataSource database) throws SQLException {
            for (Map.Entry<Object, Object> bound :
                    TransactionSynchronizationManager.getResourceMap().entrySet()) {
                if (bound.getKey() instanceof EntityManagerFactoryInfo factory
                        && bound.getValue() instanceof EntityManagerHolder holder
                        && database.equals(factory.getDataSource())) {
                    EntityManager manager = holder.getEntityManager();
                    JpaDialect dialect = factory.getJpaDialect();
                    return dialect == null || manager.isJoinedToTransaction()
                            ? Optional.empty()
                            : Optional.ofNullable(dialect.getJdbcConnection(manager, false))
                                    .map(ConnectionHandle::getConnection);
                }
            }
            return Optional.empty();
        }
    }
}
