package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.it.process.PgBouncer;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.relay.ReadableRowCases;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.outbox.relay.ReleasedCases;
import org.ftqueue.outbox.relay.TestedRelay;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** The outbox on PostgreSQL. */
class PostgresOutboxIT extends ServerOutboxCases {
    private static Postgres postgres;
    private static HikariDataSource pool;

    @BeforeAll
    static void start() throws Exception {
        postgres = SharedDatabases.postgres();
        pool = new HikariDataSource();
        pool.setDataSource(postgres.dataSource());
    }

    @AfterAll
    static void stop() {
        pool.close();
    }

    @Override
    protected DataSource database() {
        return pool;
    }

    @Override
    Locks locks() {
        return new Locks(
                "ALTER DATABASE postgres SET lock_timeout = '50ms'",
                "ALTER DATABASE postgres RESET lock_timeout",
                "SELECT query_start FROM pg_stat_activity WHERE wait_event_type = 'Lock'");
    }

    @Nested
    class ReadableRows extends ReadableRowCases {
        @Override
        protected DataSource database() {
            return pool;
        }

        @Override
        protected TestedRelay.Language language() {
            return PostgresOutboxIT.this.language();
        }
    }

    @Nested
    class Released extends ReleasedCases {
        @Override
        protected DataSource database() {
            return pool;
        }

        @Override
        protected TestedRelay.Language language() {
            return PostgresOutboxIT.this.language();
        }
    }

    @Test
    void addingColumnsGivesUpBeforeTheApplicationWaitsLong() throws Exception {
        execute(pool, "ALTER TABLE ftq_outbox DROP COLUMN within_ms");
        try (Connection open = pool.getConnection()) {
            open.setAutoCommit(false);
            Outbox.push(open, "jobs", "a");
            assertThatThrownBy(() -> Outbox.addReadableColumns(pool))
                    .hasMessageContaining("try again when it has ended");
            open.commit();
            Outbox.addReadableColumns(pool);
            // Now it needs no lock.
            Outbox.push(open, "jobs", "b");
            Outbox.addReadableColumns(pool);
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
            statement.execute("INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', 'b')");
            language().relay(database, ftq.client()).flush();
            assertThat(ftq.texts("jobs")).containsExactly("a", "b");
            statement.execute("DO $$ BEGIN ASSERT current_setting('synchronous_commit') = 'off'; END $$");
        }
    }

    @Test
    void aRelayWhoseReadsReachAStandbyPushesNoRowAgainAndSaysWhy() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                Connection connection = pool.getConnection()) {
            ftq.create("jobs");
            language().relay(pool, ftq.client()).flush();
            Outbox.push(connection, "jobs", "a");
            try (Postgres standby = postgres.newStandby()) {
                execute(standby.dataSource(), "SELECT pg_wal_replay_pause()");
                await().until(() -> standby.number("SELECT (pg_get_wal_replay_pause_state() = 'paused')::int") == 1);
                language().relay(pool, ftq.client()).flush();
                assertThat(standby.number("SELECT count(*) FROM ftq_outbox")).isOne();
                assertThat(new Relay(standby.dataSource(), ftq.client()).findTables())
                        .isFalse();

                // Each of a relay's reads is in turn the only one that goes astray.
                for (int stray = 1; ; stray++) {
                    Outbox.push(connection, "jobs", "b");
                    AtomicInteger left = new AtomicInteger(stray);
                    TestedRelay relay = language()
                            .relay(
                                    routing(
                                            standby,
                                            sql -> !sql.matches("(?s).*(INSERT|UPDATE|DELETE) .*")
                                                    && left.decrementAndGet() == 0),
                                    ftq.client());
                    Throwable failure = catchThrowable(relay::flush);
                    language().relay(pool, ftq.client()).flush();
                    assertThat(ftq.texts("jobs")).containsOnlyOnce("a").hasSize(1 + stray);
                    if (left.get() > 0) {
                        assertThat(stray).isGreaterThan(3);
                        break;
                    }
                    assertThat(failure).hasMessageContaining("give the relay connections to the primary");
                }
                try (TestedRelay relay = language().relay(standby.dataSource(), ftq.client())) {
                    assertThatThrownBy(() -> new Relay(standby.dataSource(), ftq.client())
                                    .awaitBatch(Label.of("newer"), Duration.ZERO))
                            .hasMessageContaining("on a standby");
                    relay.start();
                    await().until(() -> relay.failure().orElse("").contains("on a standby"));
                }
            }
        }
    }

    @Test
    void twoRelaysDeleteTheSameRowAlsoWithASerializablePool() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                HikariDataSource strict = new HikariDataSource();
                Connection other = pool.getConnection();
                Statement statement = other.createStatement()) {
            strict.setDataSource(postgres.dataSource());
            strict.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
            strict.setMaximumPoolSize(1);
            ftq.create("jobs");
            Outbox.push(other, "jobs", "a");
            other.setAutoCommit(false);
            statement.execute("DELETE FROM ftq_outbox");
            FutureTask<Boolean> flush = new FutureTask<>(() -> {
                language().relay(strict, ftq.client()).flush();
                return true;
            });
            new Thread(flush).start();
            await().until(() -> postgres.number("SELECT count(*) FROM pg_locks WHERE NOT granted") == 1);
            other.commit();
            flush.get();
            assertThat(ftq.texts("jobs")).containsExactly("a");
            execute(strict, "DO $$ BEGIN ASSERT current_setting('transaction_isolation') = 'serializable'; END $$");
        }
    }

    @Test
    void aRelayWorksBehindPgBouncerWithAPoolOfDefaultSettings() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                PgBouncer pooler = new PgBouncer(postgres);
                HikariDataSource own = new HikariDataSource()) {
            own.setJdbcUrl(pooler.url());
            own.setMaximumPoolSize(1);
            ftq.create("jobs");
            TestedRelay relay = language().relay(own, ftq.client());
            // The driver names a statement from its fifth use on.
            for (int row = 0; row < 20; row++) {
                execute(pool, "INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', '" + row + "')");
                relay.flush();
            }
            assertThat(ftq.texts("jobs")).hasSize(20).doesNotHaveDuplicates();
        }
    }

    /** Leaves what a relay leaves that dies between its push and its delete. */
    private PGSimpleDataSource newDatabase(String prefix, String template) throws SQLException {
        String name = prefix + "_" + getClass().getSimpleName().toLowerCase(Locale.ROOT);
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
