package org.ftqueue.ordering.raft.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.bytes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ChunkName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(Waits.TEST_SECONDS)
class RangeReadsTest {
    private static final int OFFSET = 300;
    private static final int LENGTH = 100;

    private final WatchedStore watched = new WatchedStore();

    @Test
    void aChainOfReadsCostsItsRangesAndNotItsChunks(@TempDir Path directory) throws Exception {
        try (ChunkStore store = ChunkStore.at(directory)) {
            store.open();
            List<ChunkName> names = WatchedStore.file(store, SomeChunks.names(1, 200, 20_000));

            CompletableFuture<Void> chain = CompletableFuture.completedFuture(null);
            for (ChunkName name : names) {
                chain = chain.thenCompose(previous -> readAndCheck(store, name));
            }
            chain.get();

            // A thread that the machine holds up looks like a hanging disk, and costs one chunk.
            long delivered = (long) names.size() * LENGTH;
            assertThat(store.figures().readBytes()).isBetween(delivered, 10 * delivered);
        }
    }

    @Test
    void aDamagedRangeIsReportedAndComesFromAnotherNode() throws Exception {
        try (ChunkStore store = watched.open()) {
            ChunkName name =
                    WatchedStore.file(store, SomeChunks.names(1, 1, 1000)).get(0);
            watched.disk.flip(1, WatchedStore.offset(0, 1000) + OFFSET);
            store.repairFrom(wanted -> CompletableFuture.completedFuture(bytes(wanted)));

            readAndCheck(store, name).get();

            Awaitility.await().until(() -> watched.warnings.toString().contains(name + " is damaged"));
        }
    }

    @Test
    void anUnreadableRangeWithoutAnotherCopyFails() throws IOException {
        try (ChunkStore store = watched.open()) {
            ChunkName name =
                    WatchedStore.file(store, SomeChunks.names(1, 1, 1000)).get(0);
            watched.disk.failReads(1, 0, 1000);

            assertThatThrownBy(readAndCheck(store, name)::get)
                    .hasCauseInstanceOf(IOException.class)
                    .hasMessageContaining("no valid copy of chunk " + name);
        }
    }

    @Test
    void whenAllThreadsHangRangesComeFromAnotherNode() throws Exception {
        CountDownLatch diskAnswers = new CountDownLatch(1);
        try (ChunkStore store = watched.open()) {
            List<ChunkName> names = new ArrayList<>();
            for (int number = 1; number <= RangeReads.THREADS + 2; number++) {
                names.addAll(WatchedStore.file(store, SomeChunks.names(number, number, 1000)));
            }
            store.repairFrom(wanted -> CompletableFuture.completedFuture(bytes(wanted)));
            watched.disk.beforeRead((operation, file) -> WatchedStore.hang(diskAnswers));

            for (CompletableFuture<Void> read :
                    names.stream().map(name -> readAndCheck(store, name)).toList()) {
                read.get();
            }
        } finally {
            diskAnswers.countDown();
        }
    }

    @Test
    void aDeletedFileIsNotKeptOpen(@TempDir Path directory) throws IOException {
        ChunkDisk disk = new ChunkDirectory(directory);
        try (ChunkDisk.Output out = disk.write(1)) {
            out.write(0, new byte[] {1, 2, 3});
        }
        assertThat(disk.readAndKeepOpen(1, 1, 2)).containsExactly(2, 3);
        assertThat(disk.readAndKeepOpen(1, 0, 1)).containsExactly(1);

        disk.delete(1);

        assertThatThrownBy(() -> disk.readAndKeepOpen(1, 0, 1)).isInstanceOf(IOException.class);
    }

    private static CompletableFuture<Void> readAndCheck(ChunkStore store, ChunkName name) {
        byte[] expected = Arrays.copyOfRange(bytes(name), OFFSET, OFFSET + LENGTH);
        return store.read(name, OFFSET, LENGTH, ChunkName.crcOf(expected, 0, LENGTH))
                .thenAccept(read -> assertThat(read).isEqualTo(expected));
    }
}
