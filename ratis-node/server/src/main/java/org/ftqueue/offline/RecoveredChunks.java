package org.ftqueue.offline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.ordering.raft.chunk.ChunkStore;

/**
 * Collects the chunks of a recovered cluster: those of the newest survivor, those that the replay of its log makes, and good copies
 * from other survivors. Files are linked and not copied, so a backlog may fill most of the disk. That is safe because a store changes
 * no file that it finds, except that it finishes the last one as the survivor itself would. Every method blocks. Used by one thread.
 */
final class RecoveredChunks implements Chunks, AutoCloseable {
    /** Left free beside the new cluster's snapshot by copies that only save space later. */
    private static final long RESERVE_BYTES = 64 << 20;

    private final ChunkStore store;
    private final Path directory;

    /**
     * @param survivor  the directory with the chunks of the newest survivor; need not exist
     * @param directory is created, on the same file system
     */
    RecoveredChunks(Path survivor, Path directory) throws IOException {
        if (Files.isDirectory(survivor)) {
            Files.createDirectories(directory);
            try (Stream<Path> files = Files.list(survivor)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.createLink(directory.resolve(file.getFileName()), file);
                }
            }
        }
        this.directory = directory;
        store = ChunkStore.at(directory);
        store.open();
    }

    /** @throws UncheckedIOException if the chunk cannot be written */
    @Override
    public void add(ChunkName name, byte[] bytes) {
        try {
            if (ChunkSources.goodCopy(store, name) == null) {
                store.put(name, bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name) {
        return finished(store.read(name));
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
        return finished(store.read(name, offset, length, crc));
    }

    /** Waits here, because a reader of items gives a slow disk only the time that a running node can spare. */
    private static CompletableFuture<byte[]> finished(CompletableFuture<byte[]> read) {
        read.orTimeout(1, TimeUnit.MINUTES).handle((bytes, failure) -> true).join();
        return read;
    }

    /**
     * Checks each needed chunk, and replaces a bad one by a copy from another directory. Drops the chunks that the survivor had
     * fetched ahead of its state. On return all are durable.
     *
     * @param others the other directories of chunk files
     * @param snapshotBytes about the length of the snapshot that must still fit the disk
     * @return the chunks of which no directory has a good copy
     */
    List<ChunkName> complete(ChunkList needed, List<Path> others, long snapshotBytes) throws IOException {
        List<ChunkName> lacking = needed.names().stream()
                .filter(name -> ChunkSources.goodCopy(store, name) == null)
                .toList();
        List<ChunkName> lost = ChunkSources.copy(lacking, others, store::put);
        store.deleteAbove(
                needed.lastNumber(), () -> directory.toFile().getUsableSpace() - snapshotBytes - RESERVE_BYTES);
        store.force();
        return lost;
    }

    @Override
    public void close() {
        store.close();
    }
}
