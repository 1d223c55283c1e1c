package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.testing.FullNode;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Pushes in Spring's transactions, with and without the outbox. */
class TransactionsTest {
    static ApplicationContextRunner application(boolean outbox) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        FtqAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        TransactionAutoConfiguration.class))
                .withPropertyValues("ftqueue.in-memory=true", "ftqueue.outbox.enabled=" + outbox)
                .withBean(FtqQueue.class, () -> FtqQueue.named("jobs"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyWhatCommitsIsPushed(boolean outbox) {
        application(outbox).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            FtqTemplate jobs = context.getBean(FtqTemplate.class);
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
            transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
            Consumer<TransactionStatus> failing = status -> {
                jobs.push("jobs", "rolled back");
                status.setRollbackOnly();
            };
            transactions.executeWithoutResult(failing);
            transactions.executeWithoutResult(status -> {
                jobs.push("jobs", "a");
                transactions.executeWithoutResult(failing);
                jobs.push("jobs", "b");
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        jobs.push("jobs", "c");
                    }

                    @Override
                    public void afterCompletion(int outcome) {
                        jobs.push("jobs", "d");
                    }
                });
                assertThat(ftq.texts("jobs")).isEmpty();
            });
            assertThat(ftq.texts("jobs")).startsWith("a", "b").containsExactlyInAnyOrder("a", "b", "c", "d");
        });
    }

    static class Forwarder {
        private final FtqTemplate jobs;

        Forwarder(FtqTemplate jobs) {
            this.jobs = jobs;
        }

        @Transactional
        @FtqWorker("numbers")
        void forward(int number) {
            jobs.push("jobs", number);
            Objects.checkIndex(number, 2);
        }
    }

    @Test
    void aWorkerRunsInItsTransaction() {
        application(true).withBean(Forwarder.class).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            ftq.push("numbers", "1", "2");
            assertThat(ftq.runDueJobs()).isEqualTo(2);
            assertThat(ftq.texts("jobs")).containsExactly("1");
        });
    }

    @Test
    void healthShowsARefusedRow() {
        application(true).run(context -> {
            context.getBean(TransactionTemplate.class)
                    .executeWithoutResult(
                            status -> context.getBean(FtqTemplate.class).push("missing", "a"));
            assertThat(context.getBean(HealthCheck.class).check().details().get("refused"))
                    .asString()
                    .contains("missing=row 1: ");
        });
    }

    @Test
    void aMisspeltQueueMakesHealthDownAndAFullOneDoesNot() {
        application(true)
                .withBean("full", FtqQueue.class, () -> FtqQueue.named("full").maxItems(1))
                .run(context -> {
                    HealthCheck health = context.getBean(HealthCheck.class);
                    commit(context, "full");
                    commit(context, "full");
                    assertThat(health.check().details()).containsOnlyKeys("refused");
                    assertThat(health.check().status()).isEqualTo("UP");
                    commit(context, "jbos");
                    assertThat(health.check().details().get("missing"))
                            .asString()
                            .contains("[jbos]");
                    assertThat(health.check().status()).isEqualTo("DOWN");
                });
    }

    @Test
    void aPurgeEmptiesTheOutbox() {
        application(true).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            commit(context, "later");
            ftq.purge();
            assertThat(context.getBean(HealthCheck.class).check().details()).isEmpty();
            ftq.create("later");
            commit(context, "later");
            assertThat(ftq.texts("later")).hasSize(1);
        });
    }

    @Test
    void gaugesShowTheSizeTheAgeAndTheRefusalsOfTheOutbox() {
        application(true).run(context -> {
            MeterRegistry meters = new SimpleMeterRegistry();
            context.getBean(MeterBinder.class).bindTo(meters);
            assertThat(meters.getMeters()).hasSize(3);
            Gauge size = meters.get("ftqueue.outbox.size").gauge();
            Gauge age = meters.get("ftqueue.outbox.age").gauge();
            await().until(() -> size.value() == 0 && age.value() == 0);
            commit(context, "missing");
            commit(context, "missing");
            JdbcTemplate database = new JdbcTemplate(context.getBean(DataSource.class));
            database.update("UPDATE ftq_outbox SET created_at = created_at - INTERVAL '1' HOUR WHERE id = 1");
            await().until(() -> size.value() == 2 && age.value() >= 3_600 && age.value() < 7_200);
            assertThat(meters.get("ftqueue.outbox.refusals").gauge().value()).isOne();
            database.execute("DROP TABLE ftq_outbox");
            await().until(() -> Double.isNaN(size.value()));
        });
    }

    /** The first pushes also come before the declaration of their queue. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSilentClusterHoldsNoConnection(boolean outbox) {
        try (FullNode node = new FullNode()) {
            CompletableFuture<Boolean> answers = new CompletableFuture<>();
            node.refuse(step -> !answers.join());
            application(outbox)
                    .withPropertyValues("ftqueue.in-memory=false", "spring.datasource.hikari.maximum-pool-size=1")
                    .withBean(FtqClient.class, node::client)
                    .run(context -> {
                        FtqTemplate jobs = context.getBean(FtqTemplate.class);
                        TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
                        try {
                            assertThat(CompletableFuture.runAsync(() -> {
                                        transactions.executeWithoutResult(status -> jobs.push("jobs", "a"));
                                        transactions.executeWithoutResult(status -> {
                                            jobs.push("jobs", "b");
                                            afterCompletion(() -> jobs.push("jobs", "c"));
                                        });
                                    }))
                                    .succeedsWithin(Waits.TIMEOUT);
                        } finally {
                            answers.complete(true);
                        }
                        QueueRef queue = QueueRef.of(Label.of("jobs"));
                        await().ignoreExceptions()
                                .until(() -> node.client().size(queue).join() == 3);
                        assertThat(node.client().pop(queue, 3).join())
                                .map(Item::text)
                                .containsExactly("a", "b", "c");
                    });
        }
    }

    @Test
    void withoutTheOutboxTheJobsThatWaitForTheClusterAreBounded() {
        try (FullNode node = new FullNode("jobs")) {
            CompletableFuture<Boolean> answers = new CompletableFuture<>();
            node.refuse(step -> step instanceof QueueCommand.Push && answers.join());
            application(false)
                    .withPropertyValues("ftqueue.in-memory=false")
                    .withBean(FtqClient.class, node::client)
                    .run(context -> {
                        Runnable large = () -> context.getBean(TransactionTemplate.class)
                                .executeWithoutResult(status ->
                                        context.getBean(FtqTemplate.class).push("jobs", new byte[1 << 20]));
                        try (LogLines log = new LogLines()) {
                            try {
                                Collections.nCopies(64, large).forEach(Runnable::run);
                                assertThatThrownBy(large::run).hasMessageContaining("64 MiB of committed jobs wait");
                            } finally {
                                answers.complete(true);
                            }
                            await().until(() -> log.lines().size() == 64);
                            assertThat(log.lines()).allMatch(line -> line.contains("queue 'jobs' may be lost"));
                        }
                        commit(context, "jobs");
                    });
        }
    }

    private static void commit(BeanFactory beans, String queue) {
        beans.getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> beans.getBean(FtqTemplate.class).push(queue, "a"));
    }

    private static void afterCompletion(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                action.run();
            }
        });
    }

    @Test
    void aTransactionOfAnotherDatabaseIsRefused() {
        application(true).run(context -> {
            TransactionTemplate other = ofAnotherDatabase();
            assertThatThrownBy(() -> other.executeWithoutResult(
                            status -> context.getBean(FtqTemplate.class).push("jobs", "a")))
                    .hasMessageContaining("not one of the primary DataSource");
        });
    }

    @Test
    void aConnectionThatNobodyWillCommitIsRefused() {
        application(true)
                .withPropertyValues("spring.datasource.hikari.auto-commit=false")
                .run(context -> assertThatThrownBy(() -> ofAnotherDatabase().executeWithoutResult(status -> {
                            new JdbcTemplate(context.getBean(DataSource.class)).execute("SELECT 1");
                            context.getBean(FtqTemplate.class).push("jobs", "a");
                        }))
                        .hasMessageContaining("not one of the primary DataSource"));
    }

    @Test
    void anInnerTransactionOfAnotherDatabaseDoesNotCommitTheOuterOne() {
        application(true).run(context -> {
            JdbcTemplate database = new JdbcTemplate(context.getBean(DataSource.class));
            database.execute("CREATE TABLE orders (id INT)");
            context.getBean(TransactionTemplate.class).executeWithoutResult(outer -> {
                database.execute("INSERT INTO orders VALUES (1)");
                ofAnotherDatabase()
                        .executeWithoutResult(inner -> afterCommit(
                                () -> context.getBean(FtqTemplate.class).push("jobs", "a")));
                outer.setRollbackOnly();
            });
            assertThat(database.queryForList("SELECT id FROM orders")).isEmpty();
            assertThat(context.getBean(InMemoryFtq.class).texts("jobs")).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewTransactionHasItsOwnOutcomeAlsoWithLazyBeans(boolean outbox) {
        application(outbox)
                .withBean(LazyInitializationBeanFactoryPostProcessor.class)
                .withBean(Forwarder.class)
                .run(context -> {
                    TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
                    transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
                    transactions.executeWithoutResult(outer -> {
                        context.getBean(FtqTemplate.class).push("numbers", 0);
                        transactions.executeWithoutResult(
                                inner -> context.getBean(FtqTemplate.class).push("numbers", 1));
                        outer.setRollbackOnly();
                    });
                    context.getBean(InMemoryFtq.class).runDueJobs();
                    assertThat(context.getBean(InMemoryFtq.class).texts("jobs")).containsExactly("1");
                });
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void oneConnectionIsEnoughWithJpaAndJdbc(boolean jpa, boolean autoCommit) {
        application(true)
                .withConfiguration(
                        jpa ? AutoConfigurations.of(HibernateJpaAutoConfiguration.class) : AutoConfigurations.of())
                .withPropertyValues(
                        "spring.datasource.hikari.maximum-pool-size=1",
                        "spring.datasource.hikari.auto-commit=" + autoCommit)
                .run(context -> {
                    FtqTemplate jobs = context.getBean(FtqTemplate.class);
                    TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
                    assertThat(transactions.getTransactionManager() instanceof JpaTransactionManager)
                            .isEqualTo(jpa);
                    transactions.executeWithoutResult(status -> {
                        jobs.push("jobs", "rolled back");
                        status.setRollbackOnly();
                    });
                    transactions.executeWithoutResult(status -> jobs.push("jobs", "a"));
                    transactions.executeWithoutResult(status -> afterCommit(() -> jobs.push("jobs", "b")));
                    transactions.executeWithoutResult(status -> afterCompletion(() -> jobs.push("jobs", "c")));
                    transactions.executeWithoutResult(status -> {
                        afterCompletion(() -> jobs.push("jobs", "d"));
                        status.setRollbackOnly();
                    });
                    transactions.executeWithoutResult(status -> afterCompletion(() -> {
                        transactions.executeWithoutResult(service -> {});
                        jobs.push("jobs", "e");
                    }));
                    assertThat(context.getBean(InMemoryFtq.class).texts("jobs"))
                            .containsExactly("a", "b", "c", "d", "e");
                });
    }

    @Test
    void aPushInAReadOnlyTransactionFollowsItsCommitUnlessAWritingOneIsAroundIt() {
        application(true).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            FtqTemplate jobs = context.getBean(FtqTemplate.class);
            TransactionTemplate writing = context.getBean(TransactionTemplate.class);
            TransactionTemplate reading = new TransactionTemplate(writing.getTransactionManager());
            reading.setReadOnly(true);
            reading.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            reading.executeWithoutResult(status -> {
                jobs.push("jobs", "rolled back");
                status.setRollbackOnly();
            });
            reading.executeWithoutResult(status -> {
                jobs.push("jobs", "a");
                assertThat(ftq.texts("jobs")).isEmpty();
            });
            writing.executeWithoutResult(outer -> {
                assertThatThrownBy(() -> reading.executeWithoutResult(status -> jobs.push("jobs", "never")))
                        .hasMessageContaining("push in the writing one");
                afterCompletion(() -> reading.executeWithoutResult(status -> jobs.push("jobs", "b")));
            });
            assertThat(ftq.texts("jobs")).containsExactly("a", "b");
        });
    }

    @Test
    void aDirectPushGoesBehindTheWaitingRowsOfItsGroup() {
        application(true).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            FtqTemplate jobs = context.getBean(FtqTemplate.class);
            context.getBean(TransactionTemplate.class)
                    .executeWithoutResult(status -> jobs.pushInGroup("late", "g", "opened"));
            ftq.create("late");
            assertThatThrownBy(() -> jobs.pushForId("late", "never", PushOptions.NONE.inGroup(Label.of("g"))))
                    .hasMessageContaining("nothing was pushed");
            jobs.pushInGroup("late", "other", "at once");
            jobs.pushInGroup("late", "g", "closed");
            assertThat(ftq.texts("late")).containsExactly("at once", "opened", "closed");
        });
    }

    @Test
    void aRequestWithAnOpenViewNeedsNoSecondConnectionForAGroup() {
        application(true)
                .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                .run(context -> {
                    FtqTemplate jobs = context.getBean(FtqTemplate.class);
                    EntityManagerFactory factory = context.getBean(EntityManagerFactory.class);
                    HikariDataSource pool = context.getBean(HikariDataSource.class);
                    pool.setConnectionTimeout(250);
                    List<Connection> others = new ArrayList<>();
                    try (EntityManager view = factory.createEntityManager()) {
                        TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(view));
                        view.createNativeQuery("SELECT 1").getSingleResult();
                        while (others.size() < pool.getMaximumPoolSize() - 1) {
                            others.add(pool.getConnection());
                        }
                        jobs.pushInGroup("jobs", "g", "a");
                    } finally {
                        TransactionSynchronizationManager.unbindResource(factory);
                        others.forEach(JdbcUtils::closeConnection);
                    }
                    assertThat(context.getBean(InMemoryFtq.class).texts("jobs")).containsExactly("a");
                });
    }

    @Test
    void aListenerPushesAfterAReadOnlyTransactionAndAfterOneOfAnotherDatabase() {
        application(true).run(context -> {
            FtqTemplate jobs = context.getBean(FtqTemplate.class);
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
            transactions.executeWithoutResult(outer -> {
                jobs.push("jobs", "rolled back");
                ofAnotherDatabase().executeWithoutResult(inner -> afterCompletion(() -> jobs.push("jobs", "a")));
                outer.setRollbackOnly();
            });
            transactions.setReadOnly(true);
            transactions.executeWithoutResult(status -> afterCompletion(() -> jobs.push("jobs", "b")));
            assertThat(context.getBean(InMemoryFtq.class).texts("jobs")).containsExactly("a", "b");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withoutADataSourceAPushWaitsInMemoryOnlyIfTheOutboxIsSwitchedOff(boolean outbox) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(FtqAutoConfiguration.class))
                .withPropertyValues("ftqueue.in-memory=true", "ftqueue.outbox.enabled=" + outbox)
                .withBean(FtqQueue.class, () -> FtqQueue.named("jobs"))
                .run(context -> {
                    Runnable order = () -> ofAnotherDatabase()
                            .executeWithoutResult(
                                    status -> context.getBean(FtqTemplate.class).push("jobs", "a"));
                    if (outbox) {
                        assertThatThrownBy(order::run).hasMessageContaining("ftqueue.outbox.enabled=false");
                    } else {
                        order.run();
                    }
                    assertThat(context.getBean(InMemoryFtq.class).texts("jobs")).hasSize(outbox ? 0 : 1);
                });
    }

    @Test
    void withAReactiveManagerOnlyABlockingTransactionOrAnExplicitCallPushes() {
        try (GenericApplicationContext parent = new GenericApplicationContext()) {
            parent.refresh();
            // It is never created, so the test needs no Reactor.
            RootBeanDefinition manager = new RootBeanDefinition(ReactiveTransactionManager.class);
            manager.setAutowireCandidate(false);
            parent.registerBeanDefinition("r2dbc", manager);
            application(true).withParent(parent).run(context -> {
                FtqTemplate jobs = context.getBean(FtqTemplate.class);
                for (Runnable call : List.<Runnable>of(
                        () -> jobs.push("jobs", "refused"),
                        () -> jobs.withoutRemembering().pushForId("jobs", "refused"),
                        () -> jobs.openBatch("batch", "jobs", "refused"),
                        () -> jobs.closeBatch("batch"))) {
                    assertThatThrownBy(call::run).hasMessageContainingAll("'r2dbc'", "outsideReactiveTransaction");
                }
                new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                        .executeWithoutResult(status -> {
                            jobs.push("jobs", "a");
                            afterCompletion(() -> jobs.push("jobs", "b"));
                        });
                jobs.outsideReactiveTransaction().push("jobs", "c");
                assertThat(context.getBean(InMemoryFtq.class).texts("jobs")).containsExactly("a", "b", "c");
            });
        }
    }

    @AutoConfiguration(after = FtqAutoConfiguration.class)
    static class LateDatabase {
        @Bean
        DataSource database() {
            return new DriverManagerDataSource("jdbc:h2:mem:late;DB_CLOSE_DELAY=-1");
        }
    }

    @Test
    void aDataSourceOfAnotherStarterGetsTheOutbox() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(FtqAutoConfiguration.class, LateDatabase.class))
                .withPropertyValues("ftqueue.in-memory=true")
                .run(context -> assertThat(context.getBean(SpringOutbox.class)).isNotNull());
    }

    private static TransactionTemplate ofAnotherDatabase() {
        return new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
    }

    private static void afterCommit(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                action.run();
            }
        });
    }
}
