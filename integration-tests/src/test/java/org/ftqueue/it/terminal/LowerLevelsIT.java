package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.ftqueue.NeedsRoot;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.SmallDisk;
import org.ftqueue.it.release.Releases;
import org.ftqueue.statemachine.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator can do with a recorded cluster of each level, and what is refused until its level is raised. */
@Tag("release")
@Tag("data")
class LowerLevelsIT extends RecordedClusters {
    /** A node keeps an eighth of such a disk free. */
    private static final int DISK_MEBIBYTES = 128;

    static Stream<Arguments> clusterOfEachLevel() {
        return richestClusters();
    }

    private static Path release(String version) {
        return Releases.files("left.zip").stream()
                .map(Path::getParent)
                .filter(release -> release.endsWith(version))
                .findFirst()
                .orElseThrow();
    }

    /** Plain output needs no ids, which the first levels lack. */
    private void fill(String cluster, String queue, String items) {
        succeed(cluster, "queue create " + queue + "; queue push " + queue + " " + items + " -o plain");
    }

    private String refusal(String cluster, String line) {
        FtqCommand.Ended ended = run(cluster, line);
        assertThat(ended.code()).as("%s: %s", line, ended.err()).isEqualTo(1);
        return ended.err();
    }

    @NeedsRoot
    @ParameterizedTest
    @MethodSource("clusterOfEachLevel")
    void aClusterIsBackedUpAndOnAFullDiskItStartsAndIsPurgedAndRaised(Path release, String cluster) throws IOException {
        unpack(release);
        Path data = files.resolve(cluster).resolve("data");
        Path recorded = Files.move(data, files.resolve("recorded"));
        try (SmallDisk disk = SmallDisk.mount(data, DISK_MEBIBYTES)) {
            FileTree.copy(recorded, data);
            startCluster(cluster);
            fill(cluster, "purged", "a b");
            fill(cluster, "gone", "c");
            fill(cluster, "kept", "d");
            succeed(cluster, "backup create " + quoted("new.ftqb"));
            succeed(cluster, "backup verify " + quoted("new.ftqb"));
            stopNode();
            disk.leaveFree(6 << 10);
            restartNode(cluster);

            assertThat(refusal(cluster, "queue push kept e -o plain")).contains("(NO_SPACE)");
            assertThat(level(cluster)).isEqualTo(levelOf(release).number());
            succeed(cluster, "cluster members");

            assertThat(run(cluster, "queue purge purged --yes").out()).contains("\"purged\":2");
            assertThat(run(cluster, "queue destroy gone --force").out()).contains("\"destroyedItems\":1");
            succeed(cluster, "cluster upgrade");
            restartNode(cluster);
            assertThat(level(cluster)).isEqualTo(Level.NEWEST.number());

            disk.giveBack();
            Awaitility.await("space for a push")
                    .until(() -> run(cluster, "queue push kept e").code() == 0);
            assertThat(run(cluster, "queue pop kept --count 3").out()).contains("[\"d\",\"e\"]");
            stopNode();
        }
    }

    @ParameterizedTest
    @MethodSource("clusterOfEachLevel")
    void aRecoveryRaisesTheStateAndPausesIt(Path release, String cluster) throws IOException {
        unpack(release);
        startCluster(cluster);
        fill(cluster, "kept", "a");
        fill(cluster, "emptied", "exported");
        long queues = status(cluster).queues();
        int level = Math.max(level(cluster), Replica.RESTORED_LEVEL.number());
        stopNode();

        succeed(cluster, "recover " + quoted(cluster + "/data/n1") + " --empty-queue emptied --paused --apply --yes");
        restartNode(cluster);

        assertThat(level(cluster)).isEqualTo(level);
        assertThat(status(cluster).queues()).isGreaterThanOrEqualTo(queues);
        assertThat(run(cluster, "queue take kept").err()).contains("paused");
        try (Stream<Path> exports = Files.list(files.resolve(cluster + "/data/n1/exported-1"))) {
            assertThat(exports)
                    .singleElement(InstanceOfAssertFactories.PATH)
                    .content()
                    .contains("\"exported\"");
        }
        succeed(cluster, "queue resume kept");
        assertThat(run(cluster, "queue take kept").out()).contains("\"item\":\"a\"");
    }

    @Test
    void aBackupOfTheFirstLevelIsRaisedAndPaused() throws IOException {
        unpack(release("0.1.0"));
        Path config = Files.createDirectories(files.resolve("restored")).resolve("cluster.yaml");
        ConfigPorts.renew(Files.copy(files.resolve("stopped/cluster.yaml"), config));
        ftq.done("backup", "restore", files.resolve("backup.ftqb").toString(), "--id=n1", "--config=" + config);
        restartNode("restored");

        assertThat(level("restored")).isEqualTo(Replica.RESTORED_LEVEL.number());
        assertThat(run("restored", "queue take jobs").err()).contains("paused");
        assertThat(Integer.parseInt(ftq.done("--dir", config.getParent().toString(), "queue", "create", "next")
                        .strip()))
                .as("queue ids jump")
                .isGreaterThan(1_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0"})
    void whatTheLevelLacksIsRefusedWithTheCommandThatRaisesIt(String version) throws IOException {
        unpack(release(version));
        startCluster("stopped");
        long items = status("stopped").items();
        List<String> lines = List.of(
                "queue list",
                "queue show jobs",
                "queue push jobs a",
                "queue set jobs --max-deliveries 9",
                "queue limits --max-queues 900",
                "queue items jobs",
                "queue take jobs",
                "queue pause jobs",
                "schedule list",
                "top --count 1 --interval 100ms");

        for (String line : lines) {
            assertThat(refusal("stopped", line)).as(line).contains("'ftq cluster upgrade --dir ", "(NOT_YET)");
        }
        assertThat(status("stopped").items()).isEqualTo(items);

        assertThat(run("stopped", "cluster upgrade").err())
                .contains("keeps its limit of 1073741824 bytes", "ftq queue limits --dir ", " --max-bytes none");
        lines.forEach(line -> succeed("stopped", line));
    }

    @Test
    void aWorkerWaitsUntilTheLevelIsRaised() throws IOException {
        unpack(release("0.8.0"));
        startCluster("stopped");
        succeed("stopped", "queue create late; queue push late a");
        CompletableFuture<String> warning = new CompletableFuture<>();
        CompletableFuture<Integer> deliveries = new CompletableFuture<>();
        WorkListener listener = new WorkListener() {
            @Override
            public void leftInQueue(String why) {
                warning.complete(why);
            }
        };
        try (FtqClient client = FtqClient.connect(ClientOptions.of(List.of(node("stopped"))))) {
            Worker worker = client.work(
                    WorkOptions.of("late").withUntilEmpty(),
                    item -> deliveries.complete(item.lease().delivery()),
                    listener);

            assertThat(warning)
                    .succeedsWithin(Waits.TIMEOUT)
                    .asString()
                    .contains("is at level 7", "ftq cluster upgrade");
            assertThat(deliveries).isNotDone();
            succeed("stopped", "cluster upgrade");
            assertThat(worker.ended()).succeedsWithin(Waits.TIMEOUT);
            assertThat(deliveries).isCompletedWithValue(1);
        }
    }
}
