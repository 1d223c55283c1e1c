package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.spring.TransactionsTest.application;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Work that neither once nor the outbox covers gets one warning. */
class OutsideOnceTest {
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "");

    record Early() {}

    record Late() {}

    static class Service {
        @Autowired
        private FtqTemplate jobs;

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void audit() {}

        @Transactional(propagation = Propagation.REQUIRES_NEW, readOnly = true)
        void read() {}

        @Transactional(propagation = Propagation.NESTED)
        void nested() {}

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void early(Early event) {
            jobs.push("jobs", "early");
        }

        @TransactionalEventListener
        void late(Late event) {
            jobs.push("jobs", "late");
        }
    }

    static class Workers {
        @Autowired
        private Service service;

        @Autowired
        private ApplicationEventPublisher events;

        @Transactional
        @FtqWorker(value = "covered", once = true)
        void covered() {
            service.read();
            service.nested();
            events.publishEvent(new Early());
        }

        @Transactional(noRollbackFor = IllegalStateException.class)
        @FtqWorker(value = "keeps", once = true)
        void keeps() {}

        @FtqWorker("plain")
        void plain() {
            service.audit();
        }

        @FtqWorker(value = "separate", once = true)
        void separate() {
            service.audit();
        }

        @FtqWorker(value = "event", once = true)
        void event() {
            events.publishEvent(new Late());
        }

        @FtqWorker(value = "callback", once = true)
        void callback() {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {}
            });
        }
    }

    @Test
    void aSeparateTransactionAndALateListenerAreNamed() {
        LogLines start = new LogLines();
        application(true).withBean(Service.class).withBean(Workers.class).run(context -> {
            start.close();
            assertThat(start.lines()).anyMatch(line -> line.contains("'keeps' has noRollbackFor"));
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);

            assertThat(warningsOfTwoJobs(ftq, "covered")).isEmpty();
            assertThat(warningsOfTwoJobs(ftq, "plain")).isEmpty();
            assertThat(warningsOfTwoJobs(ftq, "separate"))
                    .singleElement()
                    .asString()
                    .contains("Service.audit");
            assertThat(warningsOfTwoJobs(ftq, "callback"))
                    .singleElement()
                    .asString()
                    .contains("a crash skips");
            assertThat(warningsOfTwoJobs(ftq, "event"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("a crash skips"),
                            line -> assertThat(line).contains("queue 'jobs'", "bypasses the outbox"));
        });
    }

    @Test
    void aPushThatIsRoutedToATenantNeedsAFurtherRelay() throws SQLException {
        DataSource tenant = new DriverManagerDataSource("jdbc:h2:mem:unrelayed;DB_CLOSE_DELAY=-1");
        Outbox.createTables(tenant);
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return TENANT.get();
            }
        };
        routing.setTargetDataSources(
                Map.of("", new DriverManagerDataSource("jdbc:h2:mem:relayed;DB_CLOSE_DELAY=-1"), "acme", tenant));
        application(true).withBean(DataSource.class, () -> routing).run(context -> {
            TENANT.set("acme");
            try (LogLines log = new LogLines()) {
                context.getBean(TransactionTemplate.class)
                        .executeWithoutResult(
                                status -> context.getBean(FtqTemplate.class).push("jobs", "a"));
                assertThat(log.lines()).anyMatch(line -> line.contains("an OutboxRelay for each"));
            } finally {
                TENANT.remove();
            }
        });
    }

    @Test
    void aReactiveTransactionManagerIsNamed() {
        try (GenericApplicationContext parent = new GenericApplicationContext();
                LogLines log = new LogLines()) {
            parent.refresh();
            // It is never created, so the test needs no Reactor.
            RootBeanDefinition manager = new RootBeanDefinition(ReactiveTransactionManager.class);
            manager.setAutowireCandidate(false);
            parent.registerBeanDefinition("r2dbc", manager);
            application(false)
                    .withParent(parent)
                    .run(context -> assertThat(context).hasNotFailed());

            assertThat(log.lines()).anyMatch(line -> line.contains("reactive transactions of bean 'r2dbc'"));
        }
    }

    private static List<String> warningsOfTwoJobs(InMemoryFtq ftq, String queue) {
        try (LogLines log = new LogLines()) {
            ftq.push(queue, "a", "b");
            ftq.runDueJobs();
            assertThat(ftq.items(queue)).isEmpty();
            return log.lines().stream()
                    .filter(line -> line.endsWith("This is logged once"))
                    .toList();
        }
    }
}
