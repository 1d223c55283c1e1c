package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.edge.StateCopies;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.StateCopy;
import org.ftqueue.node.backup.BackupFile;
import org.ftqueue.node.backup.BackupHeader;
import org.ftqueue.node.backup.OpenBackup;
import org.ftqueue.offline.Restore;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.leader.NumberedQueue;
import org.ftqueue.ordering.leader.PagingLeader;
import org.ftqueue.ordering.raft.CrashImage;
import org.ftqueue.ordering.raft.PlayedNode;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backup is read part by part, while consumers empty its queue and snapshots free the chunks. The node has a simulated disk. */
@Timeout(Waits.TEST_SECONDS)
class BackupDuringDrainTest {
    private static final int MEMORY_BYTES = 512 << 10;
    private static final NodeConfig NODE = new NodeConfig(new NodeId("n1"), "127.0.0.1", 1, 2);

    /** The backup has the items from the first number to before the second. The others are pushed after it has begun. */
    private static final int FIRST = 10;

    private static final int END = 110;
    private static final int ALL = 140;
    private static final int POPPED_FOR_EACH_PART = 65;

    @TempDir
    Path directory;

    private int directories;

    @Test
    void aWholeBackupRestoresEveryItemOfItsMomentAndLeavesNoHold() throws Exception {
        try (Backup backup = new Backup()) {
            backup.write(backup::nextPart);

            assertThat(backup.popped).isEqualTo(ALL);
            assertThat(backup.node.chunks.names()).as("all others were freed").isEqualTo(backup.needed);
            backup.copy.close();
            awaitNoChunks(backup.node);

            Path data = newDirectory();
            restore(backup.file, data);
            RaftDirectory raft = RaftDirectory.in(data.resolve("raft")).get(0);
            try (ChunkStore chunks = ChunkStore.at(raft.chunks())) {
                chunks.open();
                PagingLeader restored = PagingLeader.on(chunks, MEMORY_BYTES);
                SnapshotFile.load(raft.newestSnapshot().orElseThrow().path(), restored.replica()::restore);
                new NumberedQueue(restored::order, MEMORY_BYTES).drain(FIRST, END);
            }
        }
    }

    @Test
    void aNodeThatStopsAfterAnyPartLeavesNoBackupAndNoHold() throws Exception {
        Random random = new Random(1);
        long parts = Long.MAX_VALUE;
        for (int read = 1; read < parts; read++) {
            try (Backup backup = new Backup()) {
                parts = (backup.header.bytes() - 1) / StateCopies.PART_BYTES + 1;
                assertThat(parts).isGreaterThan(3);
                Path cut = directory.resolve("cut-" + read + ".ftqb");
                AtomicInteger left = new AtomicInteger(read);

                assertThatThrownBy(() -> backup.write(() -> {
                            if (left.getAndDecrement() > 0) {
                                return backup.nextPart();
                            }
                            // It would stay if the client died together with the node.
                            Files.copy(backup.unfinished(), cut);
                            return new byte[0];
                        }))
                        .hasMessageStartingWith(
                                "the state has " + read * StateCopies.PART_BYTES + " bytes instead of ");
                assertThat(backup.file).doesNotExist();
                assertThat(backup.unfinished()).doesNotExist();
                assertRefused(cut);

                CrashImage image = backup.node.image("part " + read).afterPowerCut(random);
                try (PlayedNode restarted = new PlayedNode(newDirectory(), image, MEMORY_BYTES)) {
                    new NumberedQueue(restarted.leader::order, MEMORY_BYTES).drain(backup.popped, ALL);
                    awaitNoChunks(restarted);
                }

                backup.copies.close();
                backup.items.drain(backup.popped, ALL);
                awaitNoChunks(backup.node);
            }
        }
    }

    private void assertRefused(Path cut) throws IOException {
        assertThat(Files.size(cut)).isGreaterThan(StateCopies.PART_BYTES / 2);
        assertThatThrownBy(() -> BackupFile.load(cut)).hasMessageStartingWith(cut + ": ");
        Path data = newDirectory();
        assertThatThrownBy(() -> restore(cut, data)).hasMessageStartingWith(cut + ": ");
        assertThat(data).isEmptyDirectory();
    }

    private void restore(Path file, Path data) throws IOException {
        ClusterConfig config =
                new ClusterConfig("new", directory, List.of(NODE), RaftConfig.DEFAULT, QueueLimits.DEFAULT);
        try (OpenBackup backup = OpenBackup.of(file)) {
            Restore.of(backup, config).writeTo(data, NODE.id());
        }
    }

    /** A copy lets go of its chunks on its own thread. */
    private static void awaitNoChunks(PlayedNode node) {
        node.snapshot();
        node.snapshot();
        await().untilAsserted(() -> {
            node.chunks.sweep();
            assertThat(node.chunkFileBytes()).as("the chunk files").isZero();
        });
    }

    @Test
    void aBackupNeedsNoSpaceOnTheNodeForItsChunks() throws IOException {
        long freeBytes = 2L * MEMORY_BYTES;
        try (PlayedNode node = new PlayedNode(newDirectory(), CrashImage.empty(), MEMORY_BYTES);
                StateCopies copies = new StateCopies(
                        newDirectory(),
                        node.leader.replica()::freeze,
                        () -> new StoreHold(node.chunks),
                        () -> freeBytes)) {
            NumberedQueue.found(node.leader::order, Level.THIRD, MEMORY_BYTES).push(0, 400);

            StateCopy whole = await().until(copies.begin().orElseThrow()::progress, StateCopy::complete);

            assertThat(whole.bytes()).isGreaterThan(3 * freeBytes);
        }
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInSameThread().pollInterval(Duration.ofMillis(5));
    }

    private Path newDirectory() throws IOException {
        return Files.createDirectory(directory.resolve("directory-" + directories++));
    }

    /** A node with a backlog, of which a backup has begun. */
    private final class Backup implements AutoCloseable {
        final PlayedNode node = new PlayedNode(newDirectory(), CrashImage.empty(), MEMORY_BYTES);
        final NumberedQueue items = NumberedQueue.found(node.leader::order, Level.THIRD, MEMORY_BYTES);
        final StateCopies copies = new StateCopies(
                newDirectory(), node.leader.replica()::freeze, () -> new StoreHold(node.chunks), () -> Long.MAX_VALUE);
        final Path file = newDirectory().resolve("monday.ftqb");
        final List<ChunkName> needed;
        final StateCopies.Copy copy;
        final BackupHeader header;
        int popped = FIRST;
        private long offset;

        Backup() throws IOException {
            items.push(0, END);
            items.pop(0, FIRST);
            needed = node.leader.replica().freeze().chunks().names();
            copy = copies.begin().orElseThrow();
            items.push(END, ALL);
            StateCopy whole = await().until(copy::progress, StateCopy::complete);
            header = new BackupHeader(
                    new UUID(5, 6),
                    new UUID(7, 8),
                    "old",
                    whole.index(),
                    whole.stampNanos(),
                    whole.content().orElseThrow(),
                    whole.bytes());
        }

        void write(BackupFile.Source parts) throws IOException, InterruptedException {
            BackupFile.write(file, header, parts);
        }

        Path unfinished() {
            return file.resolveSibling(file.getFileName() + ".part");
        }

        /** Consumers are ahead of it, and neither of the two snapshots lists what they have popped. */
        byte[] nextPart() {
            if (popped < ALL) {
                items.pop(popped, popped + POPPED_FOR_EACH_PART);
                popped += POPPED_FOR_EACH_PART;
                node.snapshot();
                node.snapshot();
            }
            CompletableFuture<Outcome> answer = new CompletableFuture<>();
            copy.read(offset, answer::complete);
            assertThat(answer.join()).isInstanceOf(Outcome.Applied.class);
            byte[] part = ((Outcome.Applied) answer.join()).reply();
            offset += part.length;
            return part;
        }

        @Override
        public void close() throws IOException {
            copies.close();
            node.close();
        }
    }
}
