package org.ftqueue.it.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.sqs.SqsPrograms;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * PHP-FPM behind nginx, and Go, each get 10,000 jobs in 15 queues, through 60 reloads and a restart of nginx, jobs that crash, and the leader's death. The
 * routes reject a job that runs beside itself.
 */
@NeedsRoot
@Tag("hunt")
class RouteReloadsIT {
    private static final int JOBS = 10_000;
    private static final int QUEUES = 15;
    private static final int RELOADS = 60;
    private static final int PARALLEL = 4;
    private static final List<String> ROUTES = List.of("php", "go");

    private final List<SqsPrograms.Running> workers = new ArrayList<>();
    private FtqClient client;

    @Test
    void noHealthyJobDiesOrRunsBesideItself(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (TestCluster cluster = TestCluster.start(
                        Distribution.ofSystemProperty(), ClusterSpec.ofThree().withElectionTimeout(1_000));
                FtqClient own = FtqClient.connect(ClientOptions.of(cluster.addresses()));
                WebServers servers = new WebServers(directory)) {
            client = own;
            servers.startGo();
            servers.startPhp();
            for (String route : ROUTES) {
                startWorker(route, servers, cluster);
                push(route + 0, "crash", PARALLEL);
            }
            awaitTaken(0);
            long longestMillis = 0;
            for (int round = 0; round < RELOADS; round++) {
                // The jobs that the restart has cut off run on for three rounds, which need their slots.
                switch (round) {
                    case 10 -> restartBesideOpenRequests(servers);
                    case 13 -> servers.release();
                    default -> {}
                }
                long startNanos = System.nanoTime();
                for (String route : ROUTES) {
                    push(route + round % QUEUES, "healthy", JOBS * (round + 1) / RELOADS - JOBS * round / RELOADS);
                }
                servers.reloadProxy();
                if (round == 30) {
                    cluster.kill(cluster.awaitLeader());
                }
                awaitTaken(round % QUEUES);
                longestMillis = Math.max(
                        longestMillis,
                        Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
            }

            ROUTES.forEach(this::assertOnlyTheCrashesAreLeft);
            assertThat(servers.sawReuse()).isTrue();
            System.out.println("the longest round took " + longestMillis + " ms");
            for (SqsPrograms.Running worker : workers) {
                System.out.println(worker.output());
                assertThat(worker.output()).doesNotContain("beside itself");
            }
        }
    }

    private void startWorker(String route, WebServers servers, TestCluster cluster) throws IOException {
        List<String> labels =
                IntStream.range(0, QUEUES).mapToObj(i -> route + i).toList();
        for (String label : labels) {
            client.create(Label.of(label)).join();
            client.settings(queue(label)).maxDeliveries(1).apply().join();
        }
        String url = "http://127.0.0.1:" + (route.equals("php") ? servers.http : servers.go) + "/" + route;
        workers.add(servers.work(
                cluster,
                String.join(" ", labels) + " --header Connection:keep-alive --limit 15s --parallel " + PARALLEL
                        + " --url " + url));
    }

    private void restartBesideOpenRequests(WebServers servers) throws IOException {
        List<ItemId> held = push("php1", "held", PARALLEL);
        await().until(() -> held.stream().allMatch(servers::isRunning));
        servers.stopProxy();
        awaitSaid(text -> text.split("ended without a complete HTTP answer", -1).length > PARALLEL);
        servers.startProxy();
        awaitSaid(text -> text.lastIndexOf("is ready") > text.lastIndexOf("taking no jobs"));
    }

    private void awaitSaid(Predicate<String> wanted) {
        await().until(workers.get(0)::output, wanted);
    }

    private List<ItemId> push(String label, String body, int count) {
        return client.pushForIds(queue(label), Collections.nCopies(count, Item.of(body)), PushOptions.NONE)
                .join()
                .ids();
    }

    private void awaitTaken(int number) {
        await().until(() -> ROUTES.stream()
                .allMatch(route -> client.size(queue(route + number)).join() == 0));
    }

    private void assertOnlyTheCrashesAreLeft(String route) {
        await().pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(IntStream.range(0, QUEUES)
                                .boxed()
                                .flatMap(
                                        i -> client
                                                .items(queue(route + i), ItemFilter.ALL, Optional.empty(), 100)
                                                .join()
                                                .items()
                                                .stream())
                                .map(item -> item.state() + " " + Item.text(item.body()))
                                .toList())
                        .as(route)
                        .isEqualTo(Collections.nCopies(PARALLEL, ItemState.DEAD + " crash")));
    }

    private static QueueRef queue(String label) {
        return QueueRef.of(Label.of(label));
    }
}
