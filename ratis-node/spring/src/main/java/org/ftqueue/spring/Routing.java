package org.ftqueue.spring;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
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
    private static Optional<AbstractRoutingDataSource> of(DataSource database) {
        DataSource inner = database;
        while (inner instanceof DelegatingDataSource proxy) {
            inner = proxy.getTargetDataSource();
        }
        try {
            // Libraries for tracing wrap the bean in a class of their own.
            return inner != null && inner.isWrapperFor(AbstractRoutingDataSource.class)
                    ? Optional.of(inner.unwrap(AbstractRoutingDataSource.class))
                    : Optional.empty();
        } catch (SQLException noWrapper) {
            return Optional.empty();
        }
    }

    /** Returns the targets of a DataSource that routes and lists them, or else the DataSource itself. */
    static List<DataSource> targetsOf(DataSource database) {
        try {
            AbstractRoutingDataSource routing = of(database).orElse(null);
            if (routing != null && !routing.getResolvedDataSources().isEmpty()) {
                return Stream.concat(
                                Stream.ofNullable(routing.getResolvedDefaultDataSource()),
                                routing.getResolvedDataSources().values().stream())
                        .flatMap(each -> targetsOf(each).stream())
                        .toList();
            }
        } catch (IllegalStateException unresolved) {
            // A subclass finds its targets in another way.
        }
        return List.of(database);
    }

    /** Returns the DataSource to which this thread would be routed now, which is this one unless it routes; empty if there is none. */
    static Optional<DataSource> targetOf(DataSource database) {
        try {
            AbstractRoutingDataSource routing = of(database).orElse(null);
            return routing == null
                    ? Optional.of(database)
                    : targetOf((DataSource) Objects.requireNonNull(ReflectionUtils.invokeMethod(TARGET, routing)));
        } catch (RuntimeException withoutTenant) {
            return Optional.empty();
        }
    }
}
