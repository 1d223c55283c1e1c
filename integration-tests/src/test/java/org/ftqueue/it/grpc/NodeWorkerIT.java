package org.ftqueue.it.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.FreePorts;
import org.ftqueue.it.process.OnProcesses;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the gRPC worker for Node, {@code conf/grpc} of the distribution. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class NodeWorkerIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.ONE_NODE);

    private static final int JOBS = 300;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final QueueRef ORDERS = QueueRef.of(Label.of("orders"));
    private static final QueueRef RECEIPTS = QueueRef.of(Label.of("receipts"));
    private static final QueueRef ODD = QueueRef.of(Label.of("odd"));
    private static final QueueRef SMALL = QueueRef.of(Label.of("small"));

    @TempDir
    private Path directory;

    @Test
    @OnProcesses
    @Tag("hunt")
    void eachJobHasOneResultThroughTheDeathOfTheLeader() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        FtqClient client = SCENARIO.client();
        install(cluster.distribution().home());
        NodeId leader = cluster.awaitLeader();
        StringBuilder leaderFirst = new StringBuilder(cluster.grpcAddress(leader));
        cluster.nodes().forEach(node -> leaderFirst.append(',').append(cluster.grpcAddress(node)));
        String[] command = {"node", "worker.mjs", leaderFirst.toString(), "orders", "receipts"};

        assertExits(start(command), 1);
        assertThat(output()).hasLineCount(1).contains("orders", "NO_SUCH_QUEUE");

        client.create(Label.of("orders")).join();
        client.create(Label.of("receipts")).join();
        Process worker = start(command);
        client.push(ORDERS, List.of("no JSON".getBytes(UTF_8))).join();
        await().atMost(TIMEOUT).until(() -> output().contains("SyntaxError"));
        client.push(
                        ORDERS,
                        numbered("{\"order\": %d}").stream()
                                .map(body -> body.getBytes(UTF_8))
                                .toList())
                .join();
        long atTheKill = awaitResults(client, worker, JOBS / 5);
        cluster.kill(leader);
        assertThat(atTheKill).isLessThan(JOBS);
        awaitResults(client, worker, JOBS);
        worker.destroy();

        assertExits(worker, 0);
        assertThat(client.pop(RECEIPTS, 2 * JOBS).join())
                .map(body -> new String(body, UTF_8))
                .containsExactlyInAnyOrderElementsOf(numbered("receipt for order %d"));
        assertThat(client.items(ORDERS, ItemFilter.ALL, Optional.empty(), 10)
                        .join()
                        .items())
                .singleElement()
                .satisfies(
                        bad -> assertThat(bad.failure().orElseThrow().reason()).contains("SyntaxError", "handler.mjs"));
    }

    @Test
    void jobsThatBlockOrHaveNoResultOrTooLargeOneEnd() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        FtqClient client = SCENARIO.client();
        install(cluster.distribution().home());
        edit("worker.mjs", "LEASE_MILLIS / 3", "100");
        edit("handler.mjs", "  return `receipt", """
                  if (body === "large") return "x".repeat(2000);
                  if (body === "wordy") throw new Error("x".repeat(3_000_000));
                  if (body === "block") {
                    (await import("node:child_process")).execSync("touch blocks; until [ -e go -o ! -e blocks ]; do sleep 0.1; done");
                    return;
                  }
                  return `receipt""");
        List.of("odd", "small", "failed")
                .forEach(label -> client.create(Label.of(label)).join());
        client.settings(ODD).deadLetterAfter(1, Label.of("failed")).apply().join();
        client.settings(SMALL).maxBytes(1_000).apply().join();
        client.push(
                        ODD,
                        Stream.of("block", "large", "wordy", "{}")
                                .map(body -> body.getBytes(UTF_8))
                                .toList())
                .join();
        start("node", "worker.mjs", cluster.grpcAddress(cluster.awaitLeader()), "odd", "small");

        await().atMost(TIMEOUT).until(() -> Files.exists(directory.resolve("blocks")));
        Instant first = endOfLease(client);
        await().atMost(TIMEOUT).until(() -> endOfLease(client).isAfter(first.plusSeconds(2)));
        Files.createFile(directory.resolve("go"));

        assertThat(client.pop(SMALL, 10, TIMEOUT).join()).hasSize(1);
        assertThat(client.pop(QueueRef.of(Label.of("failed")), 10, TIMEOUT).join())
                .containsExactly("large".getBytes(UTF_8), "wordy".getBytes(UTF_8));
        assertThat(output()).hasLineCount(2);
    }

    @Test
    void aDeadLetterHasItsErrorInTheFirstLineAndThenOnlyFrames() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        FtqClient client = SCENARIO.client();
        install(cluster.distribution().home());
        edit("handler.mjs", "  return `receipt", """
                  if (body === "0") return ["a", "b"];
                  if (body === "1") throw { [Symbol.for("nodejs.util.inspect.custom")]() { throw 1; } };
                  if (body === "2") throw { status: 404, detail: "no customer ".repeat(8) };
                  if (body === "3") throw new Error("é".repeat(1e6), { cause: new AggregateError([new Error("root")]) });
                  if (body === "4") (await import("node:fs")).readFileSync("missing");
                  return `receipt""");
        List.of("bad", "buried", "good")
                .forEach(label -> client.create(Label.of(label)).join());
        QueueRef bad = QueueRef.of(Label.of("bad"));
        client.settings(bad).deadLetterAfter(1, Label.of("buried")).apply().join();
        client.push(
                        bad,
                        numbered("%d").stream()
                                .limit(6)
                                .map(body -> body.getBytes(UTF_8))
                                .toList())
                .join();
        start("node", "worker.mjs", cluster.grpcAddress(cluster.awaitLeader()), "bad", "good");

        assertThat(client.pop(QueueRef.of(Label.of("good")), 1, TIMEOUT).join()).hasSize(1);
        String frames = "(\n {4}at .*)+";
        assertThat(client.items(QueueRef.of(Label.of("buried")), ItemFilter.ALL, Optional.empty(), 10)
                        .join()
                        .items())
                .map(item -> item.failure().orElseThrow().reason())
                .satisfiesExactly(
                        reason -> assertThat(reason).matches("TypeError: .*JSON.stringify.*" + frames),
                        reason -> assertThat(reason).endsWith("cannot be printed"),
                        reason -> assertThat(reason).matches("\\{ status: 404, detail: 'no customer .* }"),
                        reason -> assertThat(reason).matches("Error: é+…; .*caused by Error: root" + frames),
                        reason -> assertThat(reason).matches("Error: ENOENT.*'missing'" + frames));
    }

    @Test
    @Tag("hunt")
    void aFullQueueThatDrainsSlowlyNeitherFailsNorRepeatsAJob() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        FtqClient client = SCENARIO.client();
        install(cluster.distribution().home());
        edit("handler.mjs", "  return `receipt", "  console.log('ran'); return `receipt");
        List.of("eager", "slow", "dead")
                .forEach(label -> client.create(Label.of(label)).join());
        QueueRef eager = QueueRef.of(Label.of("eager"));
        QueueRef slow = QueueRef.of(Label.of("slow"));
        client.settings(eager).deadLetterAfter(1, Label.of("dead")).apply().join();
        client.settings(slow).maxItems(1).apply().join();
        client.push(eager, Collections.nCopies(3, "{}".getBytes(UTF_8))).join();
        Process worker = start("node", "worker.mjs", cluster.grpcAddress(cluster.awaitLeader()), "eager", "slow");

        await().atMost(TIMEOUT).until(() -> output().contains("-1 waits"));
        client.pop(slow, 1).join();
        await().atMost(TIMEOUT).until(() -> output().contains("-2 waits"));
        worker.destroy();

        assertExits(worker, 0);
        assertThat(output().lines()).filteredOn("ran"::equals).hasSize(3);
        assertThat(client.details(slow).join().summary().pushed()).isEqualTo(2);
        assertThat(client.size(eager).join())
                .as("the waiting job is ready again")
                .isOne();
    }

    @Test
    void aHungJobFailsAtItsTimeoutAndTheWorkerGoesOnAndStops() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        FtqClient client = SCENARIO.client();
        install(cluster.distribution().home());
        edit("worker.mjs", "TIMEOUT_MILLIS = 300_000", "TIMEOUT_MILLIS = 500");
        edit("handler.mjs", "  return `receipt", "  while (body === 'hang'); return `receipt");
        List.of("hanging", "after")
                .forEach(label -> client.create(Label.of(label)).join());
        client.push(QueueRef.of(Label.of("hanging")), List.of("hang".getBytes(UTF_8), "{}".getBytes(UTF_8)))
                .join();
        Process worker = start("node", "worker.mjs", cluster.grpcAddress(cluster.awaitLeader()), "hanging", "after");

        assertThat(client.pop(QueueRef.of(Label.of("after")), 1, TIMEOUT).join())
                .hasSize(1);
        worker.destroy();

        assertExits(worker, 0);
        assertThat(output()).contains("-0: \"timeout after 0.5 s");
    }

    @Test
    void anIdleWorkerStopsWithoutACluster() throws Exception {
        install(SCENARIO.cluster().distribution().home());
        edit("worker.mjs", "STOP_MILLIS = 10_000", "STOP_MILLIS = 100");
        Process worker =
                start("node", "worker.mjs", "127.0.0.1:" + FreePorts.take(1).pop(), "odd", "small");
        await().atMost(TIMEOUT).until(() -> output().contains("repeating"));

        worker.destroy();

        assertExits(worker, 0);
    }

    private static Instant endOfLease(FtqClient client) {
        return client.items(ODD, ItemFilter.ALL, Optional.empty(), 10).join().items().stream()
                .flatMap(item -> item.dueAt().stream())
                .findFirst()
                .orElseThrow();
    }

    private void edit(String file, String old, String replacement) throws IOException {
        String text = Files.readString(directory.resolve(file));
        assertThat(text).contains(old);
        Files.writeString(directory.resolve(file), text.replace(old, replacement));
    }

    private static List<String> numbered(String format) {
        return IntStream.range(0, JOBS).mapToObj(format::formatted).toList();
    }

    private long awaitResults(FtqClient client, Process worker, int count) {
        return await().atMost(TIMEOUT)
                .failFast(() -> assertThat(worker.isAlive()).as("%s", output()).isTrue())
                .until(() -> client.details(RECEIPTS).join().summary().pushed(), pushed -> pushed >= count);
    }

    private void install(Path home) throws IOException, InterruptedException {
        for (String file : List.of(
                "package.json", "package-lock.json", "failure.mjs", "handler.mjs", "session.mjs", "worker.mjs")) {
            Files.copy(home.resolve("conf/grpc").resolve(file), directory.resolve(file));
        }
        assertExits(start("cp", "-R", home.resolve("proto").toString(), "."), 0);
        assertExits(start("npm", "ci", "--prefer-offline", "--ignore-scripts", "--no-audit"), 0);
    }

    private Process start(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
        SCENARIO.<AutoCloseable>opening(process::destroyForcibly);
        return process;
    }

    private void assertExits(Process process, int code) throws IOException, InterruptedException {
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("%s", output())
                .isTrue();
        assertThat(process.exitValue()).as("%s", output()).isEqualTo(code);
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }
}
