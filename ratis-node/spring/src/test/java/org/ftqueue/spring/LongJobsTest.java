package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.spring.TransactionsTest.application;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Checkpoints, steps and once through {@link FtqTemplate}. */
class LongJobsTest {
    record Source(String name, int pages) {}

    static class Imports {
        private final List<Object> values = new ArrayList<>();

        @Autowired
        private DataSource database;

        @Autowired
        private FtqTemplate jobs;

        List<Object> values() {
            return values;
        }

        @FtqWorker("imports")
        void load(WorkItem item) throws Exception {
            values.add(jobs.step(item, "untyped", Object.class, () -> 7L));
            jobs.step(item, "announce", () -> jobs.pushResult(item, "jobs", "begun"));
            String name = jobs.step(item, "name", String.class, () -> "a \"text\"");
            Source source = jobs.step(item, "open", Source.class, () -> new Source(name, 2));
            for (int page = jobs.readCheckpoint(item, "page", int.class).orElse(0); page < source.pages(); page++) {
                String body = source.name() + page;
                jobs.once(item, "page-" + page, () -> {
                    new JdbcTemplate(database).update("UPDATE account SET balance = balance + 1");
                    jobs.push("jobs", body);
                    failIn(1, item);
                });
                failIn(2, item);
                jobs.checkpoint(item, "page", page + 1);
            }
        }

        private static void failIn(int delivery, WorkItem item) throws Exception {
            if (item.deliveries() == delivery) {
                throw new Exception("on purpose");
            }
        }

        @Transactional
        @FtqWorker("misplaced")
        void misplaced(WorkItem item) throws Exception {
            switch (item.text()) {
                case "checkpoint" -> item.checkpoint("a", "1");
                case "step" -> jobs.step(item, "a", () -> values.add("ran"));
                default -> jobs.once(item, "a", () -> values.add("ran"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJobOutlastsStopsAndFailures(boolean outbox) {
        List<Observation.Context> spans = new ArrayList<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(spans::add);
        application(outbox)
                .withBean(Imports.class)
                .withBean(ObservationRegistry.class, () -> registry)
                .run(context -> {
                    DataSource database = context.getBean(DataSource.class);
                    OnceScenario.prepare(database);
                    InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                    ftq.push("imports", "a");
                    for (int delivery = 1; delivery <= 3; delivery++) {
                        ftq.runDueJobsInterrupted();
                        ftq.advance(Duration.ofHours(1));
                    }
                    assertThat(ftq.items("imports")).isEmpty();
                    assertThat(ftq.texts("jobs")).containsExactly("begun", "a \"text\"0", "a \"text\"1");
                    assertThat(OnceScenario.balance(database)).isEqualTo(2);
                    assertThat(context.getBean(Imports.class).values())
                            .as("the type is the same in each run")
                            .containsOnly(7);
                    assertThat(spans)
                            .as("stops are no errors")
                            .filteredOn(span -> span.getError() != null)
                            .hasSize(2);
                });
    }

    @Test
    void nothingIsStoredInsideATransactionAndTheJobCanBeCancelled() {
        application(true).withBean(Imports.class).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            ftq.keepDone("misplaced", Duration.ofHours(1));
            ftq.push("misplaced", "checkpoint", "step", "once");
            ftq.runDueJobs();
            assertThat(ftq.items("misplaced")).hasSize(3).allSatisfy(item -> {
                assertThat(item.failure().orElseThrow().reason())
                        .containsPattern("^java.lang.IllegalStateException: .*transaction");
                assertThat(item.checkpoints()).isEmpty();
            });
            assertThat(context.getBean(Imports.class).values()).isEmpty();

            FtqTemplate jobs = context.getBean(FtqTemplate.class);
            ItemId id = ftq.items("misplaced").get(0).id();
            assertThat(jobs.cancel("misplaced", id)).isTrue();
            assertThat(jobs.cancel("misplaced", id)).isFalse();
            QueuedItem status = jobs.status("misplaced", id, Duration.ofHours(1));
            assertThat(status.cancelled()).isTrue();
            assertThat(jobs.result(status, String.class)).isEmpty();
        });
    }
}
