package org.ftqueue.it.process;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** A new SQL server on loopback, which a test has started. For one thread. */
public interface DatabaseServer extends AutoCloseable {
    /** Returns the JDBC URL, with the user. */
    String url();

    /** Returns a source without a pool. */
    DataSource dataSource();

    /** Ends all of its processes with SIGKILL, and returns when a new server has recovered. */
    void killAndRestart() throws IOException;

    /** Runs a query, and returns the first column of its first row. */
    default long number(String query) throws SQLException {
        try (Connection connection = dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    /** Ends the server, and deletes its files. */
    @Override
    void close();
}
