package org.ftqueue.outbox.once;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.ftqueue.outbox.relay.PgJdbc;
import org.ftqueue.outbox.relay.Statements;

/** Runs each transaction on a connection of its own. Thread-safe. */
public record JdbcTransactions(DataSource database) implements OnceTransactions {
    @Override
    public void commit(Steps steps) throws Exception {
        try (Connection connection = database.getConnection()) {
            boolean postgres = OnceDialect.of(connection) == OnceDialect.POSTGRESQL;
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(false);
            try {
                AtomicReference<SQLException> refusal = new AtomicReference<>();
                try {
                    steps.work(guarded(connection, refusal));
                } finally {
                    steps.afterWrites();
                }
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

    /** As {@link #commit}, for statements of FTQueue's own. */
    void run(Statements.Work<?> work) throws SQLException {
        try {
            commit(work::on);
        } catch (SQLException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new SQLException(e);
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
    private static Connection guarded(Connection connection, AtomicReference<SQLException> lastRefusal) {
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
                            default -> method.invoke(connection, arguments);
                        };
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }
}
