package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.outbox.once.OnceScenario.balance;
import static org.ftqueue.spring.TransactionsTest.application;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PostPersist;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Worker methods with {@code once = true}. */
class OnceWorkerTest {
    /** Public, since SpEL reads the key. */
    public static class Scripted {
        public static String key;

        private Callable<String> effect;

        @FtqWorker(value = "plain", once = true)
        void plain() throws Exception {
            effect.call();
        }

        @FtqWorker(value = "job", once = true, onceKey = "T(org.ftqueue.spring.OnceWorkerTest$Scripted).key")
        void keyed() throws Exception {
            effect.call();
        }
    }

    static Stream<OnceScenario> scenarios() {
        return OnceScenario.all().filter(scenario -> !scenario.toString().endsWith("[calls]"));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void scenario(OnceScenario scenario) {
        application(false).withBean(Scripted.class).run(context -> {
            DataSource database = context.getBean(DataSource.class);
            Declarations declared = context.getBean(Declarations.class);
            Map<String, WorkHandler> handlers = declared.workers().stream()
                    .collect(Collectors.toMap(
                            worker -> worker.queue().toString(),
                            worker -> RunningJob.around(worker.handler(declared.beans(), declared.bodies()))));
            scenario.run(database, (item, name, key, effect) -> {
                Scripted.key = key;
                context.getBean(Scripted.class).effect = () -> effect.apply(DataSourceUtils.getConnection(database));
                handlers.get(key == null ? "plain" : "job").handle(item);
                return null;
            });
        });
    }

    record Credit(Long order, int cents) {}

    static class Bank {
        @Autowired
        private DataSource database;

        @Autowired
        private FtqTemplate jobs;

        @Autowired
        private PlatformTransactionManager manager;

        @Autowired
        private ApplicationEventPublisher events;

        @Transactional
        @FtqWorker(value = "credits", once = true, onceKey = "order")
        void credit(Credit credit) throws SQLException {
            OnceScenario.book(DataSourceUtils.getConnection(database), credit.cents());
        }

        @FtqWorker(value = "pushes", once = true)
        void push(WorkItem item) {
            jobs.push("jobs", "pushed");
            jobs.pushResult(item, "jobs", "result");
            TransactionTemplate nested = new TransactionTemplate(manager);
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
            nested.executeWithoutResult(status -> {
                jobs.pushResult(item, "jobs", "rolled back");
                status.setRollbackOnly();
            });
            events.publishEvent(item);
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void listen(WorkItem item) {
            jobs.pushResult(item, "jobs", "of a listener");
        }

        @Transactional
        @FtqWorker("direct")
        void direct(WorkItem item) throws Exception {
            Once.run(database, item, "push", connection -> {
                jobs.pushResult(item, "jobs", "direct");
                return null;
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachKindOfPushArrivesOnce(boolean outbox) {
        application(outbox).withBean(Bank.class).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            ftq.push("pushes", "a");
            ftq.push("direct", "a");
            ftq.runDueJobsTwice();
            assertThat(ftq.texts("jobs")).containsExactlyInAnyOrder("pushed", "result", "of a listener", "direct");
        });
    }

    @Test
    void aKeyOfTheBodyHoldsUntilThePurge() {
        application(true)
                .withBean(Bank.class)
                .withPropertyValues("ftqueue.once.keep=2")
                .run(context -> {
                    InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                    DataSource database = context.getBean(DataSource.class);
                    OnceScenario.prepare(database);
                    ftq.push("credits", "{\"order\":1,\"cents\":1}", "{\"order\":1,\"cents\":2}", "{\"cents\":4}");
                    ftq.runDueJobs();
                    assertThat(balance(database)).isOne();
                    assertThat(ftq.items("credits")
                                    .get(0)
                                    .failure()
                                    .orElseThrow()
                                    .reason())
                            .contains("onceKey 'order'", "not null");
                    assertThat(Sql.run(database, "SELECT keep_ms FROM ftq_once"))
                            .containsExactly("172800000");
                    ftq.purge();
                    assertThat(Sql.run(database, "SELECT name FROM ftq_once")).isEmpty();
                });
    }

    @Test
    void theTransactionOfATestRollsEverythingBack() {
        application(true).withBean(Bank.class).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            DataSource database = context.getBean(DataSource.class);
            OnceScenario.prepare(database);
            PlatformTransactionManager manager = context.getBean(PlatformTransactionManager.class);
            var transaction = manager.getTransaction(null);
            ftq.push("credits", "{\"order\":1,\"cents\":5}");
            ftq.runDueJobsTwice();
            List<String> inside = Sql.run(DataSourceUtils.getConnection(database), "SELECT balance FROM account");
            manager.rollback(transaction);
            assertThat(inside).containsExactly("5");
            assertThat(ftq.items("credits")).isEmpty();
            assertThat(balance(database)).isZero();
        });
    }

    @Entity(name = "booking")
    static class Booking {
        @Id
        @GeneratedValue
        long id;

        String note;
        transient WorkItem job;

        @PostPersist
        void stored() {
            job.push("jobs", note);
        }
    }

    static class Ledger {
        @PersistenceContext
        private EntityManager entities;

        @FtqWorker(value = "bookings", once = true)
        void book(String note, WorkItem job) {
            Booking booking = new Booking();
            booking.note = note;
            booking.job = job;
            entities.persist(booking);
        }
    }

    @Test
    void anEntityCommitsWithTheRowAlsoIfItsFlushFails() {
        application(true)
                .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                .withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(Booking.class.getName()))
                .withBean(Ledger.class)
                .run(context -> {
                    InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                    DataSource database = context.getBean(DataSource.class);
                    ftq.push("bookings", "short", "too long".repeat(100));
                    ftq.runDueJobsTwice();
                    assertThat(Sql.run(database, "SELECT note FROM booking")).containsExactly("short");
                    assertThat(Sql.run(database, "SELECT name FROM ftq_once")).containsExactly("job");
                    assertThat(ftq.texts("jobs")).containsExactly("short");
                    assertThat(ftq.items("bookings")).hasSize(1);
                });
    }

    static class Apart {
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        @FtqWorker(value = "credits", once = true)
        void credit() {}
    }

    @Test
    void aMethodWithATransactionOfItsOwnStopsTheStart() {
        application(true)
                .withBean(Apart.class)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("remove propagation"));
    }
}
