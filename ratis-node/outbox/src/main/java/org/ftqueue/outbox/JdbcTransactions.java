package org.ftqueue.outbox;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.IdentityHashMap;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;

/** Runs each transaction on a connection of its own. Thread-safe. */
record JdbcTransactions(DataSource database) implements OnceTransactions {
    @Override
    public void commit(Steps steps) throws Exception {
        try (Connection connection = database.getConnection()) {
            boolean postgres = OnceDialect.of(connection) == OnceDialect.POSTGRESQL;
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(false);
            try {
                AtomicReference<SQLException> refusal = new AtomicReference<>();
                steps.work(guarded(connection, steps, refusal));
                SQLException swallowed = refusal.get();
                if (swallowed != null) {
                    throw swallowed;
                }
                steps.beforeCommit(connection);
                if (postgres) {
                    endOnPostgres(connection, "COMMIT");
                } else {
                    connection.commit();
                }
            } catch (Exception | Error failure) {
                try {
                    if (postgres) {
                        endOnPostgres(connection, "ROLLBACK");
                    } else {
                        connection.rollback();
                    }
                    // Only after a rollback, since this commits.
                    connection.setAutoCommit(autoCommit);
                } catch (SQLException broken) {
                    failure.addSuppressed(broken);
                }
                throw failure;
            }
            connection.setAutoCommit(autoCommit);
            steps.afterCommit(connection);
        }
    }

    @Override
    public boolean gatesResults() {
        return false;
    }

    /** The driver's own commit is a named statement, which fails behind PgBouncer. */
    private static void endOnPostgres(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            PgJdbc.requireReplicated(statement.getWarnings());
        }
    }

    /** Returns a connection with which an effect cannot end its transaction. */
    private static Connection guarded(Connection connection, Steps steps, AtomicReference<SQLException> lastRefusal) {
        IdentityHashMap<Object, Runnable> savepoints = new IdentityHashMap<>();
        SqlSavepoints inSql = new SqlSavepoints(steps);
        return (Connection) Proxy.newProxyInstance(
                JdbcTransactions.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                    boolean ends = switch (method.getName()) {
                        case "commit", "rollback" -> arguments == null;
                        case "setAutoCommit" -> (Boolean) arguments[0];
                        default -> false;
                    };
                    if (ends) {
                        SQLException refusal = new SQLException("an effect must not call " + method.getName()
                                + "; once commits its transaction when it returns, and rolls back when it throws");
                        lastRefusal.set(refusal);
                        throw refusal;
                    }
                    try {
                        return switch (method.getName()) {
                            case "close" -> null;
                            case "equals" -> proxy == arguments[0];
                            case "createStatement" -> inSql.plain((Statement) method.invoke(connection, arguments));
                            case "prepareStatement" ->
                                inSql.prepared((PreparedStatement) method.invoke(connection, arguments), (String)
                                        arguments[0]);
                            case "setSavepoint" -> {
                                Object savepoint = method.invoke(connection, arguments);
                                savepoints.put(savepoint, steps.savepoint());
                                if (arguments != null) {
                                    inSql.begin((String) arguments[0]);
                                }
                                yield savepoint;
                            }
                            case "rollback" -> {
                                method.invoke(connection, arguments);
                                savepoints.getOrDefault(arguments[0], () -> {}).run();
                                yield null;
                            }
                            default -> method.invoke(connection, arguments);
                        };
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }
}
