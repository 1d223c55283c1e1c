package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Runs a relay's statements at READ COMMITTED. Each commits by itself, so a relay that freezes holds no lock. Thread-safe; all methods
 * block.
 */
final class Statements {
    static final int TIMEOUT_SECONDS = 30;

    /** The states of PostgreSQL, of MySQL, and of H2 with and without other tables. */
    private static final Set<String> NO_SUCH_TABLE = Set.of("42P01", "42S02", "42S04");

    private final DataSource database;
    private volatile @Nullable Dialect dialect;

    /** Reads the current row of a result. */
    @FunctionalInterface
    interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    @FunctionalInterface
    private interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    Statements(DataSource database) {
        this.database = database;
    }

    /** Throws if the database is not supported. */
    Dialect dialect() throws SQLException {
        Dialect known = dialect;
        if (known == null) {
            try (Connection connection = database.getConnection()) {
                known = Dialect.of(connection);
            }
            dialect = known;
        }
        return known;
    }

    void update(String sql, Object... parameters) throws SQLException {
        query(sql, row -> true, parameters);
    }

    void updateWithin(int timeoutSeconds, String sql) throws SQLException {
        connected(connection -> run(connection, timeoutSeconds, sql, row -> true));
    }

    /** As {@link #update}. When it returns, a crash cannot undo the commits of others that left the statement nothing to do. */
    void updateDurably(String sql, Object... parameters) throws SQLException {
        connected(connection -> {
            // A commit that changes a row flushes all earlier ones.
            if (run(connection, TIMEOUT_SECONDS, sql, row -> true, parameters).changed() == 0) {
                flushLog(connection);
            }
            return true;
        });
    }

    <T> List<T> query(String sql, Reader<T> reader, Object... parameters) throws SQLException {
        return connected(connection -> run(connection, TIMEOUT_SECONDS, sql, reader, parameters))
                .rows();
    }

    /** As {@link #query}. When it returns, a crash cannot undo the commits of these rows. */
    <T> List<T> queryDurable(String sql, Reader<T> reader, Object... parameters) throws SQLException {
        return connected(connection -> {
            List<T> rows =
                    run(connection, TIMEOUT_SECONDS, sql, reader, parameters).rows();
            if (!rows.isEmpty()) {
                flushLog(connection);
            }
            return rows;
        });
    }

    /**
     * InnoDB shows a commit to others before its redo log is on disk. A later commit flushes the log up to itself. It uses the same
     * connection, so no restart of the server lies between the two.
     */
    private void flushLog(Connection connection) throws SQLException {
        if (dialect() == Dialect.MYSQL) {
            run(connection, TIMEOUT_SECONDS, "UPDATE ftq_outbox_identity SET flushes = flushes + 1", row -> true);
        }
    }

    private record Answer<T>(List<T> rows, int changed) {}

    private <T> Answer<T> run(
            Connection connection, int timeoutSeconds, String sql, Reader<T> reader, Object... parameters)
            throws SQLException {
        if (dialect() == Dialect.MYSQL) {
            // For the next statement that uses a table. REPEATABLE READ would lock gaps, and READ UNCOMMITTED would see
            // rows that
            // roll back.
            execute(connection, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
        }
        try (PreparedStatement statement = connection.prepareStatement(dialect().ofRelay(sql))) {
            statement.setQueryTimeout(timeoutSeconds);
            for (int i = 0; i < parameters.length; i++) {
                if (parameters[i] instanceof String text) {
                    dialect().setText(statement, i + 1, text);
                } else {
                    statement.setObject(i + 1, parameters[i]);
                }
            }
            List<T> found = new ArrayList<>();
            boolean hasRows = statement.execute();
            int changed = statement.getUpdateCount();
            if (hasRows || statement.getMoreResults()) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        found.add(reader.read(rows));
                    }
                }
            }
            return new Answer<>(found, changed);
        } catch (SQLException e) {
            forgetIsolation(connection, e);
            throw e;
        }
    }

    /** A statement that fails before its transaction begins would leave the level to the pool's next user. */
    private void forgetIsolation(Connection connection, SQLException failure) {
        try {
            if (dialect() == Dialect.MYSQL) {
                execute(connection, "ROLLBACK");
            }
        } catch (SQLException broken) {
            failure.addSuppressed(broken);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private <T> T connected(Work<T> work) throws SQLException {
        Dialect known = dialect();
        try (Connection connection = database.getConnection()) {
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try {
                return work.on(connection);
            } catch (SQLException e) {
                throw explained(known, e);
            } finally {
                if (!autoCommit && !connection.isClosed()) {
                    connection.setAutoCommit(false);
                }
            }
        }
    }

    private static SQLException explained(Dialect dialect, SQLException failure) {
        if (dialect.isFromStandby(failure)) {
            return new SQLException(
                    Dialect.STANDBY
                            + ", whose rows may have been pushed already; give the relay connections to the primary",
                    failure);
        }
        if (NO_SUCH_TABLE.contains(String.valueOf(failure.getSQLState()))) {
            return new SQLSyntaxErrorException(
                    "the database lacks ftq_outbox or ftq_outbox_identity; create them with 'ftq outbox create-tables'",
                    failure.getSQLState(),
                    failure.getErrorCode(),
                    failure);
        }
        return failure;
    }
}
