package org.ftqueue.outbox.relay;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Uses features of PostgreSQL's driver that JDBC lacks. The driver is the application's, so this takes reflection. Thread-safe. */
public final class PgJdbc {
    /** An expression after which this transaction's warnings reach the client, whatever the session has set. */
    public static final String SHOW_WARNINGS = "set_config('client_min_messages', 'warning', true)";

    private static final String COMPLETION_UNKNOWN = "40003";

    /** The driver's method, as the loader of a statement's class sees it. */
    private static final ClassValue<Optional<Method>> SET_PREPARE_THRESHOLD = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> statement) {
            try {
                return Optional.of(Class.forName("org.postgresql.PGStatement", false, statement.getClassLoader())
                        .getMethod("setPrepareThreshold", int.class));
            } catch (ReflectiveOperationException anotherDriver) {
                return Optional.empty();
            }
        }
    };

    /** The answers of {@link #adaptToPooler}, by the driver's connection. */
    private static final Map<Connection, Boolean> BEHIND_POOLER = Collections.synchronizedMap(new WeakHashMap<>());

    private PgJdbc() {}

    /**
     * Sets {@code prepareThreshold=0} on a connection to a pooler, where the driver's own commit would fail as a named statement. Returns
     * false if the connection is known to lead straight to the server. The first call for a connection runs a query.
     */
    public static boolean adaptToPooler(Connection pooled) throws SQLException {
        // A proxy of Spring unwraps to itself, but its metadata is that of the pool's connection.
        Connection connection = pooled.getMetaData().getConnection().unwrap(Connection.class);
        Boolean behind = BEHIND_POOLER.get(connection);
        if (behind == null) {
            behind = adapt(connection);
            BEHIND_POOLER.put(connection, behind);
        }
        return behind;
    }

    /** A pooler greets its clients with a process id of its own. */
    private static boolean adapt(Connection connection) throws SQLException {
        try {
            Object greeting = connection.getClass().getMethod("getBackendPID").invoke(connection);
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
                if (row.next() && greeting.equals(row.getInt(1))) {
                    return false;
                }
            }
            connection.getClass().getMethod("setPrepareThreshold", int.class).invoke(connection, 0);
            return true;
        } catch (ReflectiveOperationException anotherDriver) {
            return true;
        }
    }

    /**
     * Keeps the driver from preparing this statement under a name. Behind PgBouncer the next transaction runs in another session, where
     * that name is unknown or means another statement. Does nothing with other drivers.
     */
    public static void withoutServerName(Statement statement) throws SQLException {
        Method method = SET_PREPARE_THRESHOLD
                .get(statement.unwrap(Statement.class).getClass())
                .orElse(null);
        if (method != null && statement.isWrapperFor(method.getDeclaringClass())) {
            try {
                method.invoke(statement.unwrap(method.getDeclaringClass()), 0);
            } catch (ReflectiveOperationException e) {
                throw new SQLException("the driver refuses prepareThreshold=0", e);
            }
        }
    }

    /**
     * Throws if a commit's wait for the synchronous standby was cancelled. PostgreSQL reports that as success with a warning.
     *
     * @param warnings of the statement or connection that has committed; null for none
     */
    public static void requireReplicated(@Nullable SQLWarning warnings) throws SQLException {
        for (SQLWarning warning = warnings; warning != null; warning = warning.getNextWarning()) {
            if (isOfCancelledWait(warning)) {
                throw new SQLTransientException(
                        "the synchronous standby has not confirmed a commit; check pg_stat_replication on the primary",
                        COMPLETION_UNKNOWN,
                        warning);
            }
        }
    }

    /** The warning has no SQLSTATE of its own, and its text is translated. It names the server's function, though. */
    private static boolean isOfCancelledWait(SQLWarning warning) {
        try {
            Object fields =
                    warning.getClass().getMethod("getServerErrorMessage").invoke(warning);
            return "SyncRepWaitForLSN"
                    .equals(fields.getClass().getMethod("getRoutine").invoke(fields));
        } catch (ReflectiveOperationException anotherDriver) {
            return String.valueOf(warning.getMessage()).contains("wait for synchronous replication");
        }
    }
}
