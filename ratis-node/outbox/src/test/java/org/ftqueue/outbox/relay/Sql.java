package org.ftqueue.outbox.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** Runs the statements of a test. Each method returns the first column of the result, if there is one. */
public final class Sql {
    private Sql() {}

    static void dropOutbox(DataSource database) throws SQLException {
        run(database, "DROP TABLE IF EXISTS ftq_outbox");
        run(database, "DROP TABLE IF EXISTS ftq_outbox_identity");
    }

    static boolean isSqlite(DataSource database) throws SQLException {
        return new Statements(database).dialect() == Dialect.SQLITE;
    }

    public static List<String> run(DataSource database, String sql, Object... parameters) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return run(connection, sql, parameters);
        }
    }

    public static List<String> run(Connection connection, String sql, Object... parameters) throws SQLException {
        List<String> column = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            if (statement.execute()) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    column.add(rows.getString(1));
                }
            }
        }
        return column;
    }
}
