package org.ftqueue.it.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.ClassArchive;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FreePorts;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.it.sqs.SqsPrograms;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on Express behind HAProxy, while the application is killed three times, shows a login page, and the leader dies. */
@Tag("hunt")
class RouteDeploymentIT {
    private static final int JOBS = 10_000;
    private static final int STAGES = 5;
    private static final long MOST_WORKER_BYTES = 200_000_000;
    private static final QueueRef OUT = QueueRef.of(Label.of("out"));
    private static final Path APPLICATION = Python.repository().resolve("integration-tests/src/test/route/express.mjs");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private SqsPrograms.Running application;
    private SqsPrograms.Running worker;

    @Test
    void noHealthyJobDiesAndEachResultExistsOnce() throws Exception {
        URI proxy = SqsPrograms.freeEndpoint();
        try (TestCluster cluster = TestCluster.start(
                        Distribution.ofSystemProperty(), ClusterSpec.ofThree().withElectionTimeout(1_000));
                FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()));
                SqsPrograms programs = new SqsPrograms(directory, proxy)) {
            client.create(Label.of("jobs")).join();
            client.create(Label.of("out")).join();
            client.settings(RouteFixture.JOBS).maxDeliveries(3).apply().join();
            client.push(RouteFixture.JOBS, List.of(Item.of("bad"))).join();
            start(programs, proxy, cluster);

            int each = JOBS / STAGES;
            for (int stage = 0; stage < STAGES; stage++) {
                int first = stage * each;
                push(client, first, each / 2);
                awaitResults(client, first + each / 10);
                // These meet the fault, however fast the worker is.
                Runnable pushRest = () -> push(client, first + each / 2, each / 2);
                switch (stage) {
                    case 1 -> showLoginPage(pushRest);
                    case 3 -> {
                        cluster.kill(cluster.awaitLeader());
                        pushRest.run();
                    }
                    default -> redeploy(programs, pushRest);
                }
            }
            awaitResults(client, JOBS);
            await().untilAsserted(() -> assertThat(client.items(RouteFixture.JOBS, ItemFilter.ALL, Optional.empty(), 2)
                            .join()
                            .items())
                    .extracting(item -> item.state() + " " + Item.text(item.body()))
                    .containsExactly(ItemState.DEAD + " bad"));

            assertWorkerIsSmallAndStops();
            InProcessFtq ftq = new InProcessFtq(
                    UserEnvironment.at(directory).with("FTQ_CONNECT", NodeAddress.join(cluster.addresses())));
            assertThat(ftq.done("queue", "export", "out")
                            .lines()
                            .map(line -> Integer.valueOf(
                                    Json.object(line).get("item").toString()))
                            .sorted()
                            .toList())
                    .isEqualTo(IntStream.range(0, JOBS).boxed().toList());
        }
    }

    private static void push(FtqClient client, int first, int count) {
        client.push(
                        RouteFixture.JOBS,
                        IntStream.range(first, first + count).mapToObj(Item::of).toList())
                .join();
    }

    /** Fails if the jobs stand still, however slow the machine is. */
    private static void awaitResults(FtqClient client, int count) {
        long results = 0;
        while (results < count) {
            long before = results;
            results = await().until(() -> client.size(OUT).join(), size -> size > before);
        }
    }

    private void start(SqsPrograms programs, URI proxy, TestCluster cluster) throws IOException {
        int port = FreePorts.take(1).remove();
        String config = String.format(Locale.ROOT, """
                defaults
                  mode http
                  timeout connect 5s
                  timeout client 60s
                  timeout server 60s
                listen shop
                  bind %s
                  server express 127.0.0.1:%d check inter 500ms
                """, proxy.getAuthority(), port);
        ClassArchive.variables(cluster.distribution()).forEach(programs::set);
        programs.set("PORT", port);
        programs.set("NODE_PATH", "/usr/share/nodejs");
        programs.set("FTQ_URL_SECRET", TestRoute.SECRET);
        programs.set("FTQ_CONNECT", NodeAddress.join(cluster.addresses()));
        application = programs.start("node", APPLICATION);
        programs.start("/usr/sbin/haproxy", "-db", "-f", Files.writeString(directory.resolve("haproxy.cfg"), config));
        // If HAProxy closes a connection without an answer, the job waits for its deadline.
        worker = programs.start(
                cluster.distribution().home().resolve("bin/ftq"),
                "work",
                "jobs",
                "--url",
                proxy + "/jobs",
                "--parallel",
                32,
                "--limit",
                "10s");
    }

    private void redeploy(SqsPrograms programs, Runnable meanwhile) throws IOException {
        int seen = worker.output().length();
        application.process().destroyForcibly().onExit().join();
        meanwhile.run();
        awaitSaid(seen, "taking no jobs");
        application = programs.start("node", APPLICATION);
    }

    private void showLoginPage(Runnable meanwhile) throws IOException {
        Path flag = Files.createFile(directory.resolve("login"));
        meanwhile.run();
        awaitSaid(0, "goes back uncounted: HTTP 200 without an outcome");
        Files.delete(flag);
    }

    private void awaitSaid(int from, String text) {
        await().untilAsserted(() -> assertThat(worker.output().substring(from)).contains(text));
    }

    private void assertWorkerIsSmallAndStops() throws IOException, InterruptedException {
        long peakBytes = 1_024
                * Files.readAllLines(Path.of("/proc/" + worker.process().pid() + "/status")).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .findFirst()
                        .orElseThrow();
        worker.process().toHandle().destroy();
        String said = worker.finish();
        System.out.println(said + "the worker's peak RSS: " + peakBytes + " bytes");
        assertThat(peakBytes).isLessThan(MOST_WORKER_BYTES);
        assertThat(said).doesNotContain(TestRoute.SECRET, "<h1>");
    }
}
