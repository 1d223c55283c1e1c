package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Objects;
import java.util.function.Consumer;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Pushes in Spring's transactions, with and without the outbox. */
class TransactionsTest {
    private static ApplicationContextRunner application(boolean outbox) {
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
            TransactionTemplate other = new TransactionTemplate(
                    new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
            assertThatThrownBy(() -> other.executeWithoutResult(
                            status -> context.getBean(FtqTemplate.class).push("jobs", "a")))
                    .hasMessageContaining("not one of the primary DataSource");
        });
    }
}
