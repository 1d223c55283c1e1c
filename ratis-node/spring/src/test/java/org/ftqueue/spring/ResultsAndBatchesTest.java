package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.testing.FullNode;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class ResultsAndBatchesTest {
    private static final Duration WAIT = Duration.ofMinutes(2);

    record Page(int linkCount) {}

    record Crawler(FtqTemplate jobs) {
        @FtqWorker("pages")
        void crawl(int links, WorkItem item) {
            for (int i = 0; i < links; i++) {
                jobs.pushToBatch(item, "pages", 0);
            }
            jobs.setResult(item, new Page(links));
        }
    }

    private interface Case {
        void run(FtqTemplate jobs, InMemoryFtq ftq, TransactionTemplate transactions);
    }

    private static ApplicationContextRunner application(boolean outbox) {
        return TransactionsTest.application(outbox)
                .withConfiguration(AutoConfigurations.of(JacksonAutoConfiguration.class))
                .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE")
                .withBean(Crawler.class)
                .withBean("pages", FtqQueue.class, () -> FtqQueue.named("pages").keepDone(Duration.ofHours(1)));
    }

    private static void run(ApplicationContextRunner application, Case test) {
        application.run(context -> test.run(
                context.getBean(FtqTemplate.class),
                context.getBean(InMemoryFtq.class),
                context.getBean(TransactionTemplate.class)));
    }

    @Test
    void aResultTravelsAsJsonOfTheApplicationsMapper() {
        run(application(false), (jobs, ftq, transactions) -> {
            ItemId id = jobs.pushForId("pages", 0);
            assertThat(jobs.result(jobs.status("pages", id, Duration.ofMillis(1)), Page.class))
                    .isEmpty();
            ftq.runDueJobs();
            QueuedItem done = jobs.status("pages", id);
            assertThat(ftq.results("pages")).containsExactly("{\"link_count\":0}");
            assertThat(jobs.result(done, Page.class)).contains(new Page(0));
            assertThat(jobs.result(done, new ParameterizedTypeReference<Map<String, Long>>() {}))
                    .contains(Map.of("link_count", 0L));
            assertThatThrownBy(() -> jobs.result(done, Long.class))
                    .hasMessageStartingWith("the result is not a valid java.lang.Long");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void uniqueJobsAreMergedAlsoInATransaction(boolean outbox) {
        run(application(outbox), (jobs, ftq, transactions) -> {
            PushOptions unique = PushOptions.NONE.uniqueBy(Label.of("key"));
            assertThat(jobs.pushForId("jobs", "a", unique)).isEqualTo(jobs.pushForId("jobs", "b", unique));
            transactions.executeWithoutResult(status -> {
                jobs.push("jobs", "c", unique.replacing(Label.of("key")));
                jobs.push("jobs", "d", unique);
            });
            assertThat(ftq.texts("jobs")).containsExactly("c");
        });
    }

    @Test
    void aBatchCommitsWithItsTransactionAndItsWorkersAddMembers() {
        run(application(true), (jobs, ftq, transactions) -> {
            for (String name : List.of("rolled back", "site")) {
                transactions.executeWithoutResult(status -> {
                    jobs.push("pages", 2, jobs.openBatch(name, "jobs", name));
                    jobs.closeBatch(name);
                    if (name.equals("rolled back")) {
                        status.setRollbackOnly();
                    }
                });
            }
            ftq.runDueJobs();
            assertThat(jobs.batch("site").done()).isEqualTo(3);
            ftq.advance(Duration.ofDays(31));
            assertThat(ftq.texts("jobs")).containsExactly("site");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aListenersCloseDoesNotOvertakeTheMembers(boolean outbox) {
        run(application(outbox), (jobs, ftq, transactions) -> {
            PushOptions member = jobs.openBatch("site", "jobs", "");
            transactions.executeWithoutResult(status -> {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCompletion(int outcome) {
                        jobs.closeBatch("site");
                    }
                });
                jobs.push("pages", 0, member);
            });
            assertThat(ftq.batch("site").state()).isEqualTo(BatchInfo.State.CLOSED);
        });
    }

    @Test
    void aCloseIsRefusedWhileAMemberStaysInTheOutbox() {
        run(application(true), (jobs, ftq, transactions) -> {
            PushOptions member = jobs.openBatch("site", "jobs", "");
            transactions.executeWithoutResult(status -> jobs.push("missing", 0, member));
            assertThatThrownBy(() -> jobs.closeBatch("site")).hasMessageContaining("still wait in ftq_outbox");
            ftq.create("missing");
            jobs.closeBatch("site");
            assertThat(ftq.batch("site").state()).isEqualTo(BatchInfo.State.CLOSED);
        });
    }

    @Test
    void callsWaitForTheRelayAndTheWorkers() {
        try (FullNode node = new FullNode("jobs")) {
            application(true)
                    .withPropertyValues("ftqueue.in-memory=false", "ftqueue.timeout=2m")
                    .withBean(FtqClient.class, node::client)
                    .run(context -> {
                        FtqTemplate jobs = context.getBean(FtqTemplate.class);
                        assertThat(jobs.status("pages", jobs.pushForId("pages", 0), WAIT)
                                        .state())
                                .isEqualTo(ItemState.DONE);
                        Label site = Label.of("site");
                        PushOptions member = PushOptions.NONE.inBatch(site);
                        // These rows do not wake the relay.
                        try (Connection connection =
                                context.getBean(DataSource.class).getConnection()) {
                            Outbox.openBatch(connection, new BatchDefinition(site, Label.of("jobs"), Item.of("")));
                            jobs.push("pages", 0, member);
                            Outbox.push(connection, Label.of("pages"), Item.of("1"), member);
                        }
                        jobs.closeBatch("site");
                        assertThat(jobs.batch("site", WAIT).done()).isEqualTo(3);
                    });
        }
    }

    @Test
    void combinationsThatCannotWorkAreRefused() {
        run(application(false), (jobs, ftq, transactions) -> {
            transactions.executeWithoutResult(status -> {
                assertThatThrownBy(() -> jobs.openBatch("a", "jobs", "")).hasMessageContaining("needs the outbox");
                assertThatThrownBy(() -> jobs.closeBatch("a")).hasMessageContaining("needs the outbox");
                assertThatThrownBy(() -> jobs.pushForId("jobs", "")).hasMessageContaining("no id before");
            });
            assertThatThrownBy(() -> jobs.pushForId("jobs", "", PushOptions.NONE.onceFor(Label.of("key"), 1)))
                    .hasMessageContaining("remembers no id");
            ItemId id = jobs.pushForId("pages", 1);
            ftq.runDueJobs();
            assertThat(jobs.status("pages", id.plus(1)).state().word())
                    .as("a job without a batch adds plain jobs")
                    .isEqualTo("done");
        });
        run(application(true), (jobs, ftq, transactions) -> {
            jobs.openBatch("parent", "jobs", "");
            Runnable openChild = () -> jobs.openBatch("child", "jobs", "", batch -> batch.inBatch(Label.of("parent")));
            assertThatThrownBy(() -> transactions.executeWithoutResult(status -> openChild.run()))
                    .hasMessageContaining("open it outside the transaction");
            openChild.run();
            assertThat(ftq.batch("parent").pending()).isOne();
        });
    }

    @Test
    void aDeclaredScheduleHasItsOptions() {
        PushOptions options =
                PushOptions.NONE.withAttribute("a", "b").inGroup(Label.of("g")).expiringAfter(86_400_000);
        FtqSchedule hourly =
                new FtqSchedule("hourly", Timetable.cron("0 * * * *", "Europe/Berlin"), "jobs", "", options).unique();
        run(application(false).withBean(FtqSchedule.class, () -> hourly), (jobs, ftq, transactions) -> {
            ftq.advance(Duration.ofHours(3));
            assertThat(ftq.items("jobs")).singleElement().satisfies(item -> {
                assertThat(item.attributes().values()).containsEntry("a", "b");
                assertThat(item.group()).contains(Label.of("g"));
                assertThat(item.expiresAt()).isPresent();
            });
        });
    }
}
