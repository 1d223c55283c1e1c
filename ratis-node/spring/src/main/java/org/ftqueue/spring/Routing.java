package org.ftqueue.spring;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ReflectionUtils;

/** Looks into a DataSource that chooses among others, as for tenants. Thread-safe. */
final class Routing {
    private static final Method TARGET = Objects.requireNonNull(
            ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineTargetDataSource"));

    static {
        ReflectionUtils.makeAccessible(TARGET);
    }

    private Routing() {}

    /** Returns empty unless this DataSource routes, or wraps one that does. */
    static Optional<AbstractRoutingDataSource> of(DataSource database) {
        DataSource inner = database;
        while (inner instanceof DelegatingDataSource proxy) {
            inner = proxy.getTargetDataSource();
        }
        return inner instanceof AbstractRoutingDataSource routing ? Optional.of(routing) : Optional.empty();
    }

    /** Returns the DataSource to which this thread would be routed now; empty if there is none, or this one does not route. */
    static Optional<Object> targetOf(DataSource database) {
        try {
            return of(database).map(routing -> ReflectionUtils.invokeMethod(TARGET, routing));
        } catch (RuntimeException withoutTenant) {
            return Optional.empty();
        }
    }
}
