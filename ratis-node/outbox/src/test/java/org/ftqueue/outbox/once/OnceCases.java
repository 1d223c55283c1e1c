package org.ftqueue.outbox.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.outbox.once.OnceScenario.balance;
import static org.ftqueue.outbox.once.OnceScenario.book;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link Once} does on every database. */
public abstract class OnceCases {
    protected final InMemoryFtq ftq = new InMemoryFtq();

    protected abstract DataSource database();

    @AfterEach
    void closeKit() {
        ftq.close();
    }

    @ParameterizedTest
    @MethodSource("org.ftqueue.outbox.once.OnceScenario#all")
    void scenario(OnceScenario scenario) throws SQLException {
        Once once = Once.in(database());
        scenario.run(
                database(),
                (item, name, key, effect) -> (key == null ? once : once.withKey(key)).run(item, name, effect));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void overlappingRunsWaitForTheFirst(boolean firstCommits) throws Exception {
        OnceScenario.prepare(database());
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        AtomicInteger calls = new AtomicInteger();
        List<String> values = new CopyOnWriteArrayList<>();
        Once.Effect effect = connection -> {
            int call = calls.incrementAndGet();
            String value = book(connection, call);
            if (call == 1) {
                await().until(() ->
                        threads.stream().filter(OnceCases::isInserting).count() == 3);
                if (!firstCommits) {
                    throw new PermanentFailureException("the first run fails");
                }
            }
            return value;
        };
        ftq.push("jobs", "a", "b", "c", "d");
        ftq.client()
                .work(WorkOptions.of("jobs").withParallel(4).withUntilEmpty(), item -> {
                    threads.add(Thread.currentThread());
                    values.add(Once.in(database()).withKey("order").run(item, "book", effect));
                })
                .ended()
                .get(2, TimeUnit.MINUTES);

        assertThat(values).hasSize(firstCommits ? 4 : 3).containsOnly(firstCommits ? "1" : "2");
        assertThat(balance(database())).isEqualTo(firstCommits ? 1 : 2);
        assertThat(ftq.items("jobs")).isEmpty();
    }

    private static boolean isInserting(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.toString().contains("OnceTable.insert"));
    }

    /** PostgreSQL has aborted the transaction, and its commit would roll back without an error. */
    @Test
    void aJobThatHidesAnErrorOfTheDatabaseIsDoneOnlyWithItsEffect() throws SQLException {
        OnceScenario.prepare(database());
        ftq.push("jobs", "a");
        work(connection -> {
            book(connection, 5);
            assertThatThrownBy(() -> Sql.run(connection, "SELECT missing FROM account"))
                    .isInstanceOf(SQLException.class);
            return null;
        });
        ftq.runDueJobs();
        assertThat(balance(database())).isEqualTo(ftq.items("jobs").isEmpty() ? 5 : 0);
    }

    @Test
    void inTheKitARollbackToASavepointDropsItsPushesWithoutAnOutbox() throws SQLException {
        OnceScenario.prepare(database());
        Sql.run(database(), "DROP TABLE ftq_outbox");
        ftq.push("jobs", "a");
        ftq.push("next", "earlier");
        ftq.client()
                .work(
                        WorkOptions.of("jobs"),
                        item -> Once.run(database(), item, "book", connection -> {
                            item.push("next", "before");
                            Savepoint savepoint = connection.setSavepoint();
                            item.push("next", "undone");
                            connection.rollback(savepoint);
                            item.push("next", "after");
                            savepoint = connection.setSavepoint();
                            item.push("next", "undone at the end");
                            connection.rollback(savepoint);
                            return null;
                        }));
        ftq.runDueJobs();

        assertThat(ftq.items("next"))
                .extracting(each -> Item.text(each.body()))
                .containsExactly("earlier", "before", "after");
    }

    @Test
    void aMissingTableIsNoErrorForTheSweep() throws SQLException {
        OnceScenario.prepare(database());
        boolean before = new OnceDatabase(database()).autoCommitted(OnceTable::exists);
        Sql.run(database(), "DROP TABLE ftq_once");
        boolean after = new OnceDatabase(database()).autoCommitted(OnceTable::exists);
        assertThat(List.of(before, after)).containsExactly(true, false);
    }

    /** Starts a worker of the queue {@code jobs}. */
    protected final void work(Once.Effect effect) {
        ftq.client()
                .work(
                        WorkOptions.of("jobs"),
                        item -> Once.run(database(), item, "book", effect),
                        new WorkListener() {});
    }
}
