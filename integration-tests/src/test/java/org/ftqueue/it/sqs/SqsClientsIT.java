package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.config.SqsBootstrapConfiguration;
import io.awspring.cloud.sqs.config.SqsMessageListenerContainerFactory;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.handler.annotation.Header;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;

/** Real clients other than the Java SDK, at the SQS port of a follower. Debian's boto3 and AWS CLI use the form encoding. */
class SqsClientsIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

    private URI endpoint;
    private SqsPrograms programs;

    @BeforeEach
    void prepare(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        endpoint = SqsSdk.endpoint(
                SCENARIO.cluster(), SCENARIO.cluster().followers().get(0));
        programs = SCENARIO.opening(new SqsPrograms(directory, endpoint));
    }

    @Test
    void boto3CallsEveryAction() throws Exception {
        assertThat(programs.start(SqsPrograms.PYTHON, SqsPrograms.SOURCES.resolve("boto3_actions.py"))
                        .finish())
                .contains("23 actions in the form encoding");
    }

    @Test
    @Tag("release")
    void theAwsCommandsOfThePageSendAMessage() throws Exception {
        String script = PageBlocks.of("clients/sqs.md", "text")
                .get(0)
                .replace("http://127.0.0.1:9324", endpoint.toString())
                .replaceAll("(?m)^(?!\\$ (export|aws) ).*", "")
                .replace("$ aws ", "/usr/bin/aws ")
                .replace("$ export ", "export ");

        programs.start("bash", "-ec", script).finish();

        assertThat(SCENARIO.client().pop(QueueRef.of(Label.of("jobs")), 2).join())
                .map(Item::text)
                .containsExactly("hello");
    }

    @Test
    @Tag("hunt")
    void theAwsCliSendsReceivesAndDeletes() throws Exception {
        String url = programs.aws("create-queue --queue-name cli");
        String id = programs.aws("send-message --message-body <größer>&+ --query MessageId --queue-url " + url);
        String[] message = programs.aws(
                        "receive-message --query Messages[0].[MessageId,Body,ReceiptHandle] --queue-url " + url)
                .split("\t");
        assertThat(message).startsWith(id, "<größer>&+");

        programs.aws("delete-message --receipt-handle " + message[2] + " --queue-url " + url);
        assertThat(new SqsTestQueue(SCENARIO.opening(SqsSdk.ASYNC.connect(endpoint)), url).counts())
                .containsOnly(0);
    }

    @Test
    @Tag("release")
    void theJavaScriptSdkAndSqsConsumerWork() throws Exception {
        assertThat(programs.node(SqsPrograms.SOURCES.resolve("javascript-sdk.mjs"))
                        .finish())
                .contains("all checks passed");
    }

    @Test
    @Tag("release")
    void theActiveJobAdapterPushesOnceAndRunsJobsOnlyForItsWorker() throws Exception {
        SCENARIO.client().create(Label.of("default")).join();
        SCENARIO.client().create(Label.of("a b/ü")).join();
        programs.set("FTQ_API", endpoint);

        assertThat(programs.start("ruby", SqsPrograms.SOURCES.resolve("active_job_checks.rb"))
                        .finish())
                .contains("all checks passed");
    }

    @ParameterizedTest
    @CsvSource({"postgresql, public.ftq_outbox", "mysql2, shop.ftq_outbox"})
    @Tag("release")
    void theActiveJobAdapterCommitsJobsWithTheData(String driver, String table) throws Exception {
        DatabaseServer database = driver.equals("postgresql") ? SharedDatabases.postgres() : SharedDatabases.mariaDb();
        Outbox.createTables(database.dataSource());
        Label rows = Label.of(driver + " 🎈");
        SCENARIO.client().create(Label.of(driver)).join();
        SCENARIO.client().create(rows).join();
        programs.set("FTQ_API", endpoint);
        programs.set("DATABASE_URL", database.url().replaceFirst("jdbc:\\w+://(.*)\\?user=(.*)", driver + "://$2@$1"));
        programs.set("OUTBOX_TABLE", table);

        assertThat(programs.start("ruby", SqsPrograms.SOURCES.resolve("active_job_outbox_checks.rb"))
                        .finish())
                .contains("all checks passed");
        SCENARIO.opening(new OutboxRelay(database.dataSource(), SCENARIO.client()))
                .flush();

        assertThat(database.number("SELECT COUNT(*) FROM ftq_outbox")).isZero();
        // The second job is not due.
        assertThat(SCENARIO.client().pop(QueueRef.of(rows), 2).join())
                .map(Item::text)
                .singleElement()
                .asString()
                .contains("[\"größer 🎈 ' \\\\ \\u0000\"]");
    }

    @Test
    void springCreatesItsQueuesAndItsListenersAcknowledge() {
        SqsAsyncClient client = SCENARIO.opening(SqsSdk.async(endpoint));
        Listeners listeners = new Listeners();
        var factory = SqsMessageListenerContainerFactory.builder()
                .sqsAsyncClient(client)
                // Closing the context waits for the last poll.
                .configure(options -> options.pollTimeout(Duration.ofSeconds(1)))
                .build();
        try (var context = new AnnotationConfigApplicationContext()) {

            context.getBeanFactory().registerSingleton("defaultSqsListenerContainerFactory", factory);
            context.registerBean(Listeners.class, () -> listeners);
            context.refresh();
            SqsTemplate template = SqsTemplate.newTemplate(client);
            List<String> steps =
                    IntStream.range(0, 15).mapToObj(step -> "step " + step).toList();

            template.send(to -> to.queue("spring").payload("invoice").header("amount", 42));
            steps.forEach(step ->
                    template.send(to -> to.queue("spring.fifo").payload(step).messageGroupId("order")));

            Stream.of("spring", "spring.fifo")
                    .forEach(name -> new SqsTestQueue(SqsSdk.blocking(client), name).awaitEmpty());
            assertThat(listeners.standard).containsExactly("invoice 42");
            assertThat(listeners.fifo).isEqualTo(steps);
        }
    }

    @Import(SqsBootstrapConfiguration.class)
    static final class Listeners {
        private final List<String> standard = new CopyOnWriteArrayList<>();
        private final List<String> fifo = new CopyOnWriteArrayList<>();

        @SqsListener(value = "spring", messageVisibilitySeconds = "1800")
        void onStandard(String body, @Header("amount") int amount) {
            standard.add(body + " " + amount);
        }

        @SqsListener(value = "spring.fifo", messageVisibilitySeconds = "1800")
        void onFifo(String body) {
            fifo.add(body);
        }
    }
}
