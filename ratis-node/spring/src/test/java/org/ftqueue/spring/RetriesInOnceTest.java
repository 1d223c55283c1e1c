package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.annotation.Transactional;

/** A failed attempt of a retried method commits nothing inside once. */
class RetriesInOnceTest {
    @Retention(RetentionPolicy.RUNTIME)
    @interface Retryable {}

    /** Retries once, outside the transaction's advice, as Spring and Spring Retry do. */
    private static DefaultPointcutAdvisor retries() {
        DefaultPointcutAdvisor advisor = new DefaultPointcutAdvisor(
                AnnotationMatchingPointcut.forMethodAnnotation(Retryable.class), (MethodInterceptor) call -> {
                    try {
                        return ((ProxyMethodInvocation) call).invocableClone().proceed();
                    } catch (IOException | UncheckedIOException first) {
                        return ((ProxyMethodInvocation) call).invocableClone().proceed();
                    }
                });
        advisor.setOrder(Ordered.LOWEST_PRECEDENCE - 1);
        return advisor;
    }

    static class Service {
        @Autowired
        private DataSource database;

        @Autowired
        private FtqTemplate jobs;

        private int attempts;

        void book(WorkItem item) throws Exception {
            OnceScenario.book(DataSourceUtils.getConnection(database), 5);
            jobs.push("jobs", "pushed");
            jobs.pushResult(item, "jobs", "result");
            if (attempts++ == 0) {
                IOException failure = new IOException("on purpose");
                throw item.text().equals("checked") ? failure : new UncheckedIOException(failure);
            }
        }

        @Retryable
        @Transactional
        void retried(WorkItem item) throws Exception {
            book(item);
        }
    }

    static class Client {
        @Autowired
        private ApplicationContext context;

        private int attempts;

        @Retryable
        void call(String by) throws IOException {
            String sql = "UPDATE account SET balance = balance + 5";
            if (by.equals("entities")) {
                SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class))
                        .createNativeQuery(sql)
                        .executeUpdate();
            } else if (by.equals("jdbc") || attempts > 0) {
                new JdbcTemplate(context.getBean(DataSource.class)).update(sql);
            }
            if (attempts++ == 0) {
                throw new IOException("on purpose");
            }
        }
    }

    static class Workers {
        @Autowired
        private Client client;

        @Autowired
        private FtqTemplate jobs;

        @Autowired
        private Service service;

        @Retryable
        @Transactional
        @FtqWorker(value = "both", once = true)
        void both(WorkItem item) throws Exception {
            service.book(item);
        }

        @Retryable
        @FtqWorker(value = "alone", once = true)
        void alone(WorkItem item) throws Exception {
            service.book(item);
        }

        @FtqWorker(value = "client", once = true)
        void client(WorkItem item) throws IOException {
            jobs.push("jobs", "pushed");
            client.call(item.text());
            jobs.pushResult(item, "jobs", "result");
        }

        @FtqWorker(value = "service", once = true, onceKey = "'shared'")
        void service(WorkItem item) throws Exception {
            service.retried(item);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "both, checked, false",
        "both, unchecked, false",
        "alone, unchecked, false",
        "service, checked, false",
        "both, checked, true",
        "client, entities, true",
        "client, jdbc, true",
        "client, web, true"
    })
    void oneCreditAndItsPushesExist(String queue, String failure, boolean jpa) {
        ApplicationContextRunner application = TransactionsTest.application(failure.equals("checked"))
                .withBean(
                        DefaultPointcutAdvisor.class,
                        RetriesInOnceTest::retries,
                        bean -> bean.setRole(BeanDefinition.ROLE_INFRASTRUCTURE))
                .withBean(Service.class)
                .withBean(Client.class)
                .withBean(Workers.class);
        if (jpa) {
            application = application
                    .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                    .withPropertyValues(
                            "spring.jpa.properties.hibernate.connection.handling_mode=DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION")
                    .withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of());
        }
        application.run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            DataSource database = context.getBean(DataSource.class);
            OnceScenario.prepare(database);
            ftq.push(queue, failure);

            ftq.runDueJobs();
            if (jpa && queue.equals("client") && !failure.equals("web")) {
                assertThat(ftq.items(queue).get(0).failure().orElseThrow().reason())
                        .contains("nothing is committed");
                ftq.advance(Duration.ofMinutes(1));
            } else if (queue.equals("service")) {
                ftq.push(queue, "a second job with the key");
            }
            ftq.runDueJobs();

            assertThat(ftq.items(queue)).isEmpty();
            assertThat(OnceScenario.balance(database)).isEqualTo(5);
            assertThat(ftq.texts("jobs")).containsExactlyInAnyOrder("pushed", "result");
        });
    }
}
