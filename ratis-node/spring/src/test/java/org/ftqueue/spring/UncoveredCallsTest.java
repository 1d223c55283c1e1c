package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.ftqueue.client.WorkItem;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** The start names the methods that leave the transaction of once unseen. */
class UncoveredCallsTest {
    static class Service {
        private final PlatformTransactionManager manager;
        private final DataSource database;

        Service(PlatformTransactionManager manager, DataSource database) throws SQLException {
            this.manager = manager;
            this.database = database;
            database.getConnection().close();
        }

        @Transactional
        void strictly() {
            TransactionTemplate template = new TransactionTemplate(manager);
            template.setIsolationLevel(Isolation.SERIALIZABLE.value());
            template.executeWithoutResult(status -> {});
        }

        FtqTemplate.Work byItself() {
            return () -> database.getConnection().close();
        }
    }

    static class Plain {
        @Autowired
        Service service;

        @FtqWorker("plain")
        void run(WorkItem item) {}
    }

    static class WithOnce {
        @Autowired
        Service service;

        @FtqWorker(value = "whole", once = true)
        void run(WorkItem item) {}
    }

    static class StrictPart {
        @Autowired
        Service service;

        @Autowired
        FtqTemplate jobs;

        @Transactional(isolation = Isolation.SERIALIZABLE)
        @FtqWorker("part")
        void run(WorkItem item) throws Exception {
            jobs.once(item, "a", service.byItself());
        }
    }

    static class Books {
        @Transactional
        void advised() {}

        /** Its lock has always ended before the commit. */
        @Transactional
        synchronized void alone() {
            advised();
        }
    }

    static class Locking {
        @Autowired
        Books books;

        @FtqWorker(value = "block", once = true)
        void block(WorkItem item) {
            synchronized (this) {
                books.advised();
            }
        }

        @Transactional(noRollbackFor = IllegalStateException.class)
        @FtqWorker(value = "keeps", once = true)
        void keeps(WorkItem item) {}

        synchronized void withoutTransaction() {}
    }

    @Test
    void locksAndAspectsAroundTheTransactionOfAServiceAreNamed() {
        try (LogLines log = new LogLines()) {
            OnceLikeATransactionTest.withAspect(call -> call.proceed())
                    .withBean(Books.class)
                    .withBean(Locking.class)
                    .run(context -> assertThat(log.lines())
                            .filteredOn(line -> line.startsWith("WARN"))
                            .satisfiesExactlyInAnyOrder(
                                    line -> assertThat(line).contains("$Locking.block holds a lock"),
                                    line -> assertThat(line).contains("the aspect", "a lock of it ends before"),
                                    line -> assertThat(line).contains("'keeps' has noRollbackFor")));
        }
    }

    private static List<String> warnings(Class<?> worker) {
        ApplicationContextRunner application =
                TransactionsTest.application(false).withBean(Service.class).withBean(worker);
        try (LogLines log = new LogLines()) {
            application.run(context -> assertThat(context).hasNotFailed());
            return log.lines().stream().filter(line -> line.startsWith("WARN")).toList();
        }
    }

    @Test
    void onlyTheBeansOfAWorkerWithOnceAreNamed() {
        assertThat(warnings(Plain.class)).isEmpty();
        assertThat(warnings(WithOnce.class))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("$Service.byItself opens a connection", "queue 'whole'"),
                        line -> assertThat(line).contains("$Service.strictly sets an isolation level"));
        assertThat(warnings(StrictPart.class)).singleElement().asString().contains("opens a connection");
    }
}
