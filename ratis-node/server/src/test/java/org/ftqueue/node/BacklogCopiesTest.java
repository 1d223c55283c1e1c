package org.ftqueue.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.admin.StateReader;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.env.FileTree;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.StateCopy;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.node.backup.BackupFile;
import org.ftqueue.node.backup.BackupHeader;
import org.ftqueue.node.backup.OpenBackup;
import org.ftqueue.offline.LostChunksException;
import org.ftqueue.offline.Recovery;
import org.ftqueue.offline.Restore;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backlog on disk outlives its cluster, in a backup or on the disks that are left. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class BacklogCopiesTest {
    private static final Path FIXTURE = Path.of("src/test/resources/backup-with-chunks.ftqb");
    private static final int FIXTURE_ITEMS = 12;

    private static final RaftConfig SPILLING = new RaftConfig(300, 600, 1, 10, 64, 3_600, 64, false).withItemMemory(4);
    private static final int ITEMS = 60;
    private static final int BATCH = 20;

    @TempDir
    Path data;

    @Test
    void aBackupThatBeganBeforeADrainHasEveryItem() throws Exception {
        Path file = data.resolve("monday.ftqb");
        try (ThreeNodes cluster = cluster("old", 3).startAll()) {
            FtqClient client = cluster.patientClient();
            fill(cluster, client, "jobs", ITEMS);
            try (StateReader reader = StateReader.connect(cluster.address(N1), Waits.TIMEOUT)) {
                StateCopy copy = copy(reader);
                // Nodes without a backup delete the chunks. Each pop or read is an entry, which leads to snapshots.
                Awaitility.await().until(() -> {
                    QueueRef jobs = QueueRef.of(Label.of("jobs"));
                    if (client.size(jobs).join() > 0) {
                        client.pop(jobs, BATCH).join();
                    }
                    // A client that is silent loses its copy.
                    reader.read(copy.bytes()).join();
                    return chunkFiles(cluster, N2).isEmpty()
                            && chunkFiles(cluster, N3).isEmpty();
                });
                write(reader, copy, file);
            }
            Awaitility.await("the end of the hold")
                    .until(() -> chunkFiles(cluster, N1).isEmpty());
        }
        assertRestored(file, ITEMS);
    }

    @Test
    void aBackupTakesADamagedChunkFromAnotherNode() throws Exception {
        Path file = data.resolve("monday.ftqb");
        try (ThreeNodes cluster = cluster("old", 2).startAll()) {
            fill(cluster, cluster.patientClient(), "jobs", ITEMS);
            damage(cluster, N1, "jobs", 40);
            backUp(cluster, N1, file);
        }
        assertThat(BackupFile.load(file).state().figures().items()).isEqualTo(ITEMS);
    }

    @Test
    void aBackupNamesAChunkThatNoNodeHas() throws Exception {
        Path file = data.resolve("monday.ftqb");
        try (ThreeNodes cluster = cluster("old", 1).startAll()) {
            fill(cluster, cluster.patientClient(), "jobs", ITEMS);
            damage(cluster, N1, "jobs", 40);
            assertThatThrownBy(() -> backUp(cluster, N1, file))
                    .cause()
                    .isInstanceOf(RejectedException.class)
                    .hasMessageContainingAll("queue 'jobs' needs chunk", "'ftq queue skip-lost'")
                    .hasMessageMatching(".*no valid copy of chunk [0-9]+-[0-9a-f]{8} .*");
            assertThat(file).doesNotExist();
        }
    }

    @Test
    void aRecoveryTakesChunksFromTheSurvivorsAndFromTheLog() throws Exception {
        try (ThreeNodes cluster = cluster("old", 3).startAll()) {
            FtqClient client = cluster.patientClient();
            fill(cluster, client, "jobs", ITEMS);
            fill(cluster, client, "unlucky", BATCH);
            cluster.stopAll();

            damage(cluster, N1, "jobs", 20);
            damage(cluster, N2, "jobs", 40);
            damage(cluster, N1, "unlucky", BATCH / 2);
            damage(cluster, N2, "unlucky", BATCH / 2);
            NodeId newest;
            try (Recovery recovery = Recovery.of(
                    List.of(cluster.config().dataOf(N1), cluster.config().dataOf(N2)))) {
                newest = recovery.newest().id();
                Path first = chunkFiles(cluster, newest).get(0);
                Path directory = cluster.config().dataOf(newest);
                List<Path> before = filesBelow(directory);
                assertThatThrownBy(() -> recovery.apply(new UUID(1, 2)))
                        .isInstanceOfSatisfying(
                                LostChunksException.class,
                                refusal -> assertThat(refusal.chunks()).hasSize(1));
                assertThat(filesBelow(directory)).isEqualTo(before);

                Recovery.Recovered recovered = recovery.applyChanged(new UUID(1, 2), true, state -> {});
                assertThat(recovered.lostChunks()).hasSize(1);
                assertThat(Files.getAttribute(chunksOf(cluster, newest).resolve(first.getFileName()), "unix:nlink"))
                        .as("the kept directory shares the file")
                        .isEqualTo(2);
            }
            cluster.start(newest, StartMode.REFUSE);
            assertThat(drain(cluster.patientClient(), "jobs")).isEqualTo(items("jobs", ITEMS));
            cluster.stopAll();

            // Its log is too short to have been purged.
            FileTree.delete(chunksOf(cluster, N3).resolveSibling("sm"));
            FileTree.delete(chunksOf(cluster, N3));
            try (Recovery recovery = Recovery.of(List.of(cluster.config().dataOf(N3)))) {
                assertThat(recovery.apply(new UUID(3, 4)).lostChunks()).isEmpty();
            }
            cluster.start(N3, StartMode.REFUSE);
            assertThat(drain(cluster.patientClient(), "jobs")).isEqualTo(items("jobs", ITEMS));
        }
    }

    @Test
    @Tag("hunt")
    void aNodeThatCannotStartMakesNoMajorityButGivesItsChunksAndItsLog() throws Exception {
        try (ThreeNodes cluster = cluster("old", 3).startAll()) {
            FtqClient client = cluster.patientClient();
            fill(cluster, client, "jobs", ITEMS);
            // A restart closes the first segment of each log.
            cluster.stopAll();
            cluster.startAll();
            fill(cluster, client, "other", BATCH);
            cluster.stop(N1);
            client.push(
                            QueueRef.of(Label.of("jobs")),
                            List.of(item("jobs", ITEMS).getBytes(ISO_8859_1)))
                    .join();
            cluster.stopAll();
            Path one = cluster.config().dataOf(N1);
            Path two = cluster.config().dataOf(N2);
            Path three = cluster.config().dataOf(N3);
            damage(cluster, N1, "jobs", 20);
            damage(cluster, N2, "jobs", 40);
            RaftDirectory second = RaftDirectory.in(two.resolve("raft")).get(0);
            for (SnapshotFile snapshot : second.allSnapshots()) {
                Files.write(snapshot.path(), new byte[100]);
            }
            if (second.segments().get(0).first() == 0) {
                Files.delete(second.segments().get(0).path());
            }
            Files.writeString(chunksOf(cluster, N3).resolveSibling("current/raft-meta.conf"), "damaged");

            List<Path> before = filesBelow(data);
            assertThat(lostChunks(List.of(one), List.of())).hasSize(1);
            assertThat(lostChunks(List.of(one), List.of(three))).isEmpty();
            assertThat(lostChunks(List.of(one), List.of(chunksOf(cluster, N3)))).isEmpty();
            assertThatThrownBy(() -> lostChunks(List.of(one, three), List.of()))
                    .hasMessageContaining("--chunks-from " + three);
            assertThatThrownBy(() -> lostChunks(List.of(two), List.of())).hasMessageContaining("--chunks-from " + two);
            assertThatThrownBy(() -> lostChunks(List.of(one), List.of(data)))
                    .hasMessageContaining("has no readable chunk file");
            assertThat(filesBelow(data)).isEqualTo(before);

            try (Recovery recovery = Recovery.of(List.of(one, two))) {
                assertThat(recovery.majority()).isFalse();
                assertThat(recovery.abandoned()).containsExactly(N1, N3);
                recovery.apply(new UUID(1, 2));
            }
            cluster.start(N2, StartMode.REFUSE);
            assertThat(drain(cluster.patientClient(), "jobs")).isEqualTo(items("jobs", ITEMS + 1));
        }
    }

    private static List<ChunkName> lostChunks(List<Path> survivors, List<Path> chunksFrom) throws IOException {
        try (Recovery recovery = Recovery.of(survivors, chunksFrom)) {
            return recovery.findLostChunks();
        }
    }

    @Test
    void skipLostSparesAChunkThatAStoppedMemberHas() throws Exception {
        try (ThreeNodes cluster = cluster("old", 3).startAll()) {
            FtqClient client = cluster.patientClient();
            QueueRef jobs = QueueRef.of(Label.of("jobs"));
            fill(cluster, client, "jobs", ITEMS);
            cluster.stop(N3);
            damage(cluster, N1, "jobs", 0);
            damage(cluster, N2, "jobs", 0);
            assertThatThrownBy(client.pop(jobs, 1)::join).hasMessageContaining("is stalled");

            assertThat(client.submit(new QueueCommand.SkipLost(jobs)).join().outcome())
                    .asString()
                    .contains("was not discarded", "may have it");

            cluster.start(N3);
            Outcome skipped = Awaitility.await()
                    .until(
                            () -> client.submit(new QueueCommand.SkipLost(jobs))
                                    .join()
                                    .outcome(),
                            Outcome.Applied.class::isInstance);
            assertThat(QueueReplies.decodeNumber(((Outcome.Applied) skipped).reply()))
                    .isZero();
            assertThat(drain(client, "jobs")).isEqualTo(items("jobs", ITEMS));
        }
    }

    /** With {@code -Dftq.write=true} the fixture is written again; never do that for a format that has been released. */
    @Test
    void theFixtureIsRestored() throws Exception {
        if (Boolean.getBoolean("ftq.write")) {
            try (ThreeNodes cluster = cluster("old", 1).startAll()) {
                fill(cluster, cluster.patientClient(), "jobs", FIXTURE_ITEMS);
                backUp(cluster, N1, FIXTURE);
            }
        }
        assertRestored(FIXTURE, FIXTURE_ITEMS);
    }

    private ThreeNodes cluster(String name, int nodes) {
        ClusterConfig ports = new ThreeNodes(data, 10).config();
        return new ThreeNodes(new ClusterConfig(
                name, data.resolve(name), ports.nodes().subList(0, nodes), SPILLING, QueueLimits.OF_NEW_CLUSTER));
    }

    private static List<String> items(String queue, int count) {
        return IntStream.range(0, count).mapToObj(i -> item(queue, i)).toList();
    }

    private static String item(String queue, int number) {
        return "<" + queue + " " + number + ">" + "x".repeat(1_000);
    }

    /** Returns when the newest snapshot of each node has most of the items in chunks. */
    private static void fill(ThreeNodes cluster, FtqClient client, String label, int count) {
        QueueRef queue = QueueRef.of(client.create(Label.of(label)).join());
        List<byte[]> items = items(label, count).stream()
                .map(item -> item.getBytes(ISO_8859_1))
                .toList();
        for (int from = 0; from < count; from += BATCH) {
            client.push(queue, items.subList(from, Math.min(count, from + BATCH)))
                    .join();
        }
        for (var node : cluster.config().nodes()) {
            Awaitility.await()
                    .until(() -> !places(cluster, node.id(), label, count - 5).isEmpty());
            long spilled = cluster.status(node.id()).appliedIndex();
            Awaitility.await().until(() -> {
                client.read(new QueueCommand.Query.Limits()).join();
                return cluster.status(node.id()).snapshotIndex() >= spilled;
            });
        }
    }

    private static List<String> drain(FtqClient client, String label) {
        QueueRef queue = QueueRef.of(Label.of(label));
        List<String> items = new ArrayList<>();
        while (client.size(queue).join() > 0) {
            client.pop(queue, BATCH).join().forEach(item -> items.add(new String(item, ISO_8859_1)));
        }
        return items;
    }

    private static StateCopy copy(StateReader reader) {
        return Awaitility.await().until(() -> reader.copy(0).join(), StateCopy::complete);
    }

    private static void backUp(ThreeNodes cluster, NodeId node, Path file) throws Exception {
        try (StateReader reader = StateReader.connect(cluster.address(node), Waits.TIMEOUT)) {
            write(reader, copy(reader), file);
        }
    }

    /** Knows nothing of chunks, as every release does it. */
    private static void write(StateReader reader, StateCopy copy, Path file) throws Exception {
        BackupHeader header = new BackupHeader(
                new UUID(5, 6),
                new UUID(7, 8),
                "old",
                copy.index(),
                copy.stampNanos(),
                copy.content().orElseThrow(),
                copy.bytes());
        AtomicLong offset = new AtomicLong();
        BackupFile.write(file, header, () -> {
            byte[] part = reader.read(offset.get()).join();
            offset.addAndGet(part.length);
            return part;
        });
    }

    /** Restores two members in one pass, and drains the cluster that they form. */
    private void assertRestored(Path file, int count) throws IOException {
        try (ThreeNodes cluster = cluster("new", 2)) {
            ClusterConfig config = cluster.config();
            try (OpenBackup backup = OpenBackup.of(file)) {
                Restore.of(backup, config).writeTo(Map.of(N1, config.dataOf(N1), N2, config.dataOf(N2)));
            }
            for (NodeId node : List.of(N1, N2)) {
                assertThat(places(cluster, node, "jobs", count / 2)).hasSize(1);
            }
            assertThat(drain(cluster.startAll().patientClient(), "jobs")).isEqualTo(items("jobs", count));
        }
    }

    private static Path chunksOf(ThreeNodes cluster, NodeId node) throws IOException {
        return RaftDirectory.in(cluster.config().dataOf(node).resolve("raft"))
                .get(0)
                .chunks();
    }

    private static List<Path> chunkFiles(ThreeNodes cluster, NodeId node) throws IOException {
        Path directory = chunksOf(cluster, node);
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static List<Path> filesBelow(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted().toList();
        }
    }

    private record Place(Path file, int offset) {}

    /** Returns where the chunk files of a node have an item. */
    private static List<Place> places(ThreeNodes cluster, NodeId node, String queue, int number) throws IOException {
        List<Place> places = new ArrayList<>();
        for (Path file : chunkFiles(cluster, node)) {
            int offset = Files.readString(file, ISO_8859_1).indexOf(item(queue, number));
            if (offset >= 0) {
                places.add(new Place(file, offset));
            }
        }
        return places;
    }

    private static void damage(ThreeNodes cluster, NodeId node, String queue, int number) throws IOException {
        List<Place> places = places(cluster, node, queue, number);
        assertThat(places).isNotEmpty();
        for (Place place : places) {
            try (RandomAccessFile file = new RandomAccessFile(place.file().toFile(), "rw")) {
                file.seek(place.offset());
                file.write('!');
            }
        }
    }
}
