package org.ftqueue.it.jobs;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.relay.Sql;
import org.sqlite.SQLiteDataSource;

/** The database in which all jobs write. Thread-safe. */
final class JobDatabase implements AutoCloseable {
    enum Vendor {
        SQLITE,
        POSTGRESQL,
        MARIADB
    }

    private final Vendor vendor;
    private final String url;
    private final Connection reader;

    /** The directory gets SQLite's file. */
    JobDatabase(Vendor vendor, Path directory) throws IOException, SQLException {
        this.vendor = vendor;
        this.url = switch (vendor) {
            case SQLITE -> "jdbc:sqlite:" + directory.resolve("jobs.db");
            case POSTGRESQL -> SharedDatabases.postgres().url();
            case MARIADB -> SharedDatabases.mariaDb().url();
        };
        reader = connect();
        if (vendor == Vendor.SQLITE) {
            Sql.run(reader, "PRAGMA journal_mode = WAL");
        }
        String counter = vendor == Vendor.SQLITE ? "INTEGER" : "SERIAL";
        Sql.run(reader, "CREATE TABLE writes (id " + counter + " PRIMARY KEY, job VARCHAR(40), name VARCHAR(40))");
        Sql.run(reader, "CREATE INDEX writes_by_job ON writes (job)");
        DataSource source = source(UnaryOperator.identity());
        Once.createTable(source);
        Once.removeDatabase(source);
    }

    /** Returns the JDBC URL. */
    String url() {
        return url;
    }

    /** Returns a source without a pool, which passes each new connection through this function. */
    DataSource source(UnaryOperator<Connection> wrapper) {
        DataSource rest = new SQLiteDataSource();
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> method.getName().equals("getConnection")
                        ? wrapper.apply(connect())
                        : method.invoke(rest, arguments));
    }

    private Connection connect() throws SQLException {
        Properties settings = new Properties();
        if (vendor == Vendor.SQLITE) {
            settings.setProperty("synchronous", "OFF");
            settings.setProperty("busy_timeout", Integer.toString(Waits.MILLIS));
        }
        return DriverManager.getConnection(url, settings);
    }

    /** Returns the names that the job in this queue has written. Those of one run are in the order of their commits. */
    List<String> writes(String queue) {
        return read("SELECT name FROM writes WHERE job = ? ORDER BY id", queue);
    }

    /** Returns the ids of the rows that wait in the outbox. */
    List<String> outbox() {
        return read("SELECT id FROM ftq_outbox");
    }

    private synchronized List<String> read(String query, Object... parameters) {
        try {
            return Sql.run(reader, query, parameters);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns when the transaction that has written for the job in this queue, if any, has ended. */
    void awaitWriter(String queue) {
        try (Connection connection = connect()) {
            switch (vendor) {
                case SQLITE -> Sql.run(connection, "BEGIN IMMEDIATE");
                case POSTGRESQL -> Sql.run(connection, "BEGIN; LOCK TABLE writes IN SHARE MODE; COMMIT");
                case MARIADB -> Sql.run(connection, "SELECT id FROM writes WHERE job = ? LOCK IN SHARE MODE", queue);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() throws SQLException {
        reader.close();
    }
}
