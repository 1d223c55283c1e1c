package org.ftqueue.it.halt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.HaltFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of a {@link FaultyBuild} meet its bugs, and an operator follows their messages. */
class HaltIT {
    private static final NodeId N1 = new NodeId("n1");
    private static final ClusterSpec ONE =
            new ClusterSpec(1, ClusterSpec.ofThree().raft(), Set.of(), 0, 0);
    private static FaultyBuild faulty;

    @TempDir
    Path home;

    private TestCluster cluster;

    @BeforeAll
    static void plant(@TempDir Path directory) throws IOException {
        faulty = new FaultyBuild(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void readsMetersAndChecksFailAloneAndAFailedCommandIsDropped() throws Exception {
        start(faulty.distribution(), ONE);
        done("queue create bad-read; queue create bad-listing; queue create suspect; queue push good u --unique k");
        assertThat(run("queue size bad-read").err()).contains("met a bug");
        assertThat(run("queue items bad-listing").err()).contains("met a bug");
        done("schedule add s --every 1h suspect bad-plan");
        awaitLog(N1, "the planning of schedules met a bug");
        done("schedule remove s");
        try (FtqClient client = client()) {
            Awaitility.await().until(() -> {
                push(client, "suspect", "bad-meter").join();
                client.settle(new QueueCommand.Acknowledge(take(client, "suspect")))
                        .join();
                return cluster.log(N1).contains("the meter of job times met a bug");
            });
            var unused = push(client, "suspect", "bad-admission");
            awaitLog(N1, "the admission of a request met a bug");
            client.abort();
        }
        try (InputStream metrics = URI.create("http://" + cluster.httpAddress(N1) + "/metrics")
                .toURL()
                .openStream()) {
            assertThat(new String(metrics.readAllBytes(), UTF_8))
                    .containsPattern("ftqueue_internal_errors_total [1-9]");
        }

        try (FtqClient client = client()) {
            CompletableFuture<Answer> failed = push(client, "suspect", "bad-command");
            assertThat(cluster.awaitEnded(N1)).isEqualTo(FtqNode.EXIT_HALTED);
            assertThat(List.of(cluster.log(N1), Files.readString(haltFile(N1))))
                    .allSatisfy(text -> assertThat(text)
                            .contains(
                                    "version: " + FtqNode.version(),
                                    "the request 'push'",
                                    "queues: 'suspect'",
                                    "in session ",
                                    "QueueStateMachine.java")
                            .doesNotContain("bad-command"));
            String before = advice(N1);
            assertThat(recover("--apply")).contains("exit 1", before);
            assertThat(recover(before + "000")).contains("exit 7", "has no entry", "has '" + before + "'");
            assertThat(recover(before + " --empty-queue nothing")).contains("exit 7", "no queue 'nothing'");
            assertThat(recover(before))
                    .contains("exit 0", ": push", "Stop its caller", "No confirmed request is lost")
                    .doesNotContain("bad-command");
            assertThat(recover(before + " --paused --apply")).contains("exit 0", "resume --all");
            assertThat(cluster.dataOf(N1).resolve("before-recovery-1/halt.txt")).exists();
            cluster.restart(N1);
            assertThat(failed.join().outcome()).isInstanceOf(Outcome.Unknown.class);
            assertThat(client.resume(QueueRef.of(Label.of("good"))).join())
                    .as("it was paused")
                    .isTrue();
            assertThat(client.create(Label.of("new")).join()).as("ids jump").isGreaterThan(1_000_000);
        }
        done("queue push good again --unique k");
        assertThat(done("queue size good; queue size suspect").lines()).containsExactly("4", "0");
    }

    @Tag("hunt")
    @Test
    void threeNodesUnderLoadRecoverFromACommand() throws Exception {
        loseNoConfirmedJob("suspect");
    }

    @Tag("hunt")
    @Test
    void threeNodesUnderLoadRecoverFromATimer() throws Exception {
        loseNoConfirmedJob("bad-timer");
    }

    private void loseNoConfirmedJob(String label) throws Exception {
        start(faulty.distribution(), ClusterSpec.ofThree().withItemMemory(64).withSnapshotEvery(100));
        try (CountedLoad other = new CountedLoad(cluster, "other");
                CountedLoad own = new CountedLoad(cluster, label);
                FtqClient client = client()) {
            other.awaitMore(1_500);
            own.awaitMore(100);
            var unused = label.equals("suspect")
                    ? push(client, label, "bad-command")
                    : client.take(List.of(QueueRef.of(Label.of(label))), 2, Duration.ofMillis(100), Duration.ZERO);
            Awaitility.await()
                    .until(() ->
                            cluster.nodes().stream().filter(cluster::hasExited).count() >= 2);
            long haltedNanos = System.nanoTime();
            NodeId kept = haltedFollower();
            String halt = Files.readString(haltFile(kept));
            String advice = advice(kept);
            if (label.equals("suspect")) {
                // Like the node that has the entry, but never learns that it is committed.
                Files.delete(haltFile(kept));
            }
            List<NodeId> others =
                    cluster.nodes().stream().filter(id -> !id.equals(kept)).toList();
            cluster.killAll();
            assertThat(new StoredChunks(cluster, kept).fileWith("700....."))
                    .as("a backlog on disk")
                    .isPresent();

            List<Path> directories = new ArrayList<>(List.of(cluster.dataOf(kept)));
            assertThat(recover(directories, advice + " --apply")).contains("exit 1", "was not given");
            for (NodeId id : others) {
                Path copy = Files.createDirectory(home.resolve(id.value()));
                assertThat(new ProcessBuilder(
                                        "sh",
                                        "-c",
                                        "tar -C \"$0\" -c --exclude=chunks . | tar -C \"$1\" -x",
                                        cluster.dataOf(id).toString(),
                                        copy.toString())
                                .start()
                                .waitFor())
                        .isZero();
                directories.add(copy);
            }
            String report = recover(directories, advice + " --apply");
            assertThat(report).contains("exit 0", "No confirmed request is lost");
            assertThat(recover(directories, advice + " --apply")).contains("exit 7", kept + " is already recovered");
            cluster.restart(kept);
            for (NodeId id : others) {
                cluster.startAnew(id);
            }
            Operator operator = new Operator(cluster);
            other.awaitMore(1);
            for (NodeId id : others) {
                operator.awaitWaiting(id);
                operator.add(id);
            }
            assertThat(operator.members().members()).hasSize(3);
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - haltedNanos);
            other.awaitMore(100);
            importAll(report);
            done("queue resume " + label);
            System.out.printf(
                    "%s%n%s%nthree members after %d s; confirmed jobs: %d and %d%n",
                    halt, report, seconds, other.assertEachOnce(), own.assertEachOnce());
            done("cluster verify");
        }
    }

    @Tag("hunt")
    @Test
    void aFailureOfOneNodeDropsNothingAndACorrectedVersionGoesOn() throws Exception {
        start(Distribution.ofSystemProperty(), ClusterSpec.ofThree());
        NodeId odd = cluster.followers().get(0);
        cluster.terminate(odd);
        startWith(odd, faulty.distribution());
        cluster.awaitCaughtUp(odd);
        run("queue size bad-read");
        assertThat(run("cluster verify").err()).contains("hold equal data");
        done("queue push good bad-command");
        cluster.awaitEnded(odd);
        cluster.killAll();
        assertThat(recover(List.of(cluster.dataOf(odd)), "--apply"))
                .contains("meets a bug", advice(odd))
                .doesNotContain("exit 0");
        assertThat(recover(advice(odd) + " --apply"))
                .contains("exit 1", "confirmed requests may be lost", "the other nodes or the earlier version");
        List<Path> oddLast = cluster.nodes().stream()
                .sorted(Comparator.comparing(odd::equals))
                .map(cluster::dataOf)
                .toList();
        assertThat(recover(oddLast, advice(odd) + " --apply --allow-lost-requests"))
                .contains("exit 1", "nothing was changed", "must start from " + odd);

        cluster.nodes().forEach(id -> startWith(id, Distribution.ofSystemProperty()));
        assertThat(done("queue size good")).isEqualTo("4");
        Awaitility.await().until(() -> !Files.exists(haltFile(odd)));
    }

    @Tag("hunt")
    @Test
    void aHaltFileProvesNothingAfterAnotherVersionHasGoneOn() throws Exception {
        start(faulty.distribution(), ONE);
        done("queue push good u --unique k");
        haltBy("good", "bad-command");
        String first = Files.readString(haltFile(N1));
        cluster.restart(N1);
        cluster.awaitEnded(N1);
        assertThat(recover(advice(N1))).as("after a second halt").contains("No confirmed request is lost");
        assertThat(run("recover " + ShellWord.of(cluster.dataOf(N1)) + " " + advice(N1))
                        .err())
                .contains("without an error");
        startWith(N1, Distribution.ofSystemProperty());
        assertThat(done("queue size good")).isEqualTo("5");
        assertThat(haltFile(N1)).doesNotExist();
        cluster.terminate(N1);

        startWith(N1, faulty.distribution());
        cluster.awaitEnded(N1);
        assertThat(recover(advice(N1) + " --apply"))
                .as("after a halt in a replay")
                .contains("exit 1", "no halt.txt shows", "n1 has applied");
        // Versions before 0.8.0 leave the file.
        Files.writeString(haltFile(N1), first);
        assertThat(recover(advice(N1) + " --apply")).contains("exit 1", "a later leader has accepted requests");
        assertThat(recover(advice(N1) + " --apply --allow-lost-requests"))
                .contains("exit 0", "'good' lose their unique keys");
    }

    @Tag("hunt")
    @Test
    void anEntryThatExhaustsTheHeapIsNamedAndDroppedOnlyWithoutAProof() throws Exception {
        start(faulty.distribution(), ONE.withSmallHeaps(128));
        haltBy("good", "bad-size");
        assertThat(cluster.log(N1)).contains("Terminating due to java.lang.OutOfMemoryError");
        assertThat(haltFile(N1)).doesNotExist();
        Path ftq = faulty.installIn(home.resolve("faulty"));

        assertThat(recoverIn(ftq, 48, ""))
                .contains("exit 0", "is too small", "FTQ_CLI_OPTS")
                .doesNotContain("--before");
        String dryRun = recoverIn(ftq, 128, "");
        assertThat(dryRun)
                .contains("exit 0", "exhausts the heap in the request 'push' (queues: 'good')")
                .doesNotContain("Nothing has to be recovered");
        String options = dryRun.replaceAll("(?s).*'(--before \\d+)'.*", "$1 --empty-queue good --apply");
        assertThat(recoverIn(ftq, 128, options)).contains("exit 1", "lack of memory");
        assertThat(recoverIn(ftq, 128, options + " --allow-lost-requests"))
                .contains("exit 0", "Stop its caller", "any exported job may have run", "may have delivered: 3")
                .doesNotContain("never delivered", "at least");
        cluster.restart(N1);
        assertThat(done("queue size good")).isEqualTo("0");
    }

    /** Runs {@code ftq recover} as a process with this heap. Returns "exit CODE" and the output. */
    private String recoverIn(Path ftq, int heapMebibytes, String options) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                        "sh",
                        "-c",
                        "\"$0\" recover --yes -o table \"$1\" " + options,
                        ftq.toString(),
                        cluster.dataOf(N1).toString())
                .redirectErrorStream(true);
        command.environment().put("FTQ_CLI_OPTS", "-Xmx" + heapMebibytes + "m");
        command.environment().put("FTQ_CDS", "off");
        command.environment().put("XDG_STATE_HOME", home.toString());
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return "exit " + process.waitFor() + "\n" + output;
    }

    @Tag("hunt")
    @Test
    void theTimersOfTwoQueuesCanFailInOneEntry() throws Exception {
        start(faulty.distribution(), ONE);
        try (FtqClient client = client()) {
            for (String label : List.of("bad-timer-a", "bad-timer-b")) {
                done("queue create Q; queue set Q --keep-done 1s; queue push Q x".replace("Q", label));
            }
            client.submit(new QueueCommand.Transaction(List.of(
                            new QueueCommand.Acknowledge(take(client, "bad-timer-a")),
                            new QueueCommand.Acknowledge(take(client, "bad-timer-b")))))
                    .join();
            client.abort();
        }
        cluster.awaitEnded(N1);
        assertThat(recover(advice(N1))).contains("would halt again", "add --empty-queue");
        assertThat(recover(advice(N1) + " --empty-queue bad-timer-a --empty-queue bad-timer-b --apply"))
                .containsSubsequence("exit 0", "done items are deleted", "done items are deleted");
    }

    @Tag("hunt")
    @Test
    void theJobsOfAnEmptiedQueueAreSplitByTheirPast() throws Exception {
        start(faulty.distribution(), ONE);
        try (FtqClient client = client()) {
            client.submit(new QueueCommand.OpenBatch(
                            new BatchDefinition(Label.of("b"), Label.of("good"), Item.of("end"))))
                    .join();
            done(
                    "queue create bad-timer; queue push bad-timer g1 g2 --group g; queue push bad-timer h1 --group h --batch b; queue push bad-timer late --delay 1h --unique k");
            client.settle(new QueueCommand.Extend(take(client, "bad-timer"), 100))
                    .join();
            client.abort();
        }
        cluster.awaitEnded(N1);
        assertThat(recover(advice(N1).replaceAll(" --empty.*", " --apply")))
                .contains("exit 1", "would halt again", "add --empty-queue=bad-timer");
        assertThat(recover(advice(N1)))
                .contains("Batch 'b'", "Jobs that go to files: 4", "stop the producers of 'bad-timer'")
                .doesNotContain("unique keys");
        Files.createDirectory(cluster.dataOf(N1).resolve("exported-1"));
        String report = recover(advice(N1) + " --apply");
        assertThat(report).contains("exit 0", "Import only the files above", "repeats 'once' and steps", "Start it");
        Path files = cluster.dataOf(N1).resolve("exported-2");
        assertThat(files.resolve("2-bad-timer.jsonl")).content().hasLineCount(2).contains("h1", "late", "dueAt");
        assertThat(files.resolve("2-bad-timer.delivered.jsonl"))
                .content()
                .hasLineCount(2)
                .containsSubsequence("g1", "g2");
        cluster.restart(N1);
        try (FtqClient client = client()) {
            assertThat(client.resume(QueueRef.of(2)).join()).as("it was paused").isTrue();
            assertThat(client.purge(QueueRef.of(2)).join()).isZero();
        }
        importAll(report);
        assertThat(run("queue push bad-timer again --unique k").err()).contains("waits with this unique key");

        run("schedule add bad-step --every 1s good x");
        cluster.awaitEnded(N1);
        assertThat(recover(advice(N1) + " --apply")).contains("exit 0", "schedule 'bad-step' is removed");
        cluster.restart(N1);
        assertThat(done("schedule list")).isEmpty();
    }

    @Tag("hunt")
    @ParameterizedTest
    @ValueSource(strings = {"bad-pager", "bad-writer", "bad-loader", "bad-format"})
    void aQueueThatHaltsANodeOutsideAnEntryCanBeEmptied(String label) throws Exception {
        boolean atStart = Set.of("bad-loader", "bad-format").contains(label);
        start(faulty.distribution(), ONE.withItemMemory(64).withSnapshotEvery(100));
        try (FtqClient client = client()) {
            client.create(Label.of(label)).join();
            var unused = push(client, label, "x".repeat(200_000));
            Awaitility.await().pollInterval(Duration.ofMillis(10)).until(() -> {
                var unusedRead = client.read(new QueueCommand.Query.Limits());
                return cluster.hasExited(N1)
                        || (atStart
                                && cluster.status(N1)
                                        .filter(status -> status.snapshotIndex() > 0)
                                        .isPresent());
            });
            client.abort();
        }
        if (atStart) {
            cluster.terminate(N1);
            cluster.restart(N1);
        }
        cluster.awaitEnded(N1);
        assertThat(haltFile(N1))
                .content()
                .contains(
                        label.equals("bad-format") ? "IOException" : "IllegalStateException",
                        "\tat org.ftqueue.statemachine")
                .doesNotContain("--before");
        assertThat(recover("--apply --empty-queue " + label)).contains("exit 0", "never delivered: 1");
        cluster.restart(N1);
        assertThat(done("queue size good")).isEqualTo("3");
    }

    private void start(Distribution build, ClusterSpec spec) {
        cluster = TestCluster.start(build, spec);
        done("queue create good; queue push good a b c");
    }

    private void startWith(NodeId id, Distribution build) {
        cluster.install(id, build);
        cluster.restart(id);
    }

    private FtqClient client() {
        return FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(Waits.TIMEOUT));
    }

    private static CompletableFuture<Answer> push(FtqClient client, String label, String body) {
        return client.submit(
                new QueueCommand.Push(QueueRef.of(Label.of(label)), List.of(Item.of(body)), PushOptions.NONE));
    }

    private static Lease take(FtqClient client, String label) {
        return client.take(List.of(QueueRef.of(Label.of(label))), 1, Duration.ofHours(1), Duration.ZERO)
                .join()
                .get(0)
                .lease();
    }

    private void haltBy(String label, String body) {
        try (FtqClient client = client()) {
            var unused = push(client, label, body);
            cluster.awaitEnded(N1);
            client.abort();
        }
    }

    private void awaitLog(NodeId id, String text) {
        Awaitility.await().until(() -> cluster.log(id).contains(text));
    }

    private NodeId haltedFollower() throws IOException {
        for (NodeId id : cluster.nodes()) {
            if (cluster.hasExited(id)
                    && !HaltFile.in(cluster.dataOf(id)).orElseThrow().ordered()) {
                return id;
            }
        }
        throw new AssertionError("no follower has halted");
    }

    private Path haltFile(NodeId id) {
        return cluster.dataOf(id).resolve(HaltFile.NAME);
    }

    /** Returns the options of the command that the halt has printed. */
    private String advice(NodeId id) throws IOException {
        return Pattern.compile("--before .*")
                .matcher(Files.readString(haltFile(id)))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private void importAll(String report) {
        report.lines()
                .filter(line -> line.startsWith("  ftq queue import"))
                .forEach(line -> done(line.substring("  ftq ".length())));
    }

    private String recover(String options) throws ReflectiveOperationException {
        return recover(cluster.nodes().stream().map(cluster::dataOf).toList(), options);
    }

    private String recover(List<Path> directories, String options) throws ReflectiveOperationException {
        return faulty.recover(
                home,
                Stream.concat(directories.stream().map(Path::toString), Stream.of(options.split(" ")))
                        .toList());
    }

    private FtqCommand.Ended run(String script) {
        return new InProcessFtq(UserEnvironment.at(home))
                .run("--connect", NodeAddress.join(cluster.addresses()), "--deadline", "60s", "--yes", "-e", script);
    }

    private String done(String script) {
        FtqCommand.Ended ended = run(script);
        assertThat(ended.code()).as(ended.err()).isZero();
        return ended.out().strip();
    }
}
