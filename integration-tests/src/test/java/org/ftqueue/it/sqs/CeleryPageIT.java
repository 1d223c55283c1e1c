package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.sqs.SqsAssertions.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.protocol.Json;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** Runs the program and the commands of the page about Celery, through a gateway to a node with TLS and access control. */
@Tag("release")
class CeleryPageIT {
    private static final String CELERY = System.getProperty("ftq.celery", "celery");
    private static final URI ENDPOINT = SqsPrograms.freeEndpoint();

    // The blocks of commands on the page.
    private static final int TLS = 1;
    private static final int CREATE = 2;
    private static final int DEAD_LETTERS = 3;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path shared;

    private static SecuredSqsNode node;
    private static SqsPrograms gateway;

    private Path directory;
    private SqsPrograms programs;

    @BeforeAll
    static void start() throws IOException {
        node = SecuredSqsNode.startInThisJvm(shared);
        ftq(command(TLS, 0));
        String[] keyAndFile = command(TLS, 1).split(" > ");
        Files.writeString(shared.resolve(keyAndFile[1]), ftq(keyAndFile[0]));
        startGateway();
    }

    private static void startGateway() throws IOException {
        gateway = programsIn(shared);
        awaitOutput(
                gateway.start("bash", "-c", command(TLS, 2).replace("&", "--listen " + ENDPOINT.getAuthority())),
                ENDPOINT.toString(),
                1);
    }

    private static SqsPrograms programsIn(Path home) {
        SqsPrograms programs = new SqsPrograms(home, ENDPOINT);
        programs.set("PYTHONPATH", home);
        programs.set("PATH", node.cluster().distribution().home().resolve("bin") + ":" + System.getenv("PATH"));
        programs.set("FTQ_CONNECT", NodeAddress.join(node.cluster().addresses()));
        return programs;
    }

    @AfterAll
    static void stop() {
        try {
            gateway.close();
        } finally {
            node.cluster().close();
        }
    }

    @BeforeEach
    void prepare(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) {
        directory = temporary;
        programs = programsIn(directory);
    }

    @AfterEach
    void stopPrograms() {
        programs.close();
    }

    private static String command(int block, int line) throws IOException {
        return PageBlocks.of("clients/celery.md", "text")
                .get(block)
                .lines()
                .toList()
                .get(line)
                .substring("$ ".length());
    }

    private static String ftq(String line) {
        return node.admin()
                .done(line.substring("ftq ".length()).replace("'", "").split(" "));
    }

    private static void createQueue(String label) throws IOException {
        if (!label.equals("celery")) {
            ftq(command(TLS, 0).replace("celery", label));
        }
        ftq(command(CREATE, 0).replace("celery", label));
        ftq(command(CREATE, 1).replace("celery", label));
    }

    private static List<?> items(String queue) {
        return (List<?>)
                Json.object(ftq("ftq queue items " + queue + " -o json")).get("items");
    }

    private void writeApplication(String more) throws IOException {
        String page = PageBlocks.of("clients/celery.md", "python").get(0);
        Files.writeString(
                directory.resolve("tasks.py"), page.replace("127.0.0.1:9324", ENDPOINT.getAuthority()) + more);
    }

    private SqsPrograms.Running celery(String line) throws IOException {
        return programs.start("bash", "-c", "exec \"$0\"" + line.substring("celery".length()), CELERY);
    }

    private SqsPrograms.Running startWorker() throws IOException {
        return celery(command(CREATE, 2).replace("&", "-c 1"));
    }

    private static long count(SqsPrograms.Running program, String text) throws IOException {
        return program.output().lines().filter(line -> line.contains(text)).count();
    }

    private static void awaitOutput(SqsPrograms.Running program, String text, int times) {
        await().untilAsserted(() -> {
            program.requireAlive();
            assertThat(count(program, text))
                    .as("'%s' in %s", text, program.output())
                    .isGreaterThanOrEqualTo(times);
        });
    }

    @Test
    void theGatewayHasOnlyTheRightsOfItsOwnKey() {
        ftq("ftq queue create private");
        try (SqsClient sqs = SqsSdk.ASYNC.connect(ENDPOINT)) {
            SqsAssertions.assertError(SqsException.class, "AccessDenied", new SqsTestQueue(sqs, "private")::receive);
        }
    }

    @Test
    void aTaskThatRaisesBecomesADeadLetterAndCanBeRetried() throws Exception {
        createQueue("celery");
        ftq("ftq queue set celery --visibility-timeout 2s --max-deliveries 2");
        writeApplication("");
        SqsPrograms.Running worker = startWorker();
        celery(command(CREATE, 3)).finish();

        awaitOutput(worker, "raised unexpected", 2);
        await().until(() -> ftq(command(DEAD_LETTERS, 0) + " -o json").contains("lease expired"));

        assertThat(count(worker, "raised unexpected")).isEqualTo(2);
        programs.set("FTQ_CERTIFICATE", node.adminCertificate());
        String[] deadLetter = programs.start(
                        "bash", "-c", PageBlocks.of("clients/celery.md", "sh").get(0))
                .finish()
                .strip()
                .split(" ");
        assertThat(worker.output())
                .as("the log of the Celery that the page names")
                .contains(" v5.6.3 ", "Task tasks.divide[" + deadLetter[2] + "] raised");
        assertThat(deadLetter[1]).isEqualTo("tasks.divide");
        assertThat(ftq(command(DEAD_LETTERS, 1))).isEqualTo("1\n");
        awaitOutput(worker, "raised unexpected", 3);
    }

    @Test
    @Tag("hunt")
    void aWaitingTaskOfAPredefinedQueueHasThePagesTimeoutAndSurvivesRestartsOfWorkers() throws Exception {
        createQueue("celery-predefined");
        assertThat(ftq("ftq queue show celery-predefined -o table")).containsPattern("30 ?m");
        // The last poll of a stopping worker can take the task again, and the test cannot wait 30 minutes for it.
        ftq("ftq queue set celery-predefined --visibility-timeout 30s");
        // A stopping worker hides its tasks for wait_time_seconds.
        writeApplication("""
                app.conf.task_default_queue = "celery-predefined"
                app.conf.broker_transport_options["wait_time_seconds"] = 1
                app.conf.broker_transport_options["predefined_queues"] = {
                    "celery-predefined": {"url": "%s/000000000000/celery-predefined"}}
                """.formatted(ENDPOINT));
        celery("celery -A tasks call tasks.divide --args '[7, 4]' --countdown 1200")
                .finish();

        for (int restart = 0; restart < 3; restart++) {
            SqsPrograms.Running worker = startWorker();
            awaitOutput(worker, "] received", 1);
            worker.process().destroy();
            worker.finish();
        }

        await().until(() -> items("celery-predefined --state leased").isEmpty());
        assertThat(items("celery-predefined --state ready")).hasSize(1);
    }

    @Test
    @Tag("hunt")
    void routesPrefixResultsAndRetriesWorkThroughARestartOfNodeAndGateway() throws Exception {
        createQueue("celery-mail-out");
        writeApplication("""
                from kombu import Queue
                app.conf.broker_transport_options["queue_name_prefix"] = "celery-"
                app.conf.task_queues = [Queue("mail.out", routing_key="mail.out")]
                app.conf.task_routes = {"tasks.*": {"queue": "mail.out"}}
                app.conf.result_backend = "file://%s"
                app.conf.task_acks_on_failure_or_timeout = True

                @app.task(autoretry_for=[ValueError], max_retries=2, default_retry_delay=0)
                def hopeless():
                    raise ValueError
                """.formatted(directory));
        SqsPrograms.Running worker = startWorker();
        awaitOutput(worker, " ready.", 1);

        gateway.close();
        node.cluster().nodes().forEach(node.cluster()::terminate);
        node.cluster().heal();
        startGateway();
        String task = celery("celery -A tasks call tasks.hopeless").finish().strip();

        awaitOutput(worker, "raised unexpected", 1);
        await().until(() -> items("celery-mail-out").isEmpty());
        assertThat(count(worker, "] received")).isEqualTo(3);
        assertThat(directory.resolve("celery-task-meta-" + task)).content().contains("FAILURE");
    }

    @Test
    @Tag("hunt")
    void aTaskThatOutlastsItsVisibilityTimeoutIsDeletedWhenItSucceeds() throws Exception {
        createQueue("celery-slow");
        ftq("ftq queue set celery-slow --visibility-timeout 2s");
        writeApplication("""
                import os, time
                app.conf.task_default_queue = "celery-slow"

                @app.task
                def slow():
                    while not os.path.exists("finish"):
                        time.sleep(0.05)
                    os.remove("finish")
                """);
        SqsPrograms.Running worker = startWorker();
        celery("celery -A tasks call tasks.slow").finish();
        awaitOutput(worker, "] received", 2);

        Files.createFile(directory.resolve("finish"));

        await().until(() -> items("celery-slow").isEmpty());
    }
}
