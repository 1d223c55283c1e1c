package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A job that fails leaves no rows, and a transaction that rolls back leaves no results. */
class FailedJobsTest {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private InMemoryFtq ftq;
    private FtqTemplate jobs;
    private JdbcTemplate sql;
    private Service service;

    interface Work {
        void run() throws Exception;
    }

    static class Script {
        volatile WorkHandler handler = item -> {};
    }

    static class Workers {
        private final Script script;

        Workers(Script script) {
            this.script = script;
        }

        @FtqWorker("plain")
        void plain(WorkItem item) throws Exception {
            script.handler.handle(item);
        }

        @Transactional
        @FtqWorker("method")
        void method(WorkItem item) throws Exception {
            script.handler.handle(item);
        }

        @Transactional
        @FtqWorker(value = "slow", timeout = "1s")
        void slow(WorkItem item) throws Exception {
            script.handler.handle(item);
        }

        @jakarta.transaction.Transactional(dontRollbackOn = FileNotFoundException.class)
        @FtqWorker("jakarta")
        void jakarta(WorkItem item) throws Exception {
            script.handler.handle(item);
        }
    }

    @Transactional(noRollbackFor = FileNotFoundException.class)
    static class TransactionalClass {
        private final Script script;

        TransactionalClass(Script script) {
            this.script = script;
        }

        @FtqWorker("class")
        public void run(WorkItem item) throws Exception {
            script.handler.handle(item);
        }
    }

    static class Service {
        @Transactional
        void required(Work work) throws Exception {
            work.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void requiresNew(Work work) throws Exception {
            work.run();
        }

        @Transactional(propagation = Propagation.NESTED)
        void nested(Work work) throws Exception {
            work.run();
        }
    }

    /** Uses nothing that Spring Boot 4 has moved. */
    @EnableTransactionManagement
    @ImportAutoConfiguration(FtqAutoConfiguration.class)
    @Import({Script.class, Workers.class, TransactionalClass.class, Service.class})
    static class Application {
        @Bean
        DataSource database() {
            return new EmbeddedDatabaseBuilder()
                    .setType(EmbeddedDatabaseType.H2)
                    .generateUniqueName(true)
                    .build();
        }

        @Bean
        PlatformTransactionManager transactions(DataSource database) {
            return new DataSourceTransactionManager(database);
        }
    }

    @BeforeEach
    void start() {
        TestPropertyValues.of("ftqueue.in-memory=true", "ftqueue.workers.shutdown-grace=0ms")
                .applyTo(context);
        context.register(Application.class);
        context.refresh();
        ftq = context.getBean(InMemoryFtq.class);
        jobs = context.getBean(FtqTemplate.class);
        service = context.getBean(Service.class);
        sql = new JdbcTemplate(context.getBean(DataSource.class));
        sql.execute("CREATE TABLE steps (name VARCHAR)");
        ftq.create("results");
    }

    @AfterEach
    void stop() {
        context.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"method", "class", "jakarta"})
    void aCheckedExceptionRollsBack(String queue) {
        run(queue, item -> stepAndThrow("half", new IOException("reset")));
        assertThat(steps()).isEmpty();
        assertThat(ftq.items(queue).get(0).failure().orElseThrow().reason()).startsWith("java.io.IOException: reset");
    }

    @ParameterizedTest
    @ValueSource(strings = {"class", "jakarta"})
    void anExceptionThatTheMethodExemptsCommits(String queue) {
        run(queue, item -> stepAndThrow("noted", new FileNotFoundException()));
        assertThat(steps()).containsExactly("noted");
    }

    @Test
    void theTransactionsOfAServiceRollBackToo() {
        run("plain", item -> service.required(() -> stepAndThrow("half", new IOException())));
        run("method", item -> service.requiresNew(() -> stepAndThrow("half", new IOException())));
        run("method", item -> service.nested(() -> stepAndThrow("half", new IOException())));
        assertThat(steps()).isEmpty();
    }

    @Test
    void aNewTransactionThatHasCommittedStays() {
        run("method", item -> {
            service.requiresNew(() -> step("audit"));
            stepAndThrow("half", new IOException());
        });
        assertThat(steps()).containsExactly("audit");
    }

    @Test
    void aWorkerMayCatchTheCheckedExceptionOfAServiceThatJoinsItsTransaction() {
        run("method", item -> fails(() -> service.required(() -> stepAndThrow("declined", new IOException()))));
        assertThat(steps()).containsExactly("declined");
        assertThat(ftq.items("method")).isEmpty();
    }

    @Test
    void aRollbackThatTheJobSurvivesIsLoggedOnce() {
        try (LogLines log = new LogLines()) {
            for (int job = 0; job < 2; job++) {
                run("plain", item -> fails(() -> service.required(() -> stepAndThrow("a", new IOException()))));
            }
            assertThat(log.lines()).singleElement().asString().contains("Service.required", "noRollbackFor");
        }
    }

    @Test
    void otherTransactionsKeepSpringsRulesAlsoOnAThreadThatRanAJob() throws Exception {
        run("method", item -> {});
        fails(() -> service.required(() -> stepAndThrow("checked", new IOException())));
        service.required(() -> {
            step("interrupted");
            Thread.currentThread().interrupt();
        });
        assertThat(Thread.interrupted()).isTrue();
        assertThat(steps()).containsExactly("checked", "interrupted");
    }

    @Test
    void aReturnWithThePendingInterruptOfAShutdownRollsBackUncounted() {
        run("method", item -> halfUntilInterrupted(true));
        assertThat(steps()).isEmpty();
        assertThat(ftq.items("method")).singleElement().matches(item -> item.deliveries() == 0);
    }

    @Test
    void aReturnWithThePendingInterruptOfATimeoutRollsBackAndCounts() {
        run("slow", item -> halfUntilInterrupted(false));
        assertThat(steps()).isEmpty();
        assertThat(ftq.items("slow")).singleElement().matches(item -> item.deliveries() == 1);
    }

    @Test
    void aJobWhoseCommitWasRefusedIsNotDoneEvenIfItHidesThat() {
        run("plain", item -> {
            try {
                template().executeWithoutResult(status -> halfUntilInterrupted(true));
            } catch (CancellationException hidden) {
                Thread.interrupted();
            }
        });
        assertThat(steps()).isEmpty();
        assertThat(ftq.items("plain")).hasSize(1);
    }

    @Test
    void aFlagThatTheWorkerDidNotSetChangesNothing() {
        run("method", item -> {
            step("whole");
            Thread.currentThread().interrupt();
        });
        assertThat(steps()).containsExactly("whole");
        assertThat(ftq.items("method")).isEmpty();
    }

    /** This is what {@code @Retryable} does around {@code @Transactional}. */
    @Test
    void onlyTheAttemptThatCommitsHasResults() {
        ftq.keepDone("plain", Duration.ofDays(1));
        run("plain", item -> {
            jobs.setResult(item, "before");
            fails(() -> service.required(() -> resultsAndThrow(item)));
            service.required(() -> jobs.pushResult(item, "results", "committed"));
            fails(() -> service.required(() -> resultsAndThrow(item)));
        });
        assertThat(ftq.texts("results")).containsExactly("committed");
        assertThat(ftq.results("plain")).containsExactly("before");
    }

    @Test
    void resultsFollowSavepointsNewTransactionsAndOtherThreads() {
        run("plain", item -> {
            service.required(() -> {
                item.push("results", "a");
                fails(() -> service.nested(() -> resultsAndThrow(item)));
                fails(() -> service.requiresNew(() -> resultsAndThrow(item)));
                service.nested(() -> item.push("results", "b"));
            });
            fails(() -> service.required(() -> {
                service.requiresNew(() -> item.push("results", "c"));
                CompletableFuture.runAsync(() -> {
                            fails(() -> service.required(() -> resultsAndThrow(item)));
                            item.push("results", "d");
                        })
                        .join();
                resultsAndThrow(item);
            }));
        });
        assertThat(ftq.texts("results")).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aChildBatchFollowsItsTransactionAndHoldsItsParent() {
        ftq.create("parts");
        context.getBean(Script.class).handler = item -> {
            fails(() -> service.required(() -> {
                split(item, "rolled-back");
                throw new IOException();
            }));
            service.required(() -> split(item, "child"));
        };
        jobs.push("plain", "job", jobs.openBatch("parent", "results", "parent is done"));
        jobs.closeBatch("parent");
        ftq.runDueJobs();
        assertThat(ftq.client().batches().list().join())
                .map(batch -> batch.name().toString())
                .containsExactlyInAnyOrder("parent", "child");
        assertThat(ftq.texts("parts")).containsExactly("child");
        assertThat(ftq.texts("results")).isEmpty();

        ftq.client().work("parts", item -> {});
        ftq.runDueJobs();
        assertThat(ftq.texts("results")).containsExactly("child is done");
        ftq.client().work("results", item -> step(item.text()));
        ftq.runDueJobs();
        assertThat(steps()).containsExactly("child is done", "parent is done");
    }

    private void split(WorkItem item, String name) {
        jobs.pushResult(item, "parts", name, jobs.openBatch(item, name, "results", name + " is done"));
        jobs.closeBatch(item, name);
    }

    @Test
    void aCloseThatWouldOvertakeTheResultsIsRefused() {
        run("method", item -> {
            jobs.pushResult(item, "results", "member", jobs.openBatch("early", "results", "done"));
            jobs.closeBatch("early");
        });
        assertThat(ftq.items("method").get(0).failure().orElseThrow().reason())
                .contains("closeBatch with the WorkItem");
        assertThat(ftq.texts("results")).isEmpty();
    }

    @Test
    void aJobThatATransactionalTestRunsHasItsResults() {
        template().executeWithoutResult(test -> {
            run("method", item -> jobs.pushResult(item, "results", "a"));
            assertThat(ftq.texts("results")).containsExactly("a");
            test.setRollbackOnly();
        });
    }

    private void run(String queue, WorkHandler handler) {
        context.getBean(Script.class).handler = handler;
        ftq.push(queue, "job");
        assertThat(ftq.runDueJobs()).isOne();
    }

    private TransactionTemplate template() {
        return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    }

    private void halfUntilInterrupted(boolean shutDown) {
        step("half");
        if (shutDown) {
            context.getBean(FtqLifecycle.class).stop(() -> {});
        }
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void resultsAndThrow(WorkItem item) {
        jobs.pushResult(item, "results", "rolled back");
        jobs.setResult(item, "rolled back");
        item.push("results", "rolled back");
        item.result("rolled back");
        throw new IllegalStateException("conflict");
    }

    private static void fails(Work work) {
        assertThatThrownBy(work::run).isInstanceOf(Exception.class);
    }

    private void step(String name) {
        sql.update("INSERT INTO steps VALUES (?)", name);
    }

    private void stepAndThrow(String name, Exception failure) throws Exception {
        step(name);
        throw failure;
    }

    private List<String> steps() {
        return sql.queryForList("SELECT name FROM steps ORDER BY name", String.class);
    }
}
