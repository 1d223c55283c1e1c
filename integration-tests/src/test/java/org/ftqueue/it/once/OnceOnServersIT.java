package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.outbox.once.OnceScenario.balance;
import static org.ftqueue.outbox.once.OnceScenario.book;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.PgBouncer;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.once.OnceCases;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link Once} on PostgreSQL, behind PgBouncer, and on MariaDB. */
class OnceOnServersIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static Postgres postgres;
    private static PgBouncer pooler;
    private static MySql mariaDb;

    @BeforeAll
    static void start() throws Exception {
        postgres = SharedDatabases.postgres();
        pooler = new PgBouncer(postgres);
        mariaDb = SharedDatabases.mariaDb();
    }

    @AfterAll
    static void stop() {
        if (pooler != null) {
            pooler.close();
        }
    }

    private static HikariDataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMinimumIdle(0);
        return pool;
    }

    abstract static class Pooled extends OnceCases {
        final HikariDataSource pool;

        Pooled(String url) {
            this.pool = pool(url);
        }

        @Override
        protected DataSource database() {
            return pool;
        }

        @AfterEach
        void closePool() {
            pool.close();
        }

        @Test
        void unrelatedJobsDoNotMakeEachOtherFail() throws SQLException {
            OnceScenario.prepare(pool);
            ftq.push("jobs", "a".repeat(200).split(""));
            AtomicInteger calls = new AtomicInteger();
            ftq.client()
                    .work(
                            WorkOptions.of("jobs").withParallel(8).withUntilEmpty(),
                            item -> Once.run(
                                    pool, item, "count", connection -> Integer.toString(calls.incrementAndGet())))
                    .ended()
                    .join();
            assertThat(ftq.items("jobs")).isEmpty();
            assertThat(calls).hasValue(200);
        }

        /** A driver prepares a statement on the server from its fifth use on. */
        @Test
        void oneConnectionServesManyJobs() throws SQLException {
            OnceScenario.prepare(pool);
            ftq.push("jobs", "abcdefghijkl".split(""));
            work(connection -> book(connection, 1));
            ftq.runDueJobsTwice();
            assertThat(ftq.items("jobs")).isEmpty();
            assertThat(balance(pool)).isEqualTo(12);
        }
    }

    @Nested
    class OnSerializablePostgres extends Pooled {
        OnSerializablePostgres() {
            super(postgres.url());
            pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        }
    }

    @Nested
    class BehindPgBouncer extends Pooled {
        BehindPgBouncer() {
            super(pooler.url());
        }

        /** Spring commits in this way. */
        @Test
        void theDriversCommitAndTheApplicationsStatementsWorkToo() throws SQLException {
            pool.setMaximumPoolSize(1);
            OnceScenario.prepare(pool);
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                for (int i = 0; i < 12; i++) {
                    Sql.run(connection, "UPDATE account SET balance = balance + ?", 1);
                    connection.commit();
                }
            }
            assertThat(balance(pool)).isEqualTo(12);
        }
    }

    @Nested
    class OnMariaDb extends Pooled {
        OnMariaDb() {
            super(mariaDb.url());
        }

        /** InnoDB rolls back the whole transaction, with the row. */
        @Test
        void theVictimOfADeadlockIsRetried() throws Exception {
            OnceScenario.prepare(pool);
            ftq.push("jobs", "a", "b");
            CountDownLatch locked = new CountDownLatch(2);
            Once.Effect effect = connection -> {
                Sql.run(connection, "SELECT balance FROM account LOCK IN SHARE MODE");
                locked.countDown();
                locked.await();
                return book(connection, 5);
            };
            ftq.client()
                    .work(
                            WorkOptions.of("jobs").withParallel(2).withUntilEmpty(),
                            item -> Once.run(pool, item, "book", effect))
                    .ended()
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertThat(balance(pool)).isEqualTo(5);
            ftq.advance(Duration.ofMinutes(1));
            work(effect);
            ftq.runDueJobs();
            assertThat(balance(pool)).isEqualTo(10);
        }
    }

    @Nested
    class WithMySqlsDriverAndLatin1 extends Pooled {
        WithMySqlsDriverAndLatin1() {
            super(mariaDb.url().replace(":mariadb:", ":mysql:") + "&characterEncoding=ISO-8859-1");
        }
    }

    @Test
    void aWorkerDeletesAllRowsButThatOfADeadLetter(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory.resolve("cluster"));
                HikariDataSource pool = pool(pooler.url())) {
            OnceScenario.prepare(pool);
            cluster.start("--nodes", "1");
            cluster.command("queue", "create", "jobs");
            cluster.client()
                    .push(QueueRef.of(Label.of("jobs")), Collections.nCopies(600, Item.of("a")))
                    .join();
            cluster.client()
                    .work(WorkOptions.of("jobs").withParallel(4).withUntilEmpty(), item -> {
                        Once.in(pool)
                                .withKeep(Duration.ofSeconds(1))
                                .run(item, "book", connection -> book(connection, 1));
                        if (item.id().number() == 0) {
                            throw new PermanentFailureException("after the commit");
                        }
                    })
                    .ended()
                    .join();
            assertThat(balance(pool)).isEqualTo(600);
            List<String> dead = cluster.texts("idempotencyKey", "queue", "items", "jobs");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(Sql.run(pool, "SELECT job_key FROM ftq_once"))
                            .hasSize(1)
                            .isEqualTo(dead));
        }
    }

    @Test
    void aWorkerThatHasCalledNoOnceSendsWhatADeadJobOwes(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory.resolve("cluster"));
                HikariDataSource pool = pool(pooler.url())) {
            OnceScenario.prepare(pool);
            cluster.start("--nodes", "1");
            FtqClient client = cluster.client();
            client.create(Label.of("jobs")).join();
            client.push(QueueRef.of(Label.of("jobs")), List.of(Item.of("a"))).join();
            // The cleanup that this once starts ends with its pool.
            try (HikariDataSource earlier = pool(pooler.url())) {
                client.work(WorkOptions.of("jobs").withUntilEmpty(), item -> {
                            Once.run(earlier, item, "book", connection -> {
                                item.push("receipts", "a");
                                return null;
                            });
                            throw new PermanentFailureException("after the commit");
                        })
                        .ended()
                        .join();
            }
            client.create(Label.of("receipts")).join();
            Sql.run(pool, "UPDATE ftq_once SET check_at_ms = check_at_ms - 3600000");
            OnceScenario.sweepAsWorkers();
            assertThat(client.size(QueueRef.of(Label.of("receipts"))).join()).isZero();

            try (Worker idle = client.work("jobs", item -> {})) {
                // A worker that ends does not wait for a relay which has not reached its database yet.
                await().atMost(TIMEOUT)
                        .until(() ->
                                client.size(QueueRef.of(Label.of("receipts"))).join() > 0);
                assertThat(idle.ended()).isNotDone();
            }
            assertThat(client.size(QueueRef.of(Label.of("receipts"))).join()).isOne();
        }
    }

    @Test
    void theTimeoutOfAHandlerEndsItsWaitForAFrozenRun() throws Exception {
        List<Connection> frozen = new ArrayList<>();
        List<DataSource> databases = List.of(pooler.dataSource(), mariaDb.dataSource());
        List<String> errors = new CopyOnWriteArrayList<>();
        try (InMemoryFtq ftq = new InMemoryFtq()) {
            for (DataSource database : databases) {
                OnceScenario.prepare(database);
                Connection first = database.getConnection();
                frozen.add(first);
                first.setAutoCommit(false);
                Sql.run(
                        first,
                        "INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms) VALUES ('k', 'book', '', 1, 1)");
            }
            ftq.push("jobs", "0", "1");
            ftq.client()
                    .work(
                            WorkOptions.of("jobs")
                                    .withParallel(2)
                                    .withLimit(Duration.ofSeconds(3))
                                    .withUntilEmpty(),
                            item -> {
                                try {
                                    Once.in(databases.get(Integer.parseInt(item.text())))
                                            .withKey("k")
                                            .run(item, "book", connection -> null);
                                } catch (InterruptedException e) {
                                    errors.add(e.getMessage());
                                }
                            })
                    .ended()
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertThat(errors).hasSize(2).allMatch(error -> error.contains("waited for another transaction"));
        } finally {
            for (Connection connection : frozen) {
                connection.close();
            }
        }
    }

    /** The second run finds the row of the first, which only the primary has. */
    @Test
    void noRunIsDoneUntilTheSynchronousStandbyHasItsEffect() throws Exception {
        try (Postgres primary = new Postgres();
                Postgres standby = primary.newSynchronousStandby();
                HikariDataSource pool =
                        pool(primary.url() + "&options=-c%20client_min_messages=error%20-c%20synchronous_commit=off");
                InMemoryFtq ftq = new InMemoryFtq()) {
            OnceScenario.prepare(primary.dataSource());
            AtomicReference<DataSource> database = new AtomicReference<>(pool);
            ftq.push("jobs", "a");
            ftq.client()
                    .work("jobs", item -> Once.run(database.get(), item, "book", connection -> book(connection, 5)));
            standby.stop();
            for (int run = 1; run <= 2; run++) {
                CompletableFuture<Integer> ran = CompletableFuture.supplyAsync(ftq::runDueJobs);
                await().atMost(TIMEOUT).until(() -> primary.cancelWaitsForStandby() == 0 && ran.isDone());
                assertThat(primary.number("SELECT runs FROM ftq_once")).isEqualTo(run);
                assertThat(ftq.items("jobs").get(0).failure().orElseThrow().reason())
                        .contains("standby has not confirmed");
                ftq.advance(Duration.ofMinutes(1));
            }
            primary.stop();
            standby.restart();
            standby.promote();
            database.set(standby.dataSource());
            assertThat(balance(database.get())).isZero();
            ftq.runDueJobs();
            assertThat(balance(database.get())).isEqualTo(5);
            assertThat(ftq.items("jobs")).isEmpty();
        }
    }
}
