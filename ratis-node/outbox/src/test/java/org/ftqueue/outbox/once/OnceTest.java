package org.ftqueue.outbox.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.outbox.once.OnceScenario.balance;
import static org.ftqueue.outbox.once.OnceScenario.book;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/** {@link Once} on the databases that need no server, and its rules that depend on no database. */
class OnceTest extends OnceCases {
    @Override
    protected DataSource database() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:once;DB_CLOSE_DELAY=-1");
        return database;
    }

    @BeforeEach
    void createTables() throws SQLException {
        OnceScenario.prepare(database());
    }

    @Nested
    class OnSqlite extends OnceCases {
        @TempDir
        private Path directory;

        @Override
        protected DataSource database() {
            SQLiteDataSource database = new SQLiteDataSource();
            database.setUrl("jdbc:sqlite:" + directory.resolve("bank.db"));
            return database;
        }
    }

    @Test
    void theKitRunsAJobTwiceAndPushesOnce() throws SQLException {
        ftq.push("jobs", "a");
        ftq.create("next");
        ftq.client().work("jobs", item -> {
            item.push("next", "before");
            Once.run(database(), item, "book", connection -> {
                item.push("next", "inside");
                return book(connection, 5);
            });
            Sql.run(database(), "UPDATE account SET balance = balance + 100");
        });
        assertThat(ftq.runDueJobsTwice()).isOne();
        assertThat(balance(database())).isEqualTo(205);
        assertThat(ftq.texts("next")).containsExactly("inside", "before");
    }

    @Test
    void aSwitchThatOutlastsTheTransactionIsRefused() throws SQLException {
        Sql.run(database(), "CREATE SCHEMA IF NOT EXISTS acme");
        ftq.push("jobs", "a");
        work(connection -> {
            book(connection, 5);
            connection.setSchema("ACME");
            return null;
        });
        ftq.runDueJobs();
        assertThat(ftq.items("jobs").get(0).failure().orElseThrow().reason()).contains("from 'PUBLIC' to 'ACME'");
        assertThat(balance(database())).isZero();
    }

    @Test
    void aPushThroughTheClientInsideItIsRefused() throws SQLException {
        ftq.push("jobs", "a");
        ftq.create("next");
        ftq.client().work("jobs", item -> {
            try {
                Once.run(database(), item, "book", connection -> {
                    book(connection, 5);
                    ftq.push("next", "inside");
                    return null;
                });
            } finally {
                ftq.push("next", "after");
            }
        });
        ftq.runDueJobs();

        assertThat(ftq.texts("next")).containsExactly("after");
        assertThat(ftq.items("jobs").get(0).failure().orElseThrow().reason()).contains("call item.push");
        assertThat(balance(database())).isZero();
    }

    @Test
    void twoKitsWithOneStartTimeShareNoRow() throws SQLException {
        for (int cents : List.of(500, 70)) {
            try (InMemoryFtq kit = new InMemoryFtq(Instant.parse("2027-01-01T00:00:00Z"))) {
                kit.push("jobs", "a");
                kit.client()
                        .work(
                                "jobs",
                                item -> Once.run(database(), item, "book", connection -> book(connection, cents)));
                kit.runDueJobs();
            }
        }
        assertThat(balance(database())).isEqualTo(570);
    }

    /** The steps of "Changing over from ids" in the change log. */
    @Test
    void aChangeOverFromStoredIdsNeitherRepeatsNorSkips() throws SQLException {
        Instant changeOver = Instant.parse("2027-02-01T00:00:00Z");
        Sql.run(database(), "CREATE TABLE done_jobs AS SELECT '1-0' AS id");
        for (Instant start : List.of(changeOver.minusSeconds(60), changeOver.plusSeconds(60))) {
            try (InMemoryFtq cluster = new InMemoryFtq(start)) {
                cluster.push("jobs", start.isBefore(changeOver) ? "500" : "70");
                cluster.client()
                        .work(
                                "jobs",
                                item -> Once.run(database(), item, "book", connection -> {
                                    boolean old = item.pushedAt()
                                            .map(changeOver::isAfter)
                                            .orElse(true);
                                    return old
                                                    && Sql.run(connection, "SELECT id FROM done_jobs")
                                                            .contains(item.id().toString())
                                            ? null
                                            : book(connection, Long.parseLong(item.text()));
                                }));
                cluster.runDueJobsTwice();
            }
        }
        assertThat(balance(database())).isEqualTo(70);
    }

    @Test
    void outsideAWorkerItIsATransactionThatTheEffectCannotEnd() throws Exception {
        Sql.run(database(), "DROP TABLE ftq_once");
        assertThat(Once.run(database(), null, "book", connection -> {
                    try (connection) {
                        return book(connection, 5);
                    }
                }))
                .isEqualTo("5");
        assertThatThrownBy(() -> Once.run(database(), null, "book", connection -> {
                    book(connection, 7);
                    assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
                    return null;
                }))
                .hasMessageContaining("must not call commit");
        assertThat(balance(database())).isEqualTo(5);
    }

    @Test
    void aMissingTableUsesUpNoDelivery() throws SQLException {
        Sql.run(database(), "DROP TABLE ftq_once");
        ftq.push("jobs", "a");
        work(connection -> book(connection, 5));
        assertThatThrownBy(ftq::runDueJobs).hasMessageContaining("lacks the table ftq_once");
        assertThat(ftq.items("jobs").get(0).deliveries()).isZero();
    }

    @Test
    void aConnectionThatStaysInAutoCommitHasNoEffect() throws SQLException {
        Connection real = database().getConnection();
        Object stubborn = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) ->
                        method.getName().equals("setAutoCommit") ? null : method.invoke(real, arguments));
        DataSource source = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) ->
                        method.getName().equals("getConnection") ? stubborn : method.invoke(this, arguments));
        ftq.push("jobs", "a");
        ftq.client().work("jobs", item -> Once.run(source, item, "book", connection -> book(connection, 5)));
        assertThatThrownBy(ftq::runDueJobs).hasMessageContaining("cannot hold a transaction");
        assertThat(balance(database())).isZero();
        assertThat(Sql.run(database(), "SELECT name FROM ftq_once")).isEmpty();
    }

    @Test
    void theTableIsAddedToAnOutboxWithRows() throws SQLException {
        Outbox.createTables(database());
        Sql.run(database(), "DROP TABLE ftq_once");
        Sql.run(database(), "INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', 'a')");
        Outbox.createTables(database());
        assertThat(Sql.run(database(), "SELECT name FROM ftq_once")).isEmpty();
        Sql.run(database(), "DROP TABLE ftq_once");
        Sql.run(database(), Outbox.schema("h2"));
        assertThat(Sql.run(database(), "SELECT name FROM ftq_once")).isEmpty();
        assertThat(Sql.run(database(), "SELECT body FROM ftq_outbox")).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"null", " -0.5e+10\r\n", "[]", "{ }", "{\"a\": [true, {\"a\": \"\\u00e9\\n\"}], \"b\": false}"})
    void jsonIsAccepted(String text) {
        assertThat(OnceOutcome.json(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "ok", "NaN", "01", "1.", "1 2", "[1,]", "{a:1}", "{\"a\"}", "'a'", "\"a", "\"\n\"", "nullx"})
    void otherTextIsRefused(String text) {
        assertThatThrownBy(() -> OnceOutcome.json(text)).hasMessageContaining("must be null or JSON");
    }

    @Test
    void inputIsBounded() {
        assertThatThrownBy(() -> OnceOutcome.json("[".repeat(500_000))).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> OnceOutcome.json("1".repeat(1_100_000))).hasMessageContaining("1 MiB");
        assertThatThrownBy(() -> Once.in(database()).withKey("é".repeat(128))).hasMessageContaining("not 256");
        assertThatThrownBy(() -> Once.in(database()).withKeep(Duration.ZERO)).hasMessageContaining("1s to 3650d");
        RowJobs jobs = IntStream.range(0, 300)
                .mapToObj(i -> new RowJobs("1-" + i + "@1 jobs"))
                .reduce(RowJobs::plus)
                .orElseThrow();
        assertThat(jobs.list())
                .hasSize(100)
                .extracting(job -> job.id().number())
                .startsWith(0L, 201L);
    }
}
