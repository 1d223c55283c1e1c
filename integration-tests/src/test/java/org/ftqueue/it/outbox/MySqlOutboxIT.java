package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.mysql.cj.jdbc.MysqlDataSource;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.MySql;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.relay.Adoption;
import org.ftqueue.outbox.relay.ReadableRowCases;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.outbox.relay.TestedRelay;
import org.ftqueue.testing.FullNode;
import org.ftqueue.testing.GuardedNode;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The outbox on MariaDB, or with {@code -Dftq.mysqld=PROGRAM} on MySQL. With {@code -Dftq.driver=mysql} it uses MySQL's driver. */
class MySqlOutboxIT extends ServerOutboxCases {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private static MySql server;
    private static HikariDataSource pool;

    @BeforeAll
    static void start() throws IOException {
        server = new MySql();
        pool = newPool();
    }

    private static HikariDataSource newPool() {
        HikariDataSource created = new HikariDataSource();
        created.setDataSource(
                System.getProperty("ftq.driver", "").equals("mysql") ? withMySqlsDriver() : server.dataSource());
        return created;
    }

    private static DataSource withMySqlsDriver() {
        MysqlDataSource source = new MysqlDataSource();
        source.setUrl(server.url().replace("mariadb", "mysql"));
        return source;
    }

    @AfterAll
    static void stop() {
        pool.close();
        server.close();
    }

    @Override
    protected DataSource database() {
        return pool;
    }

    @Override
    Locks locks() {
        return new Locks(
                "SET GLOBAL innodb_lock_wait_timeout = 1",
                "SET GLOBAL innodb_lock_wait_timeout = DEFAULT",
                "SELECT trx_id FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'");
    }

    /** These also show that the other driver works. */
    @Nested
    class ReadableRows extends ReadableRowCases {
        private final DataSource other =
                System.getProperty("ftq.driver", "").equals("mysql") ? server.dataSource() : withMySqlsDriver();

        @Override
        protected DataSource database() {
            return other;
        }

        @Override
        protected TestedRelay.Language language() {
            return MySqlOutboxIT.this.language();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"READ_UNCOMMITTED", "REPEATABLE_READ", "SERIALIZABLE"})
    void aRelayNeitherSeesNorWaitsForAnOpenTransactionAndLeavesThePoolsLevel(String level) throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                HikariDataSource own = newPool();
                Connection open = pool.getConnection();
                Connection other = pool.getConnection()) {
            own.setTransactionIsolation("TRANSACTION_" + level);
            own.setMaximumPoolSize(1);
            ftq.create("jobs");
            open.setAutoCommit(false);
            for (int i = 0; i < 300; i++) {
                Outbox.push(i % 100 == 50 ? open : other, "jobs", "x");
            }
            language().relay(own, ftq.client()).flush();
            language().relay(own, ftq.client()).flush();
            assertThat(ftq.texts("jobs")).hasSize(297);
            if (level.equals("READ_UNCOMMITTED")) {
                assertThat(Sql.run(own, "SELECT id FROM ftq_outbox")).hasSize(3);
            }
            open.rollback();
        }
    }

    @Test
    void aStatementThatFailsLeavesThePoolsLevel() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                HikariDataSource own = newPool();
                Connection open = pool.getConnection()) {
            own.setTransactionIsolation("TRANSACTION_READ_UNCOMMITTED");
            own.setMaximumPoolSize(1);
            Sql.run(pool, "DROP TABLE ftq_outbox_identity");
            open.setAutoCommit(false);
            Outbox.push(open, "jobs", "x");
            assertThatThrownBy(language().relay(own, ftq.client())::flush).isInstanceOf(SQLException.class);
            assertThat(Sql.run(own, "SELECT id FROM ftq_outbox")).hasSize(1);
            open.rollback();
        }
    }

    /** The delete finds its first row gone and waits for the second. At REPEATABLE READ it would hold the gap of the first meanwhile. */
    @Test
    void aDeleteThatWaitsLocksNoGap() throws Exception {
        try (FullNode node = new FullNode("jobs");
                Connection other = pool.getConnection();
                Connection application = server.dataSource().getConnection()) {
            for (int id : List.of(10, 20)) {
                Sql.run(other, "INSERT INTO ftq_outbox (id, queue, body) VALUES (?, 'jobs', 'x')", id);
            }
            node.refuse(step -> {
                if (step instanceof QueueCommand.Push push && push.queue().equals(JOBS)) {
                    unchecked(() -> {
                        Sql.run(pool, "DELETE FROM ftq_outbox WHERE id = 10");
                        other.setAutoCommit(false);
                        return Sql.run(other, "SELECT id FROM ftq_outbox WHERE id = 20 FOR UPDATE");
                    });
                }
                return false;
            });
            FutureTask<Boolean> flush = new FutureTask<>(() -> {
                language().relay(pool, node.client()).flush();
                return true;
            });
            new Thread(flush).start();
            // The server refreshes this table only if it was not read for 100 ms.
            await().pollInterval(Duration.ofMillis(200))
                    .until(() -> Sql.run(
                                    application,
                                    "SELECT trx_isolation_level FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'")
                            .equals(List.of("READ COMMITTED")));
            node.refuse(step -> false);
            Sql.run(application, "SET innodb_lock_wait_timeout = 1");
            Sql.run(application, "INSERT INTO ftq_outbox (id, queue, body) VALUES (9, 'jobs', 'in the gap')");
            Sql.run(application, "INSERT INTO ftq_outbox (id, queue, body) VALUES (11, 'jobs', 'in the gap')");
            other.commit();
            flush.get();
            assertThat(node.client().size(JOBS).join()).isEqualTo(4);
        }
    }

    /** InnoDB shows a commit shortly before it is on disk. The settings stretch that moment, and the server dies as the job is pushed. */
    @Test
    void noJobOutlivesATransactionThatACrashUndoes() throws Exception {
        DataSource database = server.dataSource();
        Sql.run(database, "CREATE TABLE orders (id INT PRIMARY KEY)");
        try (FullNode node = new FullNode("jobs")) {
            TestedRelay relay = language().relay(database, node.client());
            relay.flush();
            Sql.run(
                    database,
                    "SET GLOBAL innodb_flush_log_at_timeout = 2700, GLOBAL innodb_flush_log_at_trx_commit = 0");
            try (Connection connection = database.getConnection()) {
                connection.setAutoCommit(false);
                Sql.run(connection, "INSERT INTO orders VALUES (1)");
                Outbox.push(connection, "jobs", "receipt");
                connection.commit();
            }
            Sql.run(database, "SET GLOBAL innodb_flush_log_at_trx_commit = 1");
            node.refuse(step -> {
                if (step instanceof QueueCommand.Push push && push.queue().equals(JOBS)) {
                    server.kill();
                }
                return false;
            });
            assertThatThrownBy(relay::flush).isInstanceOf(SQLException.class);
            node.refuse(step -> false);
            restart();
            relay.flush();
            assertThat(node.client().size(JOBS).join()).isOne();
            assertThat(server.number("SELECT count(*) FROM orders")).isOne();
        }
    }

    /** Old servers begin again at the highest id after each restart, and current ones after this ALTER TABLE. */
    @Test
    void anIdThatIsUsedAgainAfterARestartIsANewRow() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq()) {
            ftq.create("jobs");
            for (String body : List.of("before", "after")) {
                Sql.run(pool, "INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', ?)", body);
                assertThat(Sql.run(pool, "SELECT id FROM ftq_outbox")).containsExactly("1");
                language().relay(pool, ftq.client()).flush();
                if (body.equals("before")) {
                    restart();
                    Sql.run(pool, "ALTER TABLE ftq_outbox AUTO_INCREMENT = 1, FORCE");
                }
            }
            assertThat(ftq.texts("jobs")).containsExactly("before", "after");
        }
    }

    private static void restart() throws IOException {
        pool.close();
        server.killAndRestart();
        pool = newPool();
    }

    @ParameterizedTest
    @ValueSource(strings = {"latin1", "utf8mb3"})
    void aPoolWithASmallerCharacterSetLosesNoCharacter(String characterSet) throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                HikariDataSource own = newPool()) {
            // MariaDB's driver refuses latin1 by itself.
            own.setDataSource(characterSet.equals("latin1") ? withMySqlsDriver() : server.dataSource());
            own.setConnectionInitSql("SET NAMES " + characterSet);
            ftq.create("ü🎈");
            try (Connection connection = own.getConnection()) {
                Outbox.push(connection, "ö🎉", "waits");
                Outbox.push(connection, Label.of("ü🎈"), new byte[1], PushOptions.NONE.inBatch(Label.of("ä🎈")));
            }
            Sql.run(pool, "INSERT INTO ftq_outbox (queue, body, group_key) VALUES ('ü🎈', 'ß🎈', 'é🎈')");
            TestedRelay relay = language().relay(own, ftq.client());
            relay.flush();
            assertThat(ftq.texts("ü🎈")).containsExactly("ß🎈");
            assertThat(ftq.items("ü🎈").get(0).group()).contains(Label.of("é🎈"));
            assertThat(relay.refusals()).containsOnlyKeys("ö🎉", "batch 'ä🎈'");
            assertThat(new Relay(own, ftq.client()).awaitBatch(Label.of("ä🎈"), Duration.ZERO))
                    .isFalse();
        }
    }

    @Test
    void aFailureThatLastsStaysTheSameOnEachConnection() throws Exception {
        Sql.run(pool, "CREATE USER IF NOT EXISTS stranger@localhost");
        try (InMemoryFtq ftq = new InMemoryFtq();
                TestedRelay relay =
                        language().relay(MySql.source(server.url().replace("root", "stranger")), ftq.client())) {
            relay.start();
            await().until(() -> relay.failure().isPresent());
            assertThat(relay.failure().orElseThrow()).contains("Access denied").doesNotContain("conn=");
        }
    }

    @Test
    void aLaxSqlModeCutsNoNameToAValidOne() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                Connection connection = server.dataSource().getConnection()) {
            ftq.create("jobs");
            Sql.run(connection, "SET sql_mode = ''");
            Sql.run(
                    connection,
                    "INSERT INTO ftq_outbox (queue, body, unique_key) VALUES ('jobs', 'x', REPEAT('k', 300))");
            TestedRelay relay = language().relay(pool, ftq.client());
            relay.flush();
            assertThat(relay.refusals().get("jobs")).contains("unique_key must have 1 to 255 bytes");
        }
    }

    @Test
    void aCopyMovesRowsOnlyAfterItsAdoptionAlsoWithSafeUpdates() throws Exception {
        Sql.run(pool, "SET GLOBAL sql_safe_updates = ON");
        try (GuardedNode node = new GuardedNode()) {
            FtqClient client = node.client(Set.of());
            QueueRef jobs = QueueRef.of(client.create(Label.of("jobs")).join());
            language().relay(pool, client).flush();
            Sql.run(pool, "CREATE DATABASE copied");
            DataSource copy = MySql.source(server.url().replace("/shop", "/copied"));
            Outbox.createTables(copy);
            Sql.run(copy, "INSERT INTO ftq_outbox_identity SELECT * FROM shop.ftq_outbox_identity");
            Sql.run(copy, "INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', 'of the original')");
            assertThatThrownBy(language().relay(copy, client)::flush)
                    .hasMessageContaining("'copied' was copied or renamed");

            new Adoption(copy, client).adopt(true);
            Sql.run(
                    copy,
                    "INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', 'of the'), ('jobs', 'copy'), ('missing', 'refused'), ('gone', 'refused')");
            language().relay(copy, client).flush();
            assertThat(client.pop(jobs, 9).join()).map(Item::text).containsExactly("of the", "copy");
            assertThat(Outbox.checkpointQueue(copy)).isNotEqualTo(Outbox.checkpointQueue(pool));
        } finally {
            Sql.run(pool, "SET GLOBAL sql_safe_updates = OFF");
        }
    }

    /** The second server has the state of a replica that is behind: it is read-only, and still has a row that was pushed. */
    @Test
    void aRelayWhoseReadsReachAReplicaPushesNoRowAgainAndSaysWhy() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                MySql replica = new MySql();
                Connection connection = pool.getConnection()) {
            ftq.create("jobs");
            Outbox.createTables(replica.dataSource());
            String insert = "INSERT INTO ftq_outbox (token, queue, body) VALUES (7, 'jobs', 'a')";
            Sql.run(connection, insert);
            Sql.run(replica.dataSource(), insert);
            Sql.run(replica.dataSource(), "SET GLOBAL read_only = ON");
            assertThat(new Relay(replica.dataSource(), ftq.client()).findTables())
                    .isFalse();
            language().relay(pool, ftq.client()).flush();

            // Each of a relay's reads is in turn the only one that goes astray.
            for (int stray = 1; ; stray++) {
                Outbox.push(connection, "jobs", "b");
                AtomicInteger left = new AtomicInteger(stray);
                TestedRelay relay = language()
                        .relay(
                                routing(
                                        replica,
                                        sql -> sql.startsWith("SELECT")
                                                && !sql.contains("flush_log")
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
            TestedRelay relay = language().relay(replica.dataSource(), ftq.client());
            assertThatThrownBy(() ->
                            new Relay(replica.dataSource(), ftq.client()).awaitBatch(Label.of("newer"), Duration.ZERO))
                    .hasMessageContaining("on a standby");
            assertThatThrownBy(relay::flush).hasMessageContaining("on a standby");
            assertThat(replica.number("SELECT count(*) FROM ftq_outbox_identity"))
                    .isZero();
        }
    }

    private static void unchecked(Callable<?> action) {
        try {
            action.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
