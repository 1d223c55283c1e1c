package org.ftqueue.outbox.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.outbox.once.OnceScenario.balance;
import static org.ftqueue.outbox.once.OnceScenario.book;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pushes of an effect go once, whatever the checkpoints and steps around it do. */
class OnceWithCheckpointsTest {
    private final InMemoryFtq ftq = new InMemoryFtq();
    private final JdbcDataSource database = new JdbcDataSource();

    @BeforeEach
    void prepare() throws SQLException {
        database.setURL("jdbc:h2:mem:checkpoints;DB_CLOSE_DELAY=-1");
        OnceScenario.prepare(database);
        ftq.push("jobs", "a");
        ftq.create("next");
    }

    @AfterEach
    void close() {
        ftq.close();
    }

    private String once(WorkItem item, String name) throws Exception {
        return Once.run(database, item, name, connection -> {
            item.push("next", name);
            return book(connection, 1);
        });
    }

    private static void failInDelivery(int delivery, WorkItem item) throws SQLException {
        if (item.deliveries() == delivery) {
            throw new SQLException("after the commit");
        }
    }

    @Test
    void runsDieBetweenCommitAndCheckpoint() throws SQLException {
        ftq.client().work("jobs", item -> {
            once(item, "before");
            failInDelivery(1, item);
            item.step("step", () -> {
                String value = once(item, "inside");
                failInDelivery(2, item);
                return value;
            });
            failInDelivery(3, item);
            item.checkpoint("cursor", "1");
            once(item, "after");
            failInDelivery(4, item);
        });
        for (int delivery = 1; delivery <= 5; delivery++) {
            assertThat(ftq.runDueJobs()).isOne();
            ftq.advance(Duration.ofHours(1));
        }
        assertThat(ftq.texts("next")).containsExactly("before", "inside", "after");
        assertThat(balance(database)).isEqualTo(3);
    }

    @Test
    void aCommittedEffectKeepsItsPushesWhenItsStepThrows() {
        ftq.client().work("jobs", item -> {
            try {
                item.step("step", () -> {
                    item.push("next", "dropped");
                    throw new SQLException(once(item, "committed"));
                });
            } catch (SQLException handled) {
                item.step("step", () -> once(item, "committed"));
            }
        });
        assertThat(ftq.runDueJobsInterrupted()).isEqualTo(2);
        assertThat(ftq.texts("next")).containsExactly("committed");
    }

    @Test
    void aStepBesideAnEffectStoresOnlyItsOwnPushes() {
        ftq.client()
                .work(
                        "jobs",
                        item -> item.step(
                                "a",
                                () -> Once.run(database, item, "book", connection -> {
                                    item.push("next", "rolled back");
                                    FutureTask<String> beside = new FutureTask<>(() -> item.step("b", () -> {
                                        item.push("next", "beside");
                                        return null;
                                    }));
                                    new Thread(beside).start();
                                    throw new SQLException(beside.get());
                                })));
        ftq.runDueJobs();
        assertThat(ftq.texts("next")).containsExactly("beside");
    }

    @Test
    void anEffectCannotCloseABatchAheadOfTheMembersOfItsRun() {
        Label name = Label.of("b");
        ftq.client().work("jobs", item -> {
            item.openBatch(new BatchDefinition(name, Label.of("next"), Item.of("follow-up")));
            Once.run(database, item, "a", connection -> {
                item.closeBatch(name);
                return null;
            });
        });
        ftq.runDueJobs();
        assertThat(ftq.items("jobs").get(0).failure().orElseThrow().reason()).contains("close it after once");
    }

    @Test
    void aCheckpointInsideAnEffectIsRefused() throws SQLException {
        ftq.client()
                .work(
                        "jobs",
                        item -> Once.run(database, item, "book", connection -> {
                            item.checkpoint("cursor", book(connection, 1));
                            return null;
                        }));
        ftq.runDueJobs();
        assertThat(ftq.items("jobs").get(0).failure().orElseThrow().reason()).contains("inside a database transaction");
        assertThat(balance(database)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"progress", "checkpoint", "failure", "acknowledgement"})
    void aCancelledJobPushesWhatItHasCommitted(String foundAt) {
        ftq.client().work("jobs", item -> {
            item.step("a", () -> once(item, "stored"));
            once(item, "committed");
            item.push("next", "dropped");
            ftq.client().cancel(item.queue(), List.of(item.id())).join();
            if (foundAt.equals("progress")) {
                item.progress(1, 2);
            } else if (foundAt.equals("failure")) {
                failInDelivery(1, item);
            }
            if (!foundAt.equals("acknowledgement")) {
                item.checkpoint("b", "1");
            }
        });
        ftq.runDueJobs();
        assertThat(ftq.texts("next")).containsExactly("stored", "committed");
    }

    @Test
    void theRowsOfACancelledJobAreDeleted() throws SQLException {
        List<JobRun> runs = new ArrayList<>();
        ftq.keepDone("jobs", Duration.ofDays(1));
        ftq.client().work("jobs", item -> {
            runs.add(JobRun.of(item));
            once(item, "book");
            ftq.client().cancel(item.queue(), List.of(item.id())).join();
        });
        ftq.runDueJobs();
        for (String rows : List.of("1", "0")) {
            OnceScenario.age(database, runs.get(0).states(), 8);
            assertThat(Sql.run(database, "SELECT count(*) FROM ftq_once")).containsExactly(rows);
        }
        assertThat(ftq.cancelled("jobs")).hasSize(1);
    }
}
