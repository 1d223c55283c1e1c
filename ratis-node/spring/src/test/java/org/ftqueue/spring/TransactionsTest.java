package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Objects;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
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
                    assertThat(context.getBean(InMemoryFtq.class).texts("jobs")).containsExactly("a", "b");
                });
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
