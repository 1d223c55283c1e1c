package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.sqs.SqsAssertions.await;

import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.ftqueue.Tier;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Programs that know one SQS endpoint, while nodes die and hang. */
@Tag("release")
class SqsFailoverIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.PROCESSES);

    private static final int JOBS_IN_FLIGHT = 10;

    private final URI endpoint = SqsPrograms.freeEndpoint();
    private TestCluster cluster;
    private SqsPrograms programs;
    private SqsClient sqs;

    @BeforeEach
    void prepare(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        cluster = SCENARIO.cluster();
        programs = SCENARIO.opening(new SqsPrograms(directory, endpoint));
        // The async client does not try a second address by itself.
        sqs = SCENARIO.opening(SqsSdk.ASYNC.connect(endpoint));
    }

    /** The two subjects share one kill, since the restart of a node is most of its cost. */
    @Test
    void frameworksBehindTheGatewayAndHandlesAndPollsBehindHaproxySurviveADeadLeader(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        FrameworkPrograms frameworks = SCENARIO.opening(new FrameworkPrograms(directory, cluster));
        frameworks.start();
        programs.haproxy(endpoint, cluster);
        SqsTestQueue queue = SqsTestQueue.standard(sqs);
        assertThat(queue.url()).startsWith(endpoint + "/");
        queue.send("deleted");
        queue.send("given back");
        NodeId leader = cluster.awaitLeader();
        List<Message> held = queue.through(SCENARIO.opening(SqsSdk.ASYNC.connect(SqsSdk.endpoint(cluster, leader))))
                .receive();
        var poll = CompletableFuture.supplyAsync(queue::next);
        assertThat(queue.counts()).containsExactly(0, 2, 0);

        frameworks.during(() -> cluster.kill(leader));
        queue.delete(held.get(0));
        queue.changeVisibility(held.get(1), 0);

        assertThat(poll.join().body()).isEqualTo("given back");
        assertThat(queue.counts()).containsExactly(0, 1, 0);
        frameworks.assertNoJobIsLostOrRepeated();
        cluster.heal();
    }

    @Test
    @Tag("hunt")
    void haproxyLeavesANodeThatHangs() throws Exception {
        programs.haproxy(endpoint, cluster);
        SqsTestQueue queue = SqsTestQueue.standard(sqs);

        cluster.pause(cluster.followers().get(0));
        // Each client has a new connection, and so the next node.
        for (NodeId node : cluster.nodes()) {
            queue.through(SCENARIO.opening(SqsSdk.SYNC.connect(endpoint))).send("job " + node.number());
        }

        cluster.heal();
        assertThat(queue.receive()).extracting(Message::body).containsExactly("job 1", "job 2", "job 3");
    }

    /** Both queues have a visibility timeout of 30 minutes. So a job that runs twice was stored twice, and a hidden one never runs. */
    @Test
    @Tag("hunt")
    void celeryAndSqsConsumerRunEachJobOnceThroughTheGateway() throws Exception {
        programs.gateway(endpoint, cluster);
        SqsTestQueue jobs = SqsTestQueue.standard(sqs);
        programs.set("QUEUE_URL", jobs.url());
        programs.set("CELERY_BROKER_URL", "sqs://" + endpoint.getAuthority());
        List<Application> applications = List.of(
                new Application(
                        new SqsTestQueue(sqs, "celery"),
                        programs.start(SqsPrograms.PYTHON, SqsPrograms.EXAMPLES.resolve("tasks.py")),
                        programs.start(
                                SqsPrograms.PYTHON,
                                "-m",
                                "celery",
                                "-A",
                                "tasks",
                                "worker",
                                "-c",
                                2,
                                "--prefetch-multiplier",
                                20)),
                new Application(
                        jobs,
                        programs.node(SqsPrograms.EXAMPLES.resolve("producer.mjs")),
                        programs.node(SqsPrograms.EXAMPLES.resolve("consumer.mjs"))));

        // The leader first: its successor is among the others, so with large counts at least two leaders die.
        NodeId leader = cluster.awaitLeader();
        for (NodeId node : cluster.nodes().stream()
                .sorted(Comparator.comparing(id -> !id.equals(leader)))
                .limit(Tier.sized(1, 3))
                .toList()) {
            survive(applications, () -> cluster.kill(node));
        }
        NodeId lastLeader = cluster.awaitLeader();
        survive(applications, () -> cluster.pause(lastLeader));

        for (Application application : applications) {
            application.assertEachJobRanOnce();
        }
    }

    private void survive(List<Application> applications, Runnable fault) {
        awaitNewJobs(applications);
        fault.run();
        awaitNewJobs(applications);
        cluster.heal();
    }

    /** Keeps the applications busy until each has run jobs that were submitted after this call. Jobs are in flight at the end. */
    private static void awaitNewJobs(List<Application> applications) {
        List<Integer> before =
                applications.stream().map(application -> application.submitted).toList();
        await().pollInSameThread().untilAsserted(() -> {
            for (Application application : applications) {
                application.submitMore();
            }
            for (int i = 0; i < applications.size(); i++) {
                assertThat(applications.get(i).done()).hasSizeGreaterThan(before.get(i));
            }
        });
    }

    /** A producer that sends each line of its input as a job, and a worker that prints the jobs. */
    private static final class Application {
        private static final Pattern DONE = Pattern.compile("done (\\d+)\n");

        private final SqsTestQueue queue;
        private final SqsPrograms.Running producer;
        private final SqsPrograms.Running worker;
        private int submitted;

        Application(SqsTestQueue queue, SqsPrograms.Running producer, SqsPrograms.Running worker) {
            this.queue = queue;
            this.producer = producer;
            this.worker = worker;
        }

        void submitMore() throws IOException {
            producer.requireAlive();
            worker.requireAlive();
            Writer input = producer.process().outputWriter(StandardCharsets.UTF_8);
            for (int wanted = done().size() + JOBS_IN_FLIGHT; submitted < wanted; submitted++) {
                input.write(submitted + "\n");
            }
            input.flush();
        }

        List<Integer> done() throws IOException {
            return DONE.matcher(worker.output())
                    .results()
                    .map(job -> Integer.valueOf(job.group(1)))
                    .toList();
        }

        void assertEachJobRanOnce() throws IOException, InterruptedException {
            producer.finish();
            queue.awaitEmpty();
            assertThat(done())
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(0, submitted).boxed().toList());
            System.out.println(submitted + " jobs of " + queue.name() + " ran once each");
        }
    }
}
