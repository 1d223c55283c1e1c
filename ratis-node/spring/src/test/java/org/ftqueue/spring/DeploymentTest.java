package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.testing.FullNode;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.samples.clinic.Reminders;

/** Two versions of an application share their queues, and one of them stops. */
class DeploymentTest {
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(FtqAutoConfiguration.class))
            .withPropertyValues("ftqueue.in-memory=true")
            .withBean(Mailer.class);

    enum Kind {
        RECEIPT
    }

    record Address(String town, String street) {}

    record Mail(
            @JsonAlias("recipient") String to,
            Kind kind,
            Address address,
            @JsonInclude(JsonInclude.Include.NON_NULL) String note) {}

    static class Mailer {
        final List<Mail> sent = new CopyOnWriteArrayList<>();
        volatile WorkHandler also = item -> {};

        @FtqWorker("mail")
        void send(Mail mail, WorkItem item) throws Exception {
            also.handle(item);
            sent.add(mail);
        }
    }

    /** Both ignore unknown fields, as the mappers of Spring Boot do. */
    private ApplicationContextRunner withJackson(int version) {
        return version == 3
                ? application.withBean(
                        tools.jackson.databind.json.JsonMapper.class, tools.jackson.databind.json.JsonMapper::new)
                : application.withBean(
                        com.fasterxml.jackson.databind.ObjectMapper.class,
                        () -> new com.fasterxml.jackson.databind.ObjectMapper()
                                .disable(
                                        com.fasterxml.jackson.databind.DeserializationFeature
                                                .FAIL_ON_UNKNOWN_PROPERTIES));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void jsonThatDoesNotMapIsRetriedWithBackoffAndOtherBodiesAreDead(int jackson) {
        withJackson(jackson).run(context -> {
            InMemoryFtq ftq = run(context, "{'kind':'NEW'}", "[1]", "null", "{'orderId':7}", "{'kind':'NEW'", "hello");
            assertThat(ftq.deadLetters("mail")).hasSize(2);
            assertThat(ftq.items("mail")).hasSize(4).allMatch(item -> item.deliveries() == 1);
            assertThat(ftq.runDueJobs()).isZero();
            ftq.advance(Duration.ofSeconds(2));
            assertThat(ftq.runDueJobs()).isEqualTo(4);
            assertThat(context.getBean(Mailer.class).sent).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aRenameIsRetriedAndOtherChangesRun(int jackson) {
        withJackson(jackson).run(context -> {
            InMemoryFtq ftq = run(
                    context,
                    "{'email':'renamed','kind':'RECEIPT','address':null}",
                    "{'to':'nested','kind':null,'address':{'city':'a','street':'b'}}",
                    "{'recipient':'alias','kind':'RECEIPT','address':null}",
                    "{'recipient':'alias and added field','kind':'RECEIPT'}",
                    "{'to':'added fields'}",
                    "{'to':'removed field, and no optional one','kind':null,'address':null,'urgent':true}");
            assertThat(context.getBean(Mailer.class).sent)
                    .map(Mail::to)
                    .containsExactly(
                            "alias", "alias and added field", "added fields", "removed field, and no optional one");
            assertThat(ftq.items("mail"))
                    .hasSize(2)
                    .allMatch(item -> item.failure().orElseThrow().reason().contains("@JsonAlias"));
        });
    }

    @Test
    void aStoredStepWithARenamedFieldFailsItsJob() {
        withJackson(3).run(context -> {
            context.getBean(Mailer.class).also = item -> {
                item.checkpoint("address", "{\"city\":\"a\",\"street\":\"b\"}");
                context.getBean(FtqTemplate.class).readCheckpoint(item, "address", Address.class);
            };
            assertThat(run(context, "{'to':'a'}")
                            .items("mail")
                            .get(0)
                            .failure()
                            .orElseThrow()
                            .reason())
                    .contains("the value of 'address' has the unknown field 'city'");
        });
    }

    private static InMemoryFtq run(BeanFactory beans, String... bodies) {
        InMemoryFtq ftq = beans.getBean(InMemoryFtq.class);
        for (String body : bodies) {
            ftq.push("mail", body.replace('\'', '"'));
        }
        assertThat(ftq.runDueJobs()).isEqualTo(bodies.length);
        return ftq;
    }

    static class SameType {
        @FtqWorker("mail")
        void send(Mail mail) {}
    }

    static class OtherType {
        @FtqWorker("mail")
        void check(Address address) {}
    }

    @Test
    void twoTypesOnOneQueueAreAnErrorInTheLogAndInHealth() {
        application
                .withBean(SameType.class)
                .run(context -> assertThat(
                                context.getBean(HealthCheck.class).check().status())
                        .isEqualTo("UP"));
        try (LogLines log = new LogLines()) {
            application.withBean(OtherType.class).run(context -> {
                HealthCheck.Report health = context.getBean(HealthCheck.class).check();
                assertThat(health.status()).isEqualTo("DOWN");
                assertThat(health.details().get("workers of queue 'mail'"))
                        .asString()
                        .contains("$Mail)", "$Address)");
                assertThat(log.lines()).singleElement().asString().startsWith("ERROR workers of queue 'mail'");
            });
        }
    }

    @Test
    void aDeclarationChangesOnlyWhatItNames() {
        try (InMemoryFtq ftq = new InMemoryFtq()) {
            ftq.create("mail");
            FtqQueue mail = FtqQueue.named("mail");
            assertThat(declared(ftq, mail.deadLetters("all.dead").maxDeliveries(9)))
                    .isEqualTo(options(9, "all.dead"));
            assertThat(declared(ftq, mail.maxDeliveries(5).maxItems(7))).isEqualTo(options(5, "all.dead"));
            assertThat(declared(ftq, mail.deadLetters("other.dead"))).isEqualTo(options(5, "other.dead"));
            assertThat(declared(ftq, mail.rate("1/s"))).isEqualTo(options(5, "other.dead"));
        }
    }

    @Test
    void aDeclarationThatUndoesAnOperatorsChangeWarnsOnce() {
        try (InMemoryFtq ftq = new InMemoryFtq();
                LogLines log = new LogLines()) {
            ftq.create("mail");
            FtqQueue mail = FtqQueue.named("mail").rate("100/s");
            ftq.client()
                    .settings(QueueRef.of(mail.label()))
                    .rate(Rate.perSecond(1))
                    .apply()
                    .join();
            mail.configure(ftq.client());
            mail.configure(ftq.client());
            assertThat(log.lines())
                    .containsExactly("WARN the application has changed queue 'mail': rate from 1/s to 100/s");
        }
    }

    @Test
    void aDeclarationThatMayNotReadItsQueueKeepsTheOtherOption() {
        try (FullNode node = new FullNode("mail");
                LogLines log = new LogLines()) {
            FtqQueue mail = FtqQueue.named("mail");
            node.denyReads(true);
            mail.deadLetters("all.dead").maxDeliveries(9).configure(node.client());
            mail.deadLetters("other.dead").configure(node.client());
            mail.maxDeliveries(5).configure(node.client());
            assertThat(log.lines()).noneMatch(line -> line.startsWith("WARN"));
            node.denyReads(false);
            assertThat(node.client().details(QueueRef.of(mail.label())).join().options())
                    .isEqualTo(options(5, "other.dead"));
        }
    }

    private static QueueOptions declared(InMemoryFtq ftq, FtqQueue queue) {
        queue.configure(ftq.client());
        return ftq.client().details(QueueRef.of(queue.label())).join().options();
    }

    private static QueueOptions options(int maxDeliveries, String deadLetters) {
        return new QueueOptions(maxDeliveries, Optional.of(Label.of(deadLetters)));
    }

    @Test
    void aWorkerInASampleApplicationOfSpringRuns() {
        application.withBean(Reminders.class).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            ftq.push("reminders", "a");
            assertThat(ftq.runDueJobs()).isOne();
        });
    }

    @Test
    void aJobThatFailsInItsLastDeliveryIsOneErrorWithItsMethod() {
        application
                .withBean(FtqQueue.class, () -> FtqQueue.named("mail").maxDeliveries(1))
                .run(context -> {
                    context.getBean(Mailer.class).also = item -> {
                        throw new IllegalStateException();
                    };
                    try (LogLines log = new LogLines()) {
                        run(context, "{}");
                        assertThat(log.lines())
                                .singleElement()
                                .asString()
                                .startsWith("ERROR")
                                .contains("Mailer", "dead letter");
                    }
                });
    }

    @Test
    void anUncountedReturnIsLoggedAsSuchAndCounted() {
        MeterRegistry meters = new SimpleMeterRegistry();
        application
                .withBean(MeterRegistry.class, () -> meters)
                .withPropertyValues("ftqueue.workers.shutdown-grace=0ms")
                .run(context -> {
                    context.getBean(Mailer.class).also = item -> {
                        context.getBean(FtqLifecycle.class).stop(() -> {});
                        new CountDownLatch(1).await();
                    };
                    try (LogLines log = new LogLines()) {
                        run(context, "{}");
                        assertThat(log.lines())
                                .singleElement()
                                .asString()
                                .contains("queue 'mail'", "went back uncounted")
                                .doesNotContain("failed");
                    }
                    assertThat(meters.get("ftqueue.returned")
                                    .tag("messaging.destination.name", "mail")
                                    .counter()
                                    .count())
                            .isOne();
                });
    }

    /** Notes when Spring reaches its phase of the shutdown. */
    record Phase(int phase, CompletableFuture<Boolean> reached) implements SmartLifecycle {
        Phase(int phase) {
            this(phase, new CompletableFuture<>());
        }

        @Override
        public int getPhase() {
            return phase;
        }

        @Override
        public void start() {}

        @Override
        public void stop() {
            reached.complete(true);
        }

        @Override
        public boolean isRunning() {
            return !reached.isDone();
        }
    }

    @Test
    void theGraceOfTheWebServerBeginsWhileAJobRunsAndLaterPhasesWait() {
        Phase web = new Phase(
                org.springframework.boot.web.context.WebServerGracefulShutdownLifecycle.SMART_LIFECYCLE_PHASE);
        Phase later = new Phase(web.phase() - 1);
        application
                .withBean("web", Phase.class, () -> web)
                .withBean("later", Phase.class, () -> later)
                .withPropertyValues("ftqueue.workers.shutdown-grace=1h")
                .run(context -> {
                    assertThat(context.getBean(WorkersEnd.class).getPhase()).isEqualTo(web.phase());
                    Thread stopping = new Thread(context::stop);
                    context.getBean(Mailer.class).also = item -> {
                        stopping.start();
                        web.reached().join();
                        await().until(() -> stopping.getState() == Thread.State.TIMED_WAITING);
                        assertThat(later.reached()).isNotDone();
                    };
                    run(context, "{}");
                    stopping.join();
                    assertThat(context.getBean(Mailer.class).sent).hasSize(1);
                    assertThat(later.reached()).isDone();
                });
    }
}
