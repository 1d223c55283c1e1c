package org.ftqueue.ordering.raft.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.bytes;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.list;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.names;
import static org.ftqueue.ordering.raft.chunk.WatchedStore.file;
import static org.ftqueue.ordering.raft.chunk.WatchedStore.hang;
import static org.ftqueue.ordering.raft.chunk.WatchedStore.offset;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.ftqueue.Slow;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store gives up no copy, and calls no chunk absent, because of a table of contents or an earlier read. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class LastCopyTest {
    private static final int LENGTH = 100;
    private static final List<ChunkName> NAMES = names(1, 3, LENGTH);
    private static final ChunkName FIRST = NAMES.get(0);

    private final WatchedStore node = new WatchedStore();
    private final SimulatedChunkDisk disk = node.disk;

    @BeforeEach
    void write() throws IOException {
        file(node.open(), NAMES);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 0", "2, 1"})
    void ofTwoCopiesTheIntactOneStays(int damagedInFirst, int damagedInSecond) throws IOException {
        copyTo(9);
        disk.flip(1, offset(damagedInFirst, LENGTH));
        disk.flip(9, offset(damagedInSecond, LENGTH));

        startFromSnapshot().close();

        assertAllIntactAfterARestart();
    }

    @ParameterizedTest
    @CsvSource({"1, 9", "9, 1"})
    void twoCopiesThatBothFailAtTheStartBothStay(long damaged, long unreadable) throws IOException {
        copyTo(9);
        disk.flip(damaged, offset(0, LENGTH));
        disk.failReads(unreadable, offset(0, LENGTH), offset(0, LENGTH) + 1);

        startFromSnapshot().close();

        disk.failReads(unreadable, 0, 0);
        assertAllIntactAfterARestart();
    }

    @Test
    void anUnreadableFileStaysWhileOtherCopiesAreUnreadAndRepairsThemLater() throws IOException {
        copyTo(9);
        disk.flip(1, offset(0, LENGTH));
        refuseToOpen(9);
        ChunkStore store = startFromSnapshot();
        assertThat(disk.files()).contains(9L);
        assertUndecided(store, "cannot open a chunk file");

        disk.beforeRead((operation, file) -> {});
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            store.look();
            return !disk.files().contains(9L);
        });

        store.close();
        assertAllIntactAfterARestart();
    }

    @Test
    void aSearchReadsAFileThatTheStartCouldNotRead() throws IOException {
        refuseToOpen(1);
        ChunkStore store = startFromSnapshot();
        disk.beforeRead((operation, file) -> {});

        assertThat(store.search(FIRST)).isInstanceOf(SearchResult.Found.class);
        assertThat(store.readHere(FIRST)).isEqualTo(bytes(FIRST));
    }

    @Test
    void aReplayReplacesADamagedCopy() throws IOException {
        disk.flip(1, offset(0, LENGTH));
        ChunkStore store = node.open();

        file(store, NAMES);

        assertThat(store.missingNames()).isEmpty();
        assertAllIntactAfterARestart();
    }

    @Test
    void aChunkIsAbsentOnlyOnceTheLogCannotMakeIt() throws IOException {
        ChunkStore store = node.open();
        file(store, NAMES);
        disk.flip(1, offset(0, LENGTH));

        assertUndecided(store, "restart that node");
        assertUndecided(node.open(), "let it catch up");
        assertThat(startFromSnapshot().search(FIRST)).isInstanceOf(SearchResult.Absent.class);
    }

    @Test
    void aReadThatTimesOutIsReportedAndProvesNothing() throws IOException {
        ChunkStore store = startFromSnapshot();
        CountDownLatch diskWorks = new CountDownLatch(1);
        disk.beforeRead((operation, file) -> hang(diskWorks));
        try {
            assertThatThrownBy(store.read(FIRST)::join).hasCauseInstanceOf(InterruptedIOException.class);
            assertThatThrownBy(() -> store.search(FIRST)).isInstanceOf(InterruptedIOException.class);
            assertThat(node.warnings).singleElement().asString().contains("was not read from chunks.1");
        } finally {
            diskWorks.countDown();
        }
        await().until(() -> store.missingNames().isEmpty());
    }

    private void copyTo(long file) throws IOException {
        byte[] content = disk.content(1);
        disk.change(file, none -> content);
    }

    private void refuseToOpen(long refused) {
        disk.beforeRead((operation, file) -> {
            if (file == refused) {
                throw new ChunkDisk.CannotOpenException(new IOException("Permission denied"));
            }
        });
    }

    private ChunkStore startFromSnapshot() throws IOException {
        ChunkStore store = node.open();
        store.require(list(3, NAMES));
        store.keepFor(List.of(list(3, NAMES)));
        store.sweep();
        return store;
    }

    private static void assertUndecided(ChunkStore store, String why) throws IOException {
        assertThat(store.search(FIRST))
                .isInstanceOfSatisfying(
                        SearchResult.Undecided.class,
                        result -> assertThat(result.why()).contains(why));
    }

    private void assertAllIntactAfterARestart() throws IOException {
        ChunkStore store = node.open();
        for (ChunkName name : NAMES) {
            assertThat(store.readHere(name)).isEqualTo(bytes(name));
        }
    }
}
