package org.ftqueue.it.process;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * One server of each database for the test classes of a JVM; it ends with the JVM. Each call empties its default database. A test that
 * changes the server's settings, or fails over, starts its own. Only for JUnit's main thread: a server ends with the thread that starts it.
 */
public final class SharedDatabases {
    private static Postgres postgres;
    private static MySql mariaDb;

    private SharedDatabases() {}

    public static Postgres postgres() throws IOException, SQLException {
        if (postgres == null) {
            postgres = closedAtExit(new Postgres());
        } else {
            run(
                    postgres.url().replace("/postgres?", "/template1?"),
                    "DROP DATABASE postgres WITH (FORCE)",
                    "CREATE DATABASE postgres");
        }
        return postgres;
    }

    public static MySql mariaDb() throws IOException, SQLException {
        if (mariaDb == null) {
            mariaDb = closedAtExit(new MySql());
        } else {
            run(mariaDb.url(), "SET lock_wait_timeout = 60", "DROP DATABASE shop", "CREATE DATABASE shop");
        }
        return mariaDb;
    }

    private static <T extends DatabaseServer> T closedAtExit(T server) {
        Runtime.getRuntime().addShutdownHook(new Thread(server::close, "stop-database"));
        return server;
    }

    private static void run(String url, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
