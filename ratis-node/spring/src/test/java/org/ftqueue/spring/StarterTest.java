package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.assertj.core.util.Throwables;
import org.ftqueue.FreePorts;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Rate;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.harness.Waits;
import org.ftqueue.testing.FullNode;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

class StarterTest {
    private final ApplicationContextRunner bare = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(FtqAutoConfiguration.class, JacksonAutoConfiguration.class));
    private final ApplicationContextRunner application =
            bare.withPropertyValues("ftqueue.in-memory=true").withBean(Mailer.class);

    record Receipt(long orderId) {}

    static class Mailer {
        final List<Receipt> sent = new CopyOnWriteArrayList<>();
        volatile WorkHandler also = item -> {};

        @FtqWorker(value = "${mail.queue:receipts}", backoff = "1m")
        void send(List<Receipt> receipts, WorkItem item) throws Exception {
            also.handle(item);
            sent.addAll(receipts);
        }
    }

    @Test
    void aJobTravelsAsJsonOfTheApplicationsMapperAndIsRetried() {
        application
                .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE")
                .run(context -> {
                    InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                    Mailer mailer = context.getBean(Mailer.class);
                    mailer.also = item -> {
                        if (item.deliveries() == 1) {
                            throw new IOException("busy");
                        }
                    };
                    context.getBean(FtqTemplate.class).push("receipts", List.of(new Receipt(7)));
                    assertThat(ftq.texts("receipts")).containsExactly("[{\"order_id\":7}]");
                    ftq.runDueJobs();
                    assertThat(ftq.items("receipts")
                                    .get(0)
                                    .failure()
                                    .orElseThrow()
                                    .reason())
                            .startsWith("java.io.IOException: busy\n  at ");
                    ftq.advance(Duration.ofSeconds(59));
                    assertThat(ftq.runDueJobs()).isZero();
                    ftq.advance(Duration.ofSeconds(31));
                    ftq.runDueJobs();
                    assertThat(mailer.sent).containsExactly(new Receipt(7));
                });
    }

    @Test
    void aBodyThatCannotBeParsedIsADeadLetterAtOnce() {
        application.run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            ftq.push("receipts", "[{", "", "[] []", "[{\"orderId\":\"x\"");
            ftq.runDueJobs();
            assertThat(ftq.deadLetters("receipts"))
                    .hasSize(4)
                    .allSatisfy(item -> assertThat(item.failure().orElseThrow().reason())
                            .startsWith("the body is not a valid java.util.List<"));
        });
    }

    @Test
    void theTemplateThrowsPlainExceptionsAndCreatesOnlyDeclaredQueues() {
        application.run(context -> {
            FtqTemplate jobs = context.getBean(FtqTemplate.class);
            assertThatThrownBy(() -> jobs.push("recipes", "a")).isInstanceOf(RejectedException.class);
            assertThatThrownBy(() -> jobs.push("receipts", new Object())).isInstanceOf(IllegalArgumentException.class);
            context.getBean(FtqClient.class)
                    .destroy(QueueRef.of(Label.of("receipts")), true)
                    .join();
            jobs.push("receipts", "a");
            assertThat(context.getBean(InMemoryFtq.class).texts("receipts")).containsExactly("a");
        });
    }

    @Test
    void queuesAndSchedulesAreDeclaredInCode() {
        application
                .withBean(
                        FtqQueue.class,
                        () -> FtqQueue.named("calls")
                                .maxDeliveries(3)
                                .maxItems(9)
                                .rate("5/s")
                                .maxLeased(2))
                .withBean(
                        FtqSchedule.class,
                        () -> new FtqSchedule(
                                "hourly", Timetable.every(Duration.ofHours(1)), "receipts", List.of(new Receipt(1))))
                .run(context -> {
                    InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                    QueueDetails calls =
                            ftq.client().details(QueueRef.of(Label.of("calls"))).join();
                    assertThat(calls.options().maxDeliveries()).isEqualTo(3);
                    assertThat(calls.settings()).isEqualTo(new QueueSettings(false, false, 9, 0, Rate.perSecond(5), 2));
                    context.stop();
                    ftq.client()
                            .replaceSchedule(new ScheduleDefinition(
                                    "hourly", Timetable.every(Duration.ofDays(1)), Label.of("calls"), Item.of("old")))
                            .join();
                    ftq.client().pauseSchedule("hourly").join();
                    context.start();
                    ftq.advance(Duration.ofHours(2));
                    ftq.client().resumeSchedule("hourly").join();
                    ftq.advance(Duration.ofHours(3));
                    ftq.runDueJobs();
                    assertThat(context.getBean(Mailer.class).sent).hasSize(3);
                });
    }

    @Test
    void aShutdownWaitsForTheRunningJob() {
        shutDownDuringAJob("1h", true);
    }

    @Test
    void aJobThatOutlastsTheGracePeriodGoesBackUncounted() {
        shutDownDuringAJob("1ms", false);
    }

    private void shutDownDuringAJob(String grace, boolean finishes) {
        application
                .withPropertyValues("ftqueue.workers.shutdown-grace=" + grace)
                .run(context -> {
                    InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                    CountDownLatch stopped = new CountDownLatch(1);
                    context.getBean(Mailer.class).also = item -> {
                        context.getBean(FtqLifecycle.class).stop(() -> {});
                        context.getBean(WorkersEnd.class).stop(stopped::countDown);
                        if (!finishes) {
                            new CountDownLatch(1).await();
                        }
                        assertThat(ftq.items("receipts")).hasSize(2);
                        assertThat(stopped.getCount()).isOne();
                    };
                    ftq.push("receipts", "[]", "[]");
                    assertThat(ftq.runDueJobs()).isOne();
                    assertThat(stopped.await(Waits.SECONDS, TimeUnit.SECONDS)).isTrue();
                    assertThat(ftq.items("receipts"))
                            .hasSize(finishes ? 1 : 2)
                            .allMatch(item -> item.deliveries() == 0);
                });
    }

    @Test
    void aWorkerThatHasEndedIsReportedAndStartedAgain() {
        application.withPropertyValues("ftqueue.workers.enabled=false").run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            Supervisor supervisor = new Supervisor(
                    context.getBean(Declarations.class),
                    context.getBean(JobObservations.class),
                    new FtqProperties.Workers(true, Duration.ZERO));
            supervisor.runPending();
            ftq.client().destroy(QueueRef.of(Label.of("receipts")), true).join();
            assertThatThrownBy(ftq::runDueJobs).hasMessageContaining("a worker has ended");
            assertThat(supervisor.problems()).hasSize(1);
            supervisor.runPending();
            assertThat(supervisor.problems()).isEmpty();
            ftq.push("receipts", "[]");
            assertThat(ftq.runDueJobs()).isOne();
        });
    }

    @Test
    void theApplicationStartsWithoutItsClusterAndHealthSaysSo() {
        bare.withBean(Mailer.class)
                .withPropertyValues("ftqueue.connect=127.0.0.1:" + FreePorts.take(), "ftqueue.timeout=100ms")
                .run(context -> {
                    Health health = context.getBean(HealthIndicator.class).health();
                    assertThat(health.getStatus().getCode()).isEqualTo("DOWN");
                    assertThat(health.getDetails()).containsKey("cluster");
                    assertThatThrownBy(() -> context.getBean(FtqTemplate.class).push("receipts", "a"))
                            .isInstanceOf(UnavailableException.class);
                });
    }

    @Test
    void aTraceGoesFromThePushToTheHandlerAndOnToItsResults() {
        List<String> seen = new ArrayList<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onStart(Observation.Context context) {
                seen.add(context.getName() + " "
                        + (context instanceof SenderContext<?> sender
                                ? inject(sender)
                                : extract((ReceiverContext<?>) context)));
            }
        });
        application.withBean(ObservationRegistry.class, () -> registry).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            FtqTemplate jobs = context.getBean(FtqTemplate.class);
            ftq.create("sent");
            context.getBean(Mailer.class).also = item -> jobs.pushResult(item, "sent", new Receipt(1));
            jobs.push("receipts", List.of());
            ftq.runDueJobs();
            assertThat(seen).containsExactly("ftqueue.push root", "ftqueue.process root", "ftqueue.push child");
            assertThat(ftq.items("sent").get(0).attributes().values()).isEqualTo(Map.of("traceparent", "child"));
        });
    }

    @Test
    void theLinesOfAFailedAndOfADeadJobAreInTheScopeOfTheirAttempts() {
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            private int attempts;

            @Override
            public boolean supportsContext(Observation.Context context) {
                return context instanceof ReceiverContext;
            }

            @Override
            public void onStart(Observation.Context context) {
                context.put("traceId", "attempt " + ++attempts);
            }

            @Override
            public void onScopeOpened(Observation.Context context) {
                MDC.put("traceId", context.getRequired("traceId"));
            }

            @Override
            public void onScopeClosed(Observation.Context context) {
                MDC.remove("traceId");
            }
        });
        application
                .withBean(ObservationRegistry.class, () -> registry)
                .withBean(FtqQueue.class, () -> FtqQueue.named("receipts").maxDeliveries(2))
                .run(context -> {
                    try (LogLines log = new LogLines()) {
                        InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                        context.getBean(Mailer.class).also = item -> {
                            throw new IOException("busy");
                        };
                        context.getBean(FtqTemplate.class).push("receipts", List.of());
                        ftq.runDueJobs();
                        ftq.advance(Duration.ofMinutes(2));
                        ftq.runDueJobs();
                        await().atMost(Duration.ofMinutes(1))
                                .untilAsserted(() -> assertThat(log.lines())
                                        .anyMatch(line -> line.startsWith("WARN [attempt 1] "))
                                        .anyMatch(line -> line.startsWith("ERROR [attempt 2] ")));
                    }
                });
    }

    private static <C> String inject(SenderContext<C> context) {
        String span = context.getParentObservation() == null ? "root" : "child";
        context.getSetter().set(context.getCarrier(), "traceparent", span);
        context.getSetter().set(context.getCarrier(), "baggage", "x".repeat(20_000));
        return span;
    }

    private static <C> String extract(ReceiverContext<C> context) {
        return context.getGetter().get(context.getCarrier(), "traceparent");
    }

    @Test
    void workersStartWhileTheClusterIsFull() {
        try (FullNode node = new FullNode("receipts")) {
            node.client()
                    .push(QueueRef.of(Label.of("receipts")), List.of(Item.of("[{}]")))
                    .join();
            node.refuse(step -> true);
            bare.withBean(Mailer.class)
                    .withBean(FtqClient.class, node::client)
                    .withBean(
                            FtqQueue.class,
                            () -> FtqQueue.named("receipts").maxDeliveries(3).rate("5/s"))
                    .run(context -> await().atMost(Duration.ofMinutes(2))
                            .failFast(() -> assertThat(
                                            context.getBean(FtqLifecycle.class).problems())
                                    .isEmpty())
                            .until(() -> context.getBean(Mailer.class).sent.size() == 1));
        }
    }

    @Test
    void anAccessKeyIsNotQuotedEvenInTheWrongProperty() {
        String secret = "5e".repeat(32);
        String key = "ftqkey_01020304_" + secret;
        application
                .withPropertyValues("ftqueue.tls.access-key=" + key)
                .run(context -> assertThat(context.getBean(FtqProperties.class).toString())
                        .doesNotContain(secret));
        for (String property : List.of("tls.certificate", "tls.authority")) {
            bare.withPropertyValues(
                            "ftqueue.connect=127.0.0.1:1",
                            "ftqueue.tls.access-key=" + key,
                            "ftqueue." + property + "=" + key)
                    .run(context -> assertThat(Throwables.getStackTrace(context.getStartupFailure()))
                            .doesNotContain(secret));
        }
    }

    @Test
    void thePropertyOfAContextReplacesTheVariables() {
        application
                .withPropertyValues("ftqueue.context=../client/src/test/resources/format-1.context")
                .run(context -> assertThat(context.getBean(FtqProperties.class)
                                .clientOptions(Map.of("FTQ_CONNECT", "127.0.0.1:1", "FTQ_CERTIFICATE", "other.pem"))
                                .nodes())
                        .hasToString("[a.example:7201, [::1]:7202]"));
        bare.withPropertyValues("ftqueue.connect=127.0.0.1:1", "ftqueue.context=prod")
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining("both ftqueue.connect and ftqueue.context are set"));
    }

    @Test
    void anEmptyVariableIsRefusedUnlessAPropertyNamesTheCluster() {
        Map<String, String> variables = Map.of("FTQ_CONTEXT", "");

        assertThatThrownBy(() -> properties(Map.of()).clientOptions(variables))
                .hasMessageContaining("FTQ_CONTEXT is empty");
        assertThat(properties(Map.of("ftqueue.connect", "h:1"))
                        .clientOptions(variables)
                        .nodes())
                .hasToString("[h:1]");
    }

    private static FtqProperties properties(Map<String, String> values) {
        return new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("ftqueue", FtqProperties.class);
    }

    static class Hidden implements Cloneable {
        @FtqWorker("hidden")
        void run() {}
    }

    static class LazyBeans {
        @Bean
        @Lazy
        Cloneable hidden() {
            return new Hidden();
        }

        @Bean
        @Lazy
        Runnable unrelated() {
            throw new AssertionError("this bean must stay lazy");
        }
    }

    @Test
    void aLazyWorkerThatIsDeclaredByItsInterfaceRuns() {
        application.withUserConfiguration(LazyBeans.class).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            ftq.push("hidden", "a");
            assertThat(ftq.runDueJobs()).isOne();
        });
    }

    @Test
    void aLazyWorkerOutsideTheApplicationsPackagesIsRefusedWhenItIsCreated() {
        ApplicationContextRunner lazy =
                application.withBean("hidden", Cloneable.class, Hidden::new, bean -> bean.setLazyInit(true));
        lazy.run(context -> assertThatThrownBy(() -> context.getBean("hidden")).hasMessageContaining("@Lazy(false)"));
        lazy.withInitializer(context -> AutoConfigurationPackages.register(
                        (BeanDefinitionRegistry) context, getClass().getPackageName()))
                .run(context ->
                        assertThat(context.getBean(Declarations.class).queues()).contains(Label.of("hidden")));
    }

    static class Asynchronous {
        @FtqWorker("a")
        CompletableFuture<String> run() {
            return new CompletableFuture<>();
        }
    }

    static class TwoBodies {
        @FtqWorker("a")
        void run(String one, String two) {}
    }

    static class BadLease {
        @FtqWorker(value = "a", lease = "soon")
        void run() {}
    }

    @Test
    void mistakesStopTheStartWithTheirReason() {
        Map.of(
                        "must be void",
                        application.withBean(Asynchronous.class),
                        "one parameter for the body",
                        application.withBean(TwoBodies.class),
                        "BadLease.run: ",
                        application.withBean(BadLease.class),
                        "schedule 'bad'",
                        application.withBean(
                                FtqSchedule.class,
                                () -> new FtqSchedule("bad", Timetable.cron("61 * * * *", "UTC"), "a", "")),
                        "TLS needs ftqueue.tls.certificate",
                        bare.withPropertyValues("ftqueue.connect=127.0.0.1:1", "ftqueue.tls.access-key=k"),
                        "ftqueue.timeout must",
                        bare.withPropertyValues("ftqueue.timeout=0"))
                .forEach((reason, runner) -> runner.run(
                        context -> assertThat(context.getStartupFailure()).hasStackTraceContaining(reason)));
    }
}
