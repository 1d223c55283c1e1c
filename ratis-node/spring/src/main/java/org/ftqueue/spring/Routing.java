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
    private static final Method KEY = Objects.requireNonNull(
            ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineCurrentLookupKey"));

    static {
        ReflectionUtils.makeAccessible(KEY);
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

    /** Returns the key by which this thread would be routed now; empty for the default, or if the DataSource refuses to tell. */
    static Optional<Object> keyOf(DataSource database) {
        try {
            return of(database).map(routing -> ReflectionUtils.invokeMethod(KEY, routing));
        } catch (RuntimeException withoutTenant) {
            return Optional.empty();
        }
    }
}
