package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.ftqueue.client.WorkItem;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.core.Ordered;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Two services, a logging aspect, a timing aspect with an order, and a read replica get no warning with once. */
class HealthyProgramsTest {
    private final AtomicInteger advisedCalls = new AtomicInteger();

    static class Services {
        @Autowired
        private DataSource database;

        @Autowired
        private FtqTemplate jobs;

        @Transactional(readOnly = true)
        void readPrice() {
            new JdbcTemplate(database).execute("SELECT 1");
        }

        @Transactional
        void book() {
            new JdbcTemplate(database).execute("SELECT 1");
        }

        @Transactional
        void sendReceipt(WorkItem item) {
            jobs.pushResult(item, "jobs", "receipt");
            jobs.push("jobs", "receipt");
        }
    }

    static class Workers {
        @Autowired
        private Services services;

        @FtqWorker(value = "orders", once = true)
        void order(WorkItem item) {
            services.readPrice();
            services.book();
            services.sendReceipt(item);
        }
    }

    private Advisor aspect(int order) {
        NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
            advisedCalls.incrementAndGet();
            return call.proceed();
        });
        advisor.setMappedNames("order", "book");
        advisor.setOrder(order);
        return advisor;
    }

    private static DataSource withReplica() {
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return TransactionSynchronizationManager.isCurrentTransactionReadOnly();
            }
        };
        String url = "jdbc:h2:mem:healthy;DB_CLOSE_DELAY=-1";
        routing.setTargetDataSources(
                Map.of(false, new DriverManagerDataSource(url), true, new DriverManagerDataSource(url)));
        routing.afterPropertiesSet();
        return new LazyConnectionDataSourceProxy(routing);
    }

    @Test
    void neitherTheStartNorAJobWarns() {
        BeanDefinitionCustomizer asAspect = bean -> bean.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
        try (LogLines log = new LogLines()) {
            TransactionsTest.application(true)
                    .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                    .withBean(DataSource.class, HealthyProgramsTest::withReplica)
                    .withBean("logging", Advisor.class, () -> aspect(Ordered.LOWEST_PRECEDENCE), asAspect)
                    .withBean("timing", Advisor.class, () -> aspect(0), asAspect)
                    .withBean(Services.class)
                    .withBean(Workers.class)
                    .run(context -> {
                        InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                        ftq.push("orders", "a", "b");
                        ftq.runDueJobs();
                        assertThat(ftq.texts("jobs")).hasSize(4);
                    });
            assertThat(advisedCalls).hasValue(8);
            assertThat(log.lines()).allMatch(line -> line.startsWith("INFO"));
        }
    }
}
