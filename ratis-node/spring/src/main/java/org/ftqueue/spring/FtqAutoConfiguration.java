package org.ftqueue.spring;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.connection.Dispatcher;
import org.ftqueue.testing.InMemoryFtq;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * The beans of the starter. An application may define its own {@link FtqClient} and {@link FtqJson}.
 *
 * @hidden
 */
@AutoConfiguration
@EnableConfigurationProperties(FtqProperties.class)
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public final class FtqAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    FtqClient ftqClient(FtqProperties properties) {
        if (properties.inMemory()) {
            throw new IllegalStateException("ftqueue.in-memory needs the test dependency org.ftqueue:ftqueue-test");
        }
        return properties.withoutCluster()
                ? new FtqClient(Dispatcher.refusing(FtqProperties.NO_CLUSTER))
                : FtqClient.connect(properties.clientOptions(System.getenv()));
    }

    @Bean
    @ConditionalOnMissingBean
    FtqJson ftqJson(BeanFactory beans) {
        boolean second = ClassUtils.isPresent(
                "com.fasterxml.jackson.databind.ObjectMapper", getClass().getClassLoader());
        boolean third = ClassUtils.isPresent(
                "tools.jackson.databind.ObjectMapper", getClass().getClassLoader());
        if (!second && !third) {
            throw new IllegalStateException("jobs are JSON; add Jackson, or define a bean of type FtqJson");
        }
        return third && (!second || Jackson3Json.hasMapper(beans)) ? new Jackson3Json(beans) : new Jackson2Json(beans);
    }

    @Bean
    static LazyWorkers ftqLazyWorkers(ConfigurableListableBeanFactory beans) {
        // Spring makes this bean before those of the application.
        LibraryVersions.requireOne();
        return new LazyWorkers(beans);
    }

    @Bean
    static JobRollbackRules ftqRollbackRules() {
        return new JobRollbackRules();
    }

    @Bean
    Declarations ftqDeclarations(ConfigurableListableBeanFactory beans, FtqClient client, FtqJson json) {
        return new Declarations(beans, client, new Bodies(json));
    }

    @Bean
    JobObservations ftqObservations(
            ObjectProvider<ObservationRegistry> registry, Optional<JobObservations.Returns> returns) {
        return new JobObservations(
                registry.getIfUnique(() -> ObservationRegistry.NOOP), returns.orElse(JobObservations.Returns.NONE));
    }

    @Bean
    FtqTemplate ftqTemplate(
            Declarations declarations,
            JobObservations observations,
            Optional<JobOutbox> outbox,
            FtqProperties properties) {
        String[] reactive = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                declarations.beans(), ReactiveTransactionManager.class, true, false);
        return new FtqTemplate(
                observations,
                declarations,
                outbox.orElse(null),
                properties.outbox().enabled() ? null : new PushAfterCommit(declarations),
                Stream.of(reactive).findFirst(),
                false);
    }

    @Bean
    WorkersEnd ftqWorkersEnd() {
        return new WorkersEnd();
    }

    @Bean
    FtqLifecycle ftqLifecycle(
            Declarations declarations,
            JobObservations observations,
            FtqProperties properties,
            Optional<JobOutbox> outbox,
            WorkersEnd end) {
        return new FtqLifecycle(
                () -> new Supervisor(declarations, observations, properties.workers()),
                properties,
                () -> outbox.ifPresent(JobOutbox::startRelays),
                end);
    }

    @Bean
    HealthCheck ftqHealthCheck(FtqClient client, FtqLifecycle lifecycle, Optional<JobOutbox> outbox) {
        return new HealthCheck(
                client, lifecycle, () -> outbox.map(JobOutbox::relays).orElse(List.of()));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(InMemoryFtq.class)
    @ConditionalOnBooleanProperty("ftqueue.in-memory")
    static class InMemory {
        @Bean
        @ConditionalOnMissingBean
        InMemoryFtq inMemoryFtq() {
            return new InMemoryFtq();
        }

        @Bean(destroyMethod = "")
        @Primary
        FtqClient inMemoryFtqClient(InMemoryFtq ftq) {
            return ftq.client();
        }

        @Bean
        SmartInitializingSingleton ftqOutboxPurge(InMemoryFtq ftq, Optional<JobOutbox> outbox) {
            return () -> outbox.ifPresent(rows -> {
                ftq.beforePurge(rows::purge);
                ftq.beforeLook(TestRows::show);
            });
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    static class WithMeters {
        @Bean
        JobObservations.Returns ftqReturns(ObjectProvider<MeterRegistry> registry) {
            return queue -> {
                MeterRegistry meters = registry.getIfUnique();
                return meters == null
                        ? JobObservations.Returns.NONE.of(queue)
                        : Counter.builder("ftqueue.returned")
                                .description("Jobs that went back without using up a delivery")
                                .tag("messaging.destination.name", queue.toString())
                                .register(meters)::increment;
            };
        }

        /** The outbox is looked up late, since its DataSource may need the registry. */
        @Bean
        MeterBinder ftqOutboxGauges(ObjectProvider<JobOutbox> outbox) {
            return meters -> outbox.ifAvailable(rows -> new OutboxGauges(rows).bindTo(meters));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConnectionHolder.class)
    @ConditionalOnBooleanProperty(name = "ftqueue.outbox.enabled", matchIfMissing = true)
    static class WithOutbox {
        /** A condition on the bean would miss the DataSource of a later auto-configuration. */
        @Bean
        @DependsOnDatabaseInitialization
        @Nullable
        SpringOutbox ftqOutbox(Optional<DataSource> database, FtqClient client, FtqProperties properties) {
            return database.map(primary -> new SpringOutbox(primary, client, properties))
                    .orElse(null);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConnectionHolder.class)
    static class WithOnce {
        @Bean
        static RetriesInOnce ftqRetriesInOnce() {
            return new RetriesInOnce();
        }

        @Bean
        @DependsOnDatabaseInitialization
        SpringOnce ftqOnce(ConfigurableListableBeanFactory beans, FtqProperties properties) {
            return new SpringOnce(beans, properties);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnBooleanProperty(name = "management.health.ftqueue.enabled", matchIfMissing = true)
    static class HealthOfBoot3 {
        @Bean
        HealthIndicator ftqueueHealthIndicator(HealthCheck health) {
            return () -> {
                HealthCheck.Report report = health.check();
                return Health.status(report.status())
                        .withDetails(report.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.health.contributor.HealthIndicator.class)
    @ConditionalOnBooleanProperty(name = "management.health.ftqueue.enabled", matchIfMissing = true)
    static class HealthOfBoot4 {
        @Bean
        org.springframework.boot.health.contributor.HealthIndicator ftqueueHealthContributor(HealthCheck health) {
            return () -> {
                HealthCheck.Report report = health.check();
                return org.springframework.boot.health.contributor.Health.status(report.status())
                        .withDetails(report.details())
                        .build();
            };
        }
    }
}
