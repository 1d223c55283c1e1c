package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.WorkItem;
import org.ftqueue.testing.InMemoryFtq;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** No push vanishes: each place from which Spring lets a program push, in each kind of run. Each cell counts its jobs. */
class PushTableTest {
    enum Place {
        TRANSACTION,
        BEFORE_COMMIT_LISTENER,
        BEFORE_COMPLETION_CALLBACK,
        AFTER_COMMIT_CALLBACK,
        AFTER_COMMIT_LISTENER,
        AFTER_COMPLETION_LISTENER,
        /** In the job, after its transaction or once has returned. */
        NO_TRANSACTION
    }

    enum Through {
        NO_SERVICE,
        JOINING_SERVICE,
        /** No service, but one has returned just before. In a listener, Spring then forgets the transaction. */
        AFTER_A_SERVICE,
        NEW_TRANSACTION
    }

    enum Call {
        PUSH,
        PUSH_RESULT
    }

    enum Caller {
        REQUEST,
        JOB,
        TEMPLATE_ONCE,
        METHOD_ONCE
    }

    enum FirstRun {
        SUCCEEDS,
        ROLLS_BACK,
        FAILS_AFTER_THE_COMMIT
    }

    record Cell(Place place, Through through, Call call, Caller caller, FirstRun firstRun) {
        /** A request has no item and no retry. Two kinds of push are meant to outlast a rollback. */
        boolean exists() {
            if (place == Place.NO_TRANSACTION) {
                return caller != Caller.METHOD_ONCE && caller != Caller.REQUEST && firstRun != FirstRun.ROLLS_BACK;
            }
            return caller == Caller.REQUEST
                    ? call == Call.PUSH && firstRun == FirstRun.SUCCEEDS
                    : firstRun != FirstRun.ROLLS_BACK
                            || (through != Through.NEW_TRANSACTION && place != Place.AFTER_COMPLETION_LISTENER);
        }

        /** SQLite has one writer at a time. */
        boolean needsOneConnection() {
            return through != Through.NEW_TRANSACTION;
        }

        /** A retry repeats what is outside once, unless it is a result. */
        int jobs() {
            boolean repeats = place == Place.NO_TRANSACTION || caller == Caller.JOB;
            return repeats && call == Call.PUSH && firstRun == FirstRun.FAILS_AFTER_THE_COMMIT ? 2 : 1;
        }
    }

    private static final List<Cell> CELLS = cells();

    private static List<Cell> cells() {
        List<Cell> all = new ArrayList<>();
        for (Place place : Place.values()) {
            for (Through through : Through.values()) {
                for (Call call : Call.values()) {
                    for (Caller caller : Caller.values()) {
                        for (FirstRun firstRun : FirstRun.values()) {
                            all.add(new Cell(place, through, call, caller, firstRun));
                        }
                    }
                }
            }
        }
        return all.stream().filter(Cell::exists).toList();
    }

    /** Has no stack trace, which would only slow the test. */
    static final class OnPurpose extends RuntimeException {
        private static final long serialVersionUID = 1;

        OnPurpose() {
            super("on purpose", null, false, false);
        }
    }

    static class Services {
        @Transactional
        void joining(Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void separate(Runnable work) {
            work.run();
        }
    }

    record Placed(Place place, Runnable push) {
        void at(Place reached) {
            if (reached == place) {
                push.run();
            }
        }
    }

    record Declined(Runnable push) {}

    static class Listeners {
        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void beforeCommit(Placed order) {
            order.at(Place.BEFORE_COMMIT_LISTENER);
        }

        @TransactionalEventListener
        void afterCommit(Placed order) {
            order.at(Place.AFTER_COMMIT_LISTENER);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
        void afterCompletion(Placed order) {
            order.at(Place.AFTER_COMPLETION_LISTENER);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        void afterRollback(Declined order) {
            order.push().run();
        }
    }

    static class Shop {
        @Autowired
        private FtqTemplate jobs;

        @Autowired
        private Services services;

        @Autowired
        private ApplicationEventPublisher events;

        @FtqWorker("JOB")
        void job(int cell, WorkItem item) {
            services.joining(() -> order(cell, item));
            afterwards(cell, item);
        }

        @FtqWorker("TEMPLATE_ONCE")
        void templateOnce(int cell, WorkItem item) throws Exception {
            jobs.once(item, "order", () -> order(cell, item));
            afterwards(cell, item);
        }

        @FtqWorker(value = "METHOD_ONCE", once = true)
        void methodOnce(int cell, WorkItem item) {
            order(cell, item);
        }

        @FtqWorker("fails")
        void fails(String target, WorkItem item) throws Exception {
            Placed order = new Placed(Place.AFTER_COMMIT_LISTENER, () -> jobs.pushResult(item, target, "receipt"));
            jobs.once(item, "order", () -> events.publishEvent(order));
            throw new OnPurpose();
        }

        @FtqWorker(value = "member", once = true)
        void member(String call, WorkItem item) {
            PushOptions member = PushOptions.NONE.inBatch(Label.of("other"));
            switch (call) {
                case "push" -> jobs.push("jobs", call, member);
                case "result" -> jobs.pushResult(item, "jobs", call, member);
                default -> services.separate(() -> jobs.pushResult(item, "jobs", call, member));
            }
        }

        private void afterwards(int number, WorkItem item) {
            placed(number, item).at(Place.NO_TRANSACTION);
            Cell cell = CELLS.get(number);
            if (cell.place() == Place.NO_TRANSACTION
                    && cell.firstRun() != FirstRun.SUCCEEDS
                    && item.deliveries() == 1) {
                throw new OnPurpose();
            }
        }

        private Placed placed(int number, @Nullable WorkItem item) {
            Cell cell = CELLS.get(number);
            Runnable push = switch (cell.call()) {
                case PUSH -> () -> jobs.push("jobs", number);
                case PUSH_RESULT -> () -> jobs.pushResult(Objects.requireNonNull(item), "jobs", number);
            };
            return new Placed(
                    cell.place(),
                    switch (cell.through()) {
                        case NO_SERVICE -> push;
                        case JOINING_SERVICE -> () -> services.joining(push);
                        case AFTER_A_SERVICE ->
                            () -> {
                                services.joining(() -> {});
                                push.run();
                            };
                        case NEW_TRANSACTION -> () -> services.separate(push);
                    });
        }

        void order(int number, @Nullable WorkItem item) {
            Cell cell = CELLS.get(number);
            FirstRun run = item != null && item.deliveries() == 1 ? cell.firstRun() : FirstRun.SUCCEEDS;
            Placed order = placed(number, item);
            order.at(Place.TRANSACTION);
            events.publishEvent(order);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCompletion() {
                    order.at(Place.BEFORE_COMPLETION_CALLBACK);
                }

                @Override
                public void afterCommit() {
                    order.at(Place.AFTER_COMMIT_CALLBACK);
                    if (run == FirstRun.FAILS_AFTER_THE_COMMIT && cell.place() != Place.NO_TRANSACTION) {
                        throw new OnPurpose();
                    }
                }
            });
            if (run == FirstRun.ROLLS_BACK) {
                throw new OnPurpose();
            }
        }

        /** The inner service marks the transaction for a rollback, and Spring keeps that mark for the listener's service. */
        void decline() {
            services.joining(() -> {
                events.publishEvent(new Declined(() -> services.joining(() -> jobs.push("jobs", "declined"))));
                services.joining(() -> {
                    throw new OnPurpose();
                });
            });
        }
    }

    @ParameterizedTest(name = "JPA {0}, auto-commit {1}, outbox {2}")
    @CsvSource({
        "false,true,true", "false,false,true", "false,true,false", "false,false,false",
        "true,true,true", "true,false,true", "true,true,false", "true,false,false"
    })
    void eachCellHasItsJobs(boolean jpa, boolean autoCommit, boolean outbox) {
        shop(outbox)
                .withConfiguration(
                        jpa ? AutoConfigurations.of(HibernateJpaAutoConfiguration.class) : AutoConfigurations.of())
                .withPropertyValues("spring.datasource.hikari.auto-commit=" + autoCommit)
                .run(context -> {
                    assertThat(wrongCells(context, cell -> true)).isEmpty();
                    assertThatAPushAfterARollbackArrivesOrIsAnError(context);
                });
    }

    @Test
    void eachCellWithOneConnectionHasItsJobsOnSqlite(@TempDir Path directory) {
        shop(true)
                .withPropertyValues("spring.datasource.url=jdbc:sqlite:" + directory.resolve("shop.db"))
                .run(context -> assertThat(wrongCells(context, Cell::needsOneConnection))
                        .isEmpty());
    }

    /** Only a row of the outbox outlasts a refusal by the cluster. */
    @ParameterizedTest(name = "JPA {0}, auto-commit {1}")
    @CsvSource({"false,true", "false,false", "true,true", "true,false"})
    void eachPushOfARequestWaitsForTheCluster(boolean jpa, boolean autoCommit) {
        shop(true)
                .withConfiguration(
                        jpa ? AutoConfigurations.of(HibernateJpaAutoConfiguration.class) : AutoConfigurations.of())
                .withPropertyValues("spring.datasource.hikari.auto-commit=" + autoCommit)
                .run(context -> {
                    InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                    ftq.client().destroy(QueueRef.of(Label.of("jobs")), false).join();
                    List<String> requests = request(context, cell -> true);
                    assertThat(new JdbcTemplate(context.getBean(DataSource.class))
                                    .queryForList("SELECT id FROM ftq_outbox"))
                            .hasSameSizeAs(requests);
                    ftq.create("jobs");
                    context.getBean(JobOutbox.class).relays().get(0).flush();
                    assertThat(ftq.texts("jobs")).containsExactlyInAnyOrderElementsOf(requests);
                });
    }

    /** Runs the cells that are no jobs, and returns their bodies. */
    private static List<String> request(BeanFactory beans, Predicate<Cell> chosen) {
        List<Integer> cells = IntStream.range(0, CELLS.size())
                .filter(cell -> CELLS.get(cell).caller() == Caller.REQUEST && chosen.test(CELLS.get(cell)))
                .boxed()
                .toList();
        cells.forEach(cell -> beans.getBean(Services.class)
                .joining(() -> beans.getBean(Shop.class).order(cell, null)));
        return cells.stream().map(String::valueOf).toList();
    }

    @Test
    void thePushOfAListenerOfOnceOutlastsAFailedRun() {
        shop(true).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            ftq.push("fails", "jobs");
            ftq.runDueJobs();
            assertThat(ftq.texts("jobs")).containsExactly("receipt");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"push", "result", "result of a new transaction"})
    void aMemberOfAnotherBatchFailsItsOnce(String call) {
        shop(true).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            context.getBean(FtqTemplate.class).openBatch("other", "jobs", "");
            ftq.push("member", call);
            ftq.runDueJobs();
            assertThat(ftq.items("member").get(0).failure().orElseThrow().reason())
                    .contains("batch 'other'");
            assertThat(ftq.texts("jobs")).isEmpty();
            assertThat(new JdbcTemplate(context.getBean(DataSource.class)).queryForList("SELECT name FROM ftq_once"))
                    .isEmpty();
        });
    }

    private static ApplicationContextRunner shop(boolean outbox) {
        return TransactionsTest.application(outbox)
                .withBean(Services.class)
                .withBean(Listeners.class)
                .withBean(Shop.class);
    }

    private static List<String> wrongCells(BeanFactory beans, Predicate<Cell> chosen) {
        InMemoryFtq ftq = beans.getBean(InMemoryFtq.class);
        request(beans, chosen);
        for (int cell = 0; cell < CELLS.size(); cell++) {
            Caller caller = CELLS.get(cell).caller();
            if (caller != Caller.REQUEST && chosen.test(CELLS.get(cell))) {
                ftq.push(caller.name(), String.valueOf(cell));
            }
        }
        ftq.runDueJobs();
        ftq.advance(Duration.ofHours(1));
        ftq.runDueJobs();
        List<String> arrived = ftq.texts("jobs");
        List<String> wrong = new ArrayList<>();
        for (int cell = 0; cell < CELLS.size(); cell++) {
            int count = Collections.frequency(arrived, String.valueOf(cell));
            if (chosen.test(CELLS.get(cell)) && count != CELLS.get(cell).jobs()) {
                wrong.add(CELLS.get(cell) + " has " + count + " jobs\n");
            }
        }
        for (String queue : List.of("JOB", "TEMPLATE_ONCE", "METHOD_ONCE")) {
            assertThat(ftq.items(queue)).as(queue).isEmpty();
            assertThat(ftq.deadLetters(queue)).as(queue).isEmpty();
        }
        return wrong;
    }

    private static void assertThatAPushAfterARollbackArrivesOrIsAnError(BeanFactory beans) {
        try (LogLines log = new LogLines()) {
            assertThatThrownBy(beans.getBean(Shop.class)::decline).isInstanceOf(OnPurpose.class);
            if (!beans.getBean(InMemoryFtq.class).texts("jobs").contains("declined")) {
                assertThat(log.lines()).anyMatch(line -> line.startsWith("ERROR") && line.contains("a job"));
            }
        }
    }
}
