package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.spring.TransactionsTest.application;

import java.util.List;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Work that once does not cover gets one warning. */
class OutsideOnceTest {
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
                    .singleElement()
                    .asString()
                    .contains("a crash skips");
        });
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
