package org.ftqueue.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.RunningWorkers;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.testing.FullNode;
import org.ftqueue.testing.InMemoryFtq;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pushes that a run finds in a database keep their place among its own. */
class AdoptionTest {
    private final InMemoryFtq ftq = new InMemoryFtq();
    private final Database first = new Database("first");
    private final Database second = new Database("second");

    private interface Commit {
        void on(Connection connection) throws Exception;
    }

    /** H2, whose next commit a test can replace. */
    private static final class Database {
        final JdbcDataSource real = new JdbcDataSource();
        final DataSource source;
        volatile Commit nextCommit;
        volatile Runnable beforeInsert = () -> {};
        volatile Runnable beforeConnection = () -> {};
        final AtomicBoolean nextClaimIsOutdated = new AtomicBoolean();

        Database(String name) {
            real.setURL("jdbc:h2:mem:adoption-" + name + ";DB_CLOSE_DELAY=-1");
            source = proxy(DataSource.class, (proxy, method, arguments) -> {
                if (!method.getName().equals("getConnection")) {
                    return method.invoke(real, arguments);
                }
                beforeConnection.run();
                return watched(real.getConnection());
            });
        }

        private Connection watched(Connection connection) {
            AtomicBoolean broken = new AtomicBoolean();
            return proxy(Connection.class, (proxy, method, arguments) -> {
                if (method.getName().equals("commit") && nextCommit != null) {
                    nextCommit.on(connection);
                    nextCommit = null;
                    broken.set(true);
                }
                if (broken.get()) {
                    throw new SQLException("the connection is broken");
                }
                if (arguments != null && arguments[0] instanceof String sql && sql.startsWith("INSERT")) {
                    beforeInsert.run();
                }
                if (arguments != null
                        && arguments[0] instanceof String sql
                        && sql.contains("SET runs = runs + 1 WHERE")
                        && nextClaimIsOutdated.getAndSet(false)) {
                    throw new SQLException("could not serialize access due to concurrent update", "40001");
                }
                return method.invoke(connection, arguments);
            });
        }

        /** The commit ends when the next effect claims its row. */
        void commitLate(Connection connection) {
            beforeInsert = () -> {
                beforeInsert = () -> {};
                assertThatNoException().isThrownBy(() -> commitNow(connection));
            };
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(AdoptionTest.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static void commitNow(Connection connection) throws SQLException {
        connection.commit();
        connection.close();
    }

    @BeforeEach
    void prepare() throws SQLException {
        OnceScenario.prepare(first.real);
        OnceScenario.prepare(second.real);
        ftq.push("jobs", "a");
        ftq.create("next");
    }

    @AfterEach
    void close() {
        ftq.close();
    }

    private static String once(Database database, WorkItem item, String name) throws Exception {
        return Once.run(database.source, item, name, connection -> {
            item.push("next", name);
            return null;
        });
    }

    private static void loseAnswer(Database database, WorkItem item, String name, Commit commit) {
        assertThatThrownBy(() -> Once.run(database.source, item, name, connection -> {
                    item.push("next", name);
                    database.nextCommit = commit;
                    return null;
                }))
                .hasMessage("the connection is broken");
    }

    private void assertPushedAfterTwoRuns(String... expected) {
        ftq.runDueJobs();
        ftq.advance(Duration.ofHours(1));
        ftq.runDueJobs();
        assertThat(ftq.items("jobs")).isEmpty();
        assertThat(ftq.texts("next")).containsExactly(expected);
    }

    @Test
    void aSweepThatChangesTheRowOfPushesCostsNoAttempt() {
        ftq.client().work("jobs", item -> {
            loseAnswer(first, item, "a", AdoptionTest::commitNow);
            first.nextClaimIsOutdated.set(true);
            once(first, item, "b");
        });
        ftq.runDueJobs();
        assertThat(first.nextClaimIsOutdated).isFalse();
        assertThat(ftq.items("jobs")).isEmpty();
        assertThat(ftq.texts("next")).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRepeatedCallGetsThePushesOfACommitThatEndsWhileItWaits(int delivery) {
        ftq.client().work("jobs", item -> {
            if (item.deliveries() != delivery) {
                throw new SQLException("on purpose");
            }
            loseAnswer(first, item, "a", first::commitLate);
            once(first, item, "a");
            once(first, item, "b");
        });
        assertPushedAfterTwoRuns("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"false, false, false", "true, false, true", "false, true, true"})
    void aRepeatedRunLooksIntoADatabaseOfTheSweepIfItHasTheTableOrIsNamed(
            boolean hasTable, boolean named, boolean expected) throws Exception {
        Database further = hasTable ? second : new Database("without-table");
        AtomicBoolean connected = new AtomicBoolean();
        further.beforeConnection = () -> connected.compareAndSet(false, RunningWorkers.isInHandler());
        if (named) {
            Once.addDatabase(further.source);
        }
        Once.addForSweep(further.source);
        CompletableFuture<Boolean> looked = new CompletableFuture<>();
        try (FullNode node = new FullNode("jobs", "next")) {
            node.client()
                    .push(QueueRef.of(Label.of("jobs")), List.of(Item.of("a")))
                    .join();
            WorkHandler handler = item -> {
                if (item.deliveries() == 1) {
                    once(first, item, "a");
                    Sweeper.of(JobRun.of(item).states()).round().join();
                    connected.set(false);
                    throw new IllegalStateException("on purpose");
                }
                looked.complete(connected.get());
            };
            Worker worker =
                    node.client().work(WorkOptions.of("jobs").withDelays(Duration.ZERO, Duration.ZERO), handler);
            try (worker) {
                await().until(looked::isDone);
            }
        } finally {
            Once.removeDatabase(further.source);
        }
        assertThat(looked).isCompletedWithValue(expected);
    }

    @Test
    void afterARestartOwedPushesGoFirstBesideADatabaseThatHangs() throws Exception {
        Database hanging = new Database("hanging");
        Database before = new Database("restarted");
        Database after = new Database("restarted");
        OnceScenario.prepare(before.real);
        Once.removeDatabase(before.real);
        CompletableFuture<Void> answers = new CompletableFuture<>();
        hanging.beforeConnection = answers::join;
        Once.addForSweep(hanging.source);
        try (FullNode node = new FullNode("jobs", "next")) {
            FtqClient client = node.client();
            client.push(QueueRef.of(Label.of("jobs")), List.of(Item.of("a"))).join();
            WorkHandler handler = item -> {
                if (item.deliveries() == 1) {
                    loseAnswer(before, item, "owed", AdoptionTest::commitNow);
                    // A new process knows no more than this, and its sweep waits for the other database.
                    Once.removeDatabase(before.source);
                    Once.addForSweep(after.source);
                    throw new SQLException("on purpose");
                }
                item.push("next", "plain");
            };
            WorkOptions options = WorkOptions.of("jobs").withDelays(Duration.ZERO, Duration.ZERO);
            Worker worker = client.work(options, handler);
            try (worker) {
                assertThat(client.pop(QueueRef.of(Label.of("next")), 9, Duration.ofSeconds(30))
                                .join())
                        .map(body -> new String(body, StandardCharsets.UTF_8))
                        .containsExactly("owed", "plain");
                answers.complete(null);
            }
        } finally {
            answers.complete(null);
            Once.removeDatabase(hanging.source);
            Once.removeDatabase(after.source);
        }
    }

    @Test
    void aCallOnAnotherDatabaseLeavesTheDoubt() {
        ftq.client().work("jobs", item -> {
            loseAnswer(first, item, "a", AdoptionTest::commitNow);
            once(second, item, "other");
            once(first, item, "b");
        });
        assertPushedAfterTwoRuns("other", "a", "b");
    }

    @Test
    void aStepStoresThePushesOfItsLostAnswer() {
        ftq.client().work("jobs", item -> {
            item.push("next", "with the acknowledgement");
            item.step("step", () -> {
                once(first, item, "a");
                loseAnswer(first, item, "b", AdoptionTest::commitNow);
                return once(first, item, "b");
            });
        });
        assertPushedAfterTwoRuns("a", "b", "with the acknowledgement");
    }

    @Test
    void whatAnOverlappingRunCommitsOvertakesNothing() {
        List<Connection> stalled = new ArrayList<>();
        ftq.client().work("jobs", item -> {
            if (item.deliveries() == 1) {
                loseAnswer(first, item, "b", stalled::add);
                throw new SQLException("on purpose");
            }
            item.push("next", "plain");
            once(first, item, "a");
            commitNow(stalled.get(0));
            once(first, item, "b");
        });
        assertPushedAfterTwoRuns("plain", "a", "b");
    }

    @Test
    void aCallCanBeRepeatedThroughANewDataSource() {
        ftq.client().work("jobs", item -> {
            if (item.deliveries() == 1) {
                throw new SQLException("on purpose");
            }
            item.push("next", "plain");
            once(first, item, "a");
            loseAnswer(first, item, "b", AdoptionTest::commitNow);
            once(new Database("first"), item, "b");
        });
        assertPushedAfterTwoRuns("plain", "a", "b");
    }

    @Test
    void noOtherThreadOvertakesWhatAnEarlierRunCommitsLate() {
        ftq.client().work("jobs", item -> {
            if (item.deliveries() == 1) {
                loseAnswer(first, item, "early", first::commitLate);
                throw new SQLException("on purpose");
            }
            Thread other = new Thread(new FutureTask<>(() -> once(first, item, "later")));
            Runnable commit = first.beforeInsert;
            first.beforeInsert = () -> {
                commit.run();
                // The call has given up its turn when it connects again, to read the pushes.
                first.beforeConnection = () -> {
                    first.beforeConnection = () -> {};
                    other.start();
                    await().until(() -> !other.isAlive() || other.getState() == Thread.State.WAITING);
                };
            };
            once(first, item, "early");
            other.join();
        });
        assertPushedAfterTwoRuns("early", "later");
    }
}
