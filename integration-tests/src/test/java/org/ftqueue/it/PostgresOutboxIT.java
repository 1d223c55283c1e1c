package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxCases;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** The outbox on PostgreSQL. */
class PostgresOutboxIT extends OutboxCases {
    private static Postgres postgres;
    private static HikariDataSource pool;

    @BeforeAll
    static void start() throws IOException {
        postgres = new Postgres();
        pool = new HikariDataSource();
        pool.setDataSource(postgres.dataSource());
    }

    @AfterAll
    static void stop() {
        pool.close();
        postgres.close();
    }

    @Override
    protected DataSource database() {
        return pool;
    }

    @Test
    void severalInstancesStartAtOnceOnAnEmptyDatabase() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (InMemoryFtq ftq = new InMemoryFtq();
                Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            Callable<Boolean> instance = () -> {
                Outbox.createTables(pool);
                new OutboxRelay(pool, ftq.client()).flush();
                return true;
            };
            for (int round = 1; round <= 10; round++) {
                statement.execute("DROP TABLE ftq_outbox, ftq_outbox_identity");
                for (Future<Boolean> started : threads.invokeAll(Collections.nCopies(4, instance))) {
                    started.get();
                }
                assertThat(ftq.client().listDetails("*", 0, 100).join().queues())
                        .hasSize(round);
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void nothingOfTheOutboxCommitsAsynchronously() throws Exception {
        PGSimpleDataSource database = newDatabase("hasty", "template0");
        database.setOptions("-c synchronous_commit=off");
        execute(
                database,
                "CREATE FUNCTION durable() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
                        + " ASSERT current_setting('synchronous_commit') = 'on', 'a crash can undo this ' || TG_OP; RETURN NULL; END $$");
        for (String table : List.of("ftq_outbox", "ftq_outbox_identity")) {
            execute(
                    database,
                    "CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT OR UPDATE OR DELETE ON " + table
                            + " INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION durable()");
        }
        try (InMemoryFtq ftq = new InMemoryFtq();
                Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            ftq.create("jobs");
            Outbox.push(connection, "jobs", "a");
            new OutboxRelay(database, ftq.client()).flush();
            assertThat(ftq.texts("jobs")).containsExactly("a");
            statement.execute("DO $$ BEGIN ASSERT current_setting('synchronous_commit') = 'off'; END $$");
        }
    }

    @Test
    void aCopyOfTheDatabaseGetsItsOwnCheckpoint() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq()) {
            ftq.create("jobs");
            DataSource original = newDatabase("original", "template0");
            pushWithoutDelete(original, ftq, "before the copy");
            DataSource copy = newDatabase("copied", "original");
            pushWithoutDelete(copy, ftq, "of the copy");
            pushWithoutDelete(original, ftq, "of the original");
            new OutboxRelay(copy, ftq.client()).flush();
            new OutboxRelay(original, ftq.client()).flush();
            assertThat(ftq.texts("jobs")).containsExactly("before the copy", "of the copy", "of the original");
        }
    }

    /** Leaves what a relay leaves that dies between its push and its delete. */
    private static void pushWithoutDelete(DataSource database, InMemoryFtq ftq, String body) throws Exception {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            Outbox.push(connection, "jobs", body);
            statement.execute("CREATE TEMPORARY TABLE kept AS SELECT * FROM ftq_outbox ORDER BY id DESC LIMIT 1");
            new OutboxRelay(database, ftq.client()).flush();
            statement.execute("INSERT INTO ftq_outbox SELECT * FROM kept");
        }
    }

    private static PGSimpleDataSource newDatabase(String name, String template) throws SQLException {
        execute(pool, "CREATE DATABASE " + name + " TEMPLATE " + template);
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(postgres.url());
        database.setDatabaseName(name);
        Outbox.createTables(database);
        return database;
    }

    private static void execute(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
