package org.ftqueue.it.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rolling deployments of a Spring and a Python application, {@code Billing} and {@code billing.py}, on PostgreSQL. Version 2 replaces
 * version 1 by SIGTERM, and is rolled back by SIGKILL. Each signal meets a job halfway in every queue.
 */
@Tag("full")
class DeploymentIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

    private static final int JOBS_IN_A_WAVE = 10;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Their jobs are numbers. They allow one failure and one SIGKILL. */
    private static final List<String> PLAIN =
            List.of("spring-flag", "spring-checked", "spring-both", "spring-retried", "python-tasks");

    /** Their jobs are invoices, of which version 1 cannot handle those by mail. */
    private static final List<String> CHANGED = List.of("spring-invoices", "python-click");

    private static final List<String> HEALTHY =
            Stream.concat(PLAIN.stream(), CHANGED.stream()).toList();

    /** Job 0 fails in a way that may be the worker's fault. They allow two deliveries. */
    private static final List<String> WITH_A_BAD_JOB = List.of("spring-bad", "python-bad");

    @TempDir
    private Path directory;

    private FtqClient client;
    private Postgres postgres;
    private Path jar;

    @Test
    void eachJobHasItsWholeEffectOnceAndNoBadJobRunsWithoutLimit() throws Exception {
        jar = build();
        client = SCENARIO.client();
        postgres = SCENARIO.opening(new Postgres());
        createTablesAndQueues();

        Files.createFile(directory.resolve("old"));
        pushWave(0);
        WITH_A_BAD_JOB.forEach(queue -> IntStream.range(0, 3).forEach(job -> push(queue, String.valueOf(job))));
        BillingInstance old = start(1, "old");
        old.awaitHeld(HEALTHY);
        await("version 1 failing at the invoice by mail")
                .atMost(TIMEOUT)
                .until(() -> CHANGED.stream()
                                .flatMap(queue -> items(queue).stream()
                                        .filter(item -> item.failure().isPresent()))
                                .count()
                        == CHANGED.size());
        // A new worker that finds only the bad job would take itself for broken.
        WITH_A_BAD_JOB.forEach(this::awaitOnlyDeadLetters);

        BillingInstance next = start(2, "new");
        next.awaitReady();
        old.terminate();
        HEALTHY.forEach(this::awaitOnlyDeadLetters);
        for (String queue : PLAIN) {
            long failures = client.details(ref(queue)).join().outcomes().failed();
            assertThat(failures).as("counted failures of " + queue).isEqualTo(queue.equals("spring-checked") ? 2 : 0);
        }

        Files.createFile(directory.resolve("new"));
        pushWave(JOBS_IN_A_WAVE);
        next.awaitHeld(HEALTHY);
        start(1, "again").awaitReady();
        next.close();
        HEALTHY.forEach(this::awaitOnlyDeadLetters);

        assertEffects();
    }

    private void assertEffects() throws SQLException {
        SoftAssertions all = new SoftAssertions();
        int jobs = 2 * JOBS_IN_A_WAVE;
        for (String queue : HEALTHY) {
            String steps = " FROM steps WHERE queue = '" + queue + "'";
            all.assertThat(postgres.number("SELECT count(DISTINCT (job, step))" + steps))
                    .as("steps of " + queue)
                    .isEqualTo(10L * jobs);
            all.assertThat(postgres.number("SELECT count(*)" + steps))
                    .as("rows of " + queue)
                    .isEqualTo(10L * jobs);
            all.assertThat(items(queue)).as("dead letters of " + queue).isEmpty();
        }
        all.assertThat(client.pop(ref("receipts"), 1_000).join().stream().map(Item::text))
                .as("receipts")
                .containsExactlyInAnyOrderElementsOf(HEALTHY.stream()
                        .flatMap(queue -> IntStream.range(0, jobs).mapToObj(job -> queue + " " + job))
                        .toList());
        for (String queue : WITH_A_BAD_JOB) {
            all.assertThat(items(queue))
                    .as(queue)
                    .extracting(item -> Item.text(item.body()))
                    .containsExactly("0");
            // One excuse, and two deliveries.
            all.assertThat(postgres.number("SELECT count(*) FROM runs WHERE job = 0 AND queue = '" + queue + "'"))
                    .as("runs of the bad job of " + queue)
                    .isEqualTo(3);
        }
        all.assertAll();
    }

    private void awaitOnlyDeadLetters(String queue) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(items(queue)).as(queue).allMatch(item -> item.state() == ItemState.DEAD));
    }

    private BillingInstance start(int version, String name) throws Exception {
        return SCENARIO.opening(new BillingInstance(
                jar, version, directory.resolve(name), SCENARIO.cluster().addresses(), postgres));
    }

    /** The very first invoice goes by mail. */
    private void pushWave(int first) {
        for (int job = first; job < first + JOBS_IN_A_WAVE; job++) {
            String number = String.valueOf(job);
            PLAIN.forEach(queue -> push(queue, number));
            String invoice = "{\"job\": " + job + ", \"channel\": \"" + (job == 0 ? "MAIL" : "PAPER") + "\"}";
            CHANGED.forEach(queue -> push(queue, invoice));
        }
    }

    private void push(String queue, String job) {
        client.push(ref(queue), List.of(Item.of(job))).join();
    }

    private List<QueuedItem> items(String queue) {
        return client.items(ref(queue), ItemFilter.ALL, Optional.empty(), 100)
                .join()
                .items();
    }

    private static QueueRef ref(String queue) {
        return QueueRef.of(Label.of(queue));
    }

    /** A step is unique only for handlers that have no transaction, and so set {@code once}. */
    private void createTablesAndQueues() throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    CREATE TABLE steps (queue text, job bigint, step int, once boolean, UNIQUE (queue, job, step, once));
                    CREATE TABLE seen (id text PRIMARY KEY);
                    CREATE TABLE runs (queue text, job bigint)
                    """);
        }
        Stream.of(HEALTHY, WITH_A_BAD_JOB, List.of("receipts"))
                .flatMap(List::stream)
                .forEach(queue -> client.create(Label.of(queue)).join());
        PLAIN.forEach(queue -> client.setOptions(ref(queue), new QueueOptions(3, Optional.empty()))
                .join());
        WITH_A_BAD_JOB.forEach(queue -> client.setOptions(ref(queue), new QueueOptions(2, Optional.empty()))
                .join());
    }

    private Path build() throws Exception {
        String file = "com/example/billing/Billing.java";
        return ShopProcess.build(
                directory,
                file,
                Files.readString(Python.repository().resolve("ratis-node/spring/src/test/java/" + file)));
    }
}
