package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.ftqueue.api.Envelope;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.leader.PagingLeader;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.chunk.SimulatedChunkDisk;
import org.ftqueue.ordering.raft.disk.CrashLeftover;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.ordering.raft.disk.StorageVerifier;
import org.ftqueue.ordering.space.ChunkRoom;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.LogBudget;
import org.ftqueue.ordering.space.SnapshotSchedule;
import org.ftqueue.ordering.space.SnapshotWriter;

/**
 * A {@link PagingLeader} with real snapshot files, and chunks on a simulated disk. It starts as a node does: the verifier judges its
 * directory, the newest snapshot that is left is loaded, and the log is replayed. Its threads take turns, so its steps have one order.
 */
public final class PlayedNode implements AutoCloseable {
    private static final int FILES_IN_MEMORY = 4;

    public final ChunkStore chunks;
    public final PagingLeader leader;

    /** The index of the snapshot from which it started; -1 if there was none. */
    final long startedFrom;

    /** The sweeper and the purge do not wait for each other, so either may come first. */
    boolean deletesBeforePurge;

    private final Path sm;
    private final SimulatedChunkDisk disk;
    private final RaftStorage storage;
    private final SnapshotStore snapshots;
    private final SnapshotSchedule schedule;
    private volatile long purged;
    private volatile Consumer<CrashImage> watcher;

    /** @param root an empty directory, or none */
    public PlayedNode(Path root, CrashImage image, int memoryBytes) throws IOException {
        image.writeTo(root);
        for (CrashLeftover leftover :
                StorageVerifier.examine(new RaftDirectory(root), true).remains()) {
            leftover.clearing().run();
        }
        sm = root.resolve("sm");
        disk = image.disk().afterKill();
        chunks = new ChunkStore(disk, ChunkStore.Listener.NONE);
        chunks.limitTo(new ChunkRoom(memoryBytes / FILES_IN_MEMORY, () -> false, () -> Long.MAX_VALUE));
        chunks.open();
        storage = RaftStorage.newBuilder()
                .setDirectory(root.toFile())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build();
        storage.initialize();
        DiskSpace space = new DiskSpace(1L << 40, 64L << 20, () -> 1L << 39);
        schedule = new SnapshotSchedule(
                RaftConfig.DEFAULT, space, LogBudget.ofProcess(), 0, () -> 0, chunks::bytes, () -> 0);
        snapshots = new SnapshotStore(space, chunks, installed -> {});
        snapshots.open(storage);
        leader = PagingLeader.on(chunks, memoryBytes);
        startedFrom = snapshots.load(leader.replica).map(TermIndex::getIndex).orElse(-1L);
        assertThat(leader.replica.freeze().chunks().names())
                .as("the chunks of the snapshot, after a crash at %s", image.moment())
                .allMatch(chunks::has);
        chunks.sweep();

        purged = image.purged();
        for (OrderedEntry entry : image.log()) {
            if (entry.index() > startedFrom) {
                leader.apply(entry);
            } else {
                leader.log.add(entry);
            }
        }
        chunks.awaitWritten();
        disk.beforeChange((operation, file) -> step(operation + " of file " + file));
        leader.afterApply = this::applied;
    }

    /** Tells of each step from now on, on the thread that takes it: of each entry, each change of a chunk file, and of a snapshot. */
    void watch(Consumer<CrashImage> each) {
        watcher = each;
    }

    /** Returns what it has stored now. */
    public CrashImage image(String moment) {
        return image(moment, snapshotFiles());
    }

    /** Returns the length of its chunk files. */
    public long chunkFileBytes() {
        return disk.bytes();
    }

    /** Writes a snapshot after one more entry, purges the log, and deletes the chunks that are needed no more. */
    public void snapshot() {
        leader.order(Envelope.open());
        schedule.applied(1);
        schedule.want();
        new SnapshotWriter(schedule, snapshots, () -> 0, Runnable::run, new Steps()).look(false);
        assertThat(snapshots.latestIndex()).isEqualTo(leader.replica.deliveredIndex());
    }

    @Override
    public void close() throws IOException {
        watcher = null;
        chunks.close();
        storage.close();
    }

    private void applied() {
        try {
            chunks.awaitWritten();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        step("entry " + leader.replica.deliveredIndex());
    }

    private void step(String moment) {
        if (watcher != null) {
            step(moment, snapshotFiles());
        }
    }

    private void step(String moment, Map<String, byte[]> files) {
        if (watcher != null) {
            watcher.accept(image(moment, files));
        }
    }

    private CrashImage image(String moment, Map<String, byte[]> files) {
        List<OrderedEntry> log =
                leader.log.stream().filter(entry -> entry.index() > purged).toList();
        return new CrashImage(moment, disk.afterKill(), files, log, purged);
    }

    private Map<String, byte[]> snapshotFiles() {
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> paths = Files.list(sm)) {
            for (Path file : paths.toList()) {
                files.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    /** Follows one snapshot. */
    private final class Steps implements SnapshotWriter.Listener {
        private final Map<String, byte[]> before = snapshotFiles();

        /** Keeps the sweeper's thread from deleting before its turn. */
        private final ChunkStore.Hold hold = chunks.hold();

        @Override
        public SnapshotWriter.Cut freeze() {
            ReplicatedStateMachine.Frozen state = leader.replica.freeze();
            return new SnapshotWriter.Cut(CrashImage.TERM, state.index(), state);
        }

        /** No chunk file changes while the snapshot's files do, so the steps between them are put together afterwards. */
        @Override
        public void written(long nanos) {
            Map<String, byte[]> after = snapshotFiles();
            String name = "snapshot." + CrashImage.TERM + "_" + snapshots.latestIndex();
            byte[] bytes = after.get(name);
            step(
                    "half of the snapshot",
                    with(Map.of(SnapshotFile.UNFINISHED + name, Arrays.copyOf(bytes, bytes.length / 2))));
            step("the snapshot without its MD5", with(Map.of(name, bytes)));
            step("the snapshot beside all older ones", with(after));
            step("the snapshot");
            if (deletesBeforePurge) {
                delete();
            }
        }

        private Map<String, byte[]> with(Map<String, byte[]> more) {
            Map<String, byte[]> files = new TreeMap<>(before);
            files.putAll(more);
            return files;
        }

        @Override
        public void damaged(String line) {
            throw new AssertionError(line);
        }

        @Override
        public void neededBehind(long index) {
            purged = Math.max(purged, index);
            step("the purge");
            if (!deletesBeforePurge) {
                delete();
            }
        }

        private void delete() {
            hold.close();
            try {
                chunks.sweep();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            step("the end of the deletion");
        }

        @Override
        public boolean installing() {
            return false;
        }

        @Override
        public void entryWanted() {
            throw new AssertionError("only a snapshot was asked for");
        }

        @Override
        public void postponed(String why) {
            throw new AssertionError(why);
        }

        @Override
        public void failed(String why, Exception cause) {
            throw new AssertionError(why, cause);
        }
    }
}
