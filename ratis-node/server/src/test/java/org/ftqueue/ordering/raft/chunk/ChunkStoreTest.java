package org.ftqueue.ordering.raft.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.add;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.bytes;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.list;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.name;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.names;
import static org.ftqueue.ordering.raft.chunk.WatchedStore.file;
import static org.ftqueue.ordering.raft.chunk.WatchedStore.hang;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.space.ChunkRoom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writing, reading and deleting, while nothing is damaged. */
@Timeout(Waits.TEST_SECONDS)
class ChunkStoreTest {
    private static final int MEBIBYTE = 1 << 20;

    private final WatchedStore node = new WatchedStore();
    private final SimulatedChunkDisk disk = node.disk;

    @Test
    void aStartReadsOnlyTablesAndAReplayWritesNothing() throws IOException {
        List<ChunkName> names = file(node.open(), names(1, 50, 10_000));
        long written = disk.writtenBytes();

        ChunkStore store = node.open();
        assertThat(disk.readBytes()).isEqualTo(50 * ChunkFormat.ENTRY_BYTES + 2 * ChunkFormat.FOOTER_BYTES);

        file(store, names);
        assertThat(disk.writtenBytes()).isEqualTo(written);
    }

    @Test
    void aLeftoverWithTheSameNumberIsAnotherChunk() throws IOException {
        file(node.open(), List.of(name(1, 100)));
        byte[] other = new byte[100];
        ChunkName name = ChunkName.of(1, other);
        ChunkStore store = node.open();
        assertThat(store.has(name)).isFalse();

        store.add(name, other);
        store.force();
        sweep(store, list(1, List.of(name)));

        assertThat(store.names()).containsExactly(name);
        assertThat(node.open().readHere(name)).isEqualTo(other);
    }

    @Test
    void aPartIsCheckedAgainstItsOwnChecksum() throws IOException {
        ChunkStore store = node.open();
        ChunkName name = file(store, names(1, 1, 100)).get(0);
        int crc = ChunkName.crcOf(bytes(name), 10, 20);

        assertThat(store.read(name, 10, 20, crc).join()).isEqualTo(Arrays.copyOfRange(bytes(name), 10, 30));
        assertThatThrownBy(store.read(name, 11, 20, crc)::join).hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(store.read(name, 90, 20, crc)::join).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void theCacheKeepsOnlyTheLastFewMebibytes() throws IOException {
        ChunkStore store = node.open();
        List<ChunkName> names = file(store, names(1, 5, MEBIBYTE));
        names.forEach(name -> store.read(name).join());

        store.read(names.get(4)).join();
        assertThat(disk.readBytes()).isEqualTo(5 * MEBIBYTE);
        store.read(names.get(0)).join();
        assertThat(disk.readBytes()).isEqualTo(6 * MEBIBYTE);
    }

    @Test
    void applyWaitsOnlyWhileMoreThan16MebibytesAreUnwritten() throws Exception {
        ChunkStore store = node.open();
        store.limitTo(new ChunkRoom(MEBIBYTE, () -> false, () -> Long.MAX_VALUE));
        CountDownLatch diskWorks = new CountDownLatch(1);
        disk.beforeChange((operation, file) -> hang(diskWorks));
        add(store, names(1, 16, MEBIBYTE));
        store.awaitWriter();

        ChunkName last = add(store, names(17, 17, 1)).get(0);
        Thread apply = DaemonThreads.start("apply", store::awaitWriter);
        await().until(() -> apply.getState() == Thread.State.WAITING);
        assertThat(store.read(last).join()).isEqualTo(bytes(last));

        diskWorks.countDown();
        apply.join();
        store.force();
        assertThat(store.unwrittenBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"create", "write", "force", "forceDirectory"})
    void aFailureIsToldOnceAndNoLaterForceSucceeds(String failing) throws IOException {
        ChunkStore store = node.open();
        disk.beforeChange((operation, file) -> {
            if (operation.equals(failing)) {
                throw new IOException("No space left on device");
            }
        });
        assertThatThrownBy(() -> file(store, names(1, 3, 100))).hasMessageContaining("No space left on device");

        disk.beforeChange((operation, file) -> {});
        assertThatThrownBy(store::force).hasMessageContaining("No space left on device");
        assertThat(node.failures).containsExactly("its chunks cannot be written: No space left on device");
    }

    @Test
    void copiesAreTakenWhileTheDiskIsBusy() throws IOException {
        ChunkStore store = node.open();
        CountDownLatch idle = new CountDownLatch(1);
        disk.beforeChange((operation, file) -> hang(idle));
        List<ChunkName> names = names(1, 3, 100);

        for (ChunkName name : names) {
            store.addCopies(Map.of(name, bytes(name)));
        }
        assertThat(store.names()).isEmpty();

        idle.countDown();
        store.awaitWritten();
        assertThat(store.names()).isEqualTo(names);
        store.close();
        assertThatThrownBy(() -> store.addCopies(Map.of())).hasMessage("chunks cannot be written any more");
    }

    @Test
    void putRefusesOtherBytesAndWhatDoesNotFitAndTheNodeGoesOn() throws IOException {
        ChunkStore store = node.open();
        store.limitTo(new ChunkRoom(MEBIBYTE, () -> true, () -> 100));
        ChunkName small = name(1, 100);
        ChunkName large = name(2, 101);

        assertThatThrownBy(() -> store.put(small, new byte[100])).hasMessageContaining("CRC32C of chunk " + small);
        assertThatThrownBy(() -> store.put(large, bytes(large)))
                .hasMessage("the disk has no free space for chunk " + large);
        store.put(small, bytes(small));

        assertThat(store.names()).containsExactly(small);
        assertThat(node.failures).isEmpty();
    }

    @Test
    void aChunkStaysWhileItIsNewerThanTheSnapshotsOrOneOfThemListsIt() throws IOException {
        ChunkStore store = node.open();
        List<ChunkName> names = file(store, names(1, 5, 100));

        sweep(store, list(4, List.of(names.get(2))), list(2, List.of(names.get(0))));

        assertThat(store.names()).containsExactly(names.get(0), names.get(2), names.get(4));
    }

    @Test
    void holdsKeepDeadChunksUntilTheyAreClosed() throws IOException {
        ChunkStore store = node.open();
        List<ChunkName> names = file(store, names(1, 4, 100));
        ChunkStore.Hold all = store.hold();
        ChunkStore.Hold one = store.hold(list(4, names.subList(1, 2)));
        sweep(store, list(4, List.of()));
        assertThat(store.names()).isEqualTo(names);

        all.close();
        store.sweep();
        assertThat(store.names()).containsExactly(names.get(1));
        assertThat(store.readHere(names.get(1))).isEqualTo(bytes(names.get(1)));

        one.close();
        await().until(() -> {
            store.look();
            return disk.files().isEmpty();
        });
    }

    @Test
    void whenOneChunkInAHundredStaysTheRestOfTheSpaceComesBack() throws IOException {
        ChunkStore store = node.open();
        store.limitTo(new ChunkRoom(100_000, () -> false, () -> Long.MAX_VALUE));
        List<ChunkName> staying = file(store, names(1, 2_000, 1_000)).stream()
                .filter(name -> name.number() % 100 == 0)
                .toList();

        sweep(store, list(2_000, staying));

        assertThat(disk.bytes()).isEqualTo(store.figures().fileBytes()).isLessThan(20 * 1_100 * 5 / 4);
        assertThat(node.open().names()).isEqualTo(staying);
    }

    @Test
    void nothingIsCopiedWhileLessThanAFifthIsUnused() throws IOException {
        ChunkStore store = node.open();
        List<ChunkName> names = new ArrayList<>(file(store, names(1, 10, 1_000)));
        names.addAll(file(store, names(11, 50, 1_000)));
        long written = disk.writtenBytes();

        sweep(store, list(50, names.subList(9, 50)));

        assertThat(disk.writtenBytes()).isEqualTo(written);
    }

    @Test
    void onAFullDiskOnlyWhatFitsAndFreesRoomIsCopied() throws IOException {
        ChunkStore store = node.open();
        AtomicLong spare = new AtomicLong(1_000);
        store.limitTo(new ChunkRoom(MEBIBYTE, () -> true, spare::get));
        List<ChunkName> needed =
                new ArrayList<>(file(store, names(1, 10, 1_000)).subList(0, 1));
        needed.addAll(file(store, names(11, 100, 1_000)).subList(0, 80));
        sweep(store, list(100, needed));
        assertThat(disk.files()).containsExactly(1L, 2L);

        spare.set(10_000);
        store.sweep();
        assertThat(disk.files()).containsExactly(2L, 3L);

        spare.set(MEBIBYTE);
        store.sweep();
        assertThat(disk.files()).as("a ninth is worth it").doesNotContain(2L);
    }

    @Test
    void aFullFollowerUsesItsReserveToFreeFilesWithOneLiveChunk() throws IOException {
        ChunkStore store = node.open();
        List<ChunkName> all = new ArrayList<>(file(store, names(1, 10, 1_000)));
        all.addAll(file(store, names(11, 20, 1_000)));
        store.require(list(20, all));
        AtomicLong reserve = new AtomicLong(999);
        store.limitTo(new ChunkRoom(MEBIBYTE, () -> true, () -> -1, reserve::get));
        store.discard(name -> name.number() % 10 != 5);
        assertThat(disk.files()).containsExactly(1L, 2L);

        reserve.set(1_500);
        store.sweep();
        assertThat(disk.files()).as("a node that keeps up leaves the reserve").containsExactly(1L, 2L);
        store.discard(name -> name.number() % 10 != 5);

        assertThat(disk.bytes()).isLessThan(2_500);
        assertThat(node.open().names()).containsExactly(all.get(4), all.get(14));
    }

    @Test
    void aReadFollowsAChunkThatIsCopiedMeanwhile() throws IOException {
        ChunkStore store = node.open();
        ChunkName name = file(store, names(1, 10, 100)).get(0);
        disk.beforeRead((operation, file) -> {
            disk.beforeRead((later, other) -> {});
            sweep(store, list(10, List.of(name)));
        });

        assertThat(store.readHere(name)).isEqualTo(bytes(name));
        assertThat(disk.files()).containsExactly(2L);
        assertThat(node.warnings).isEmpty();
    }

    @Test
    void theIndexFindsEachOf200000ChunksAndForgetsThem() {
        ChunkIndex index = new ChunkIndex();
        for (int i = 1; i <= 200_000; i++) {
            index.add(1 + i / 1_000, new ChunkFormat.Entry(new ChunkName(1_024L * i, 30_000, i), i));
        }
        index.places().stream().filter(place -> place.offset() % 2 == 0).forEach(index::remove);

        assertThat(index.count()).isEqualTo(100_000);
        for (int i = 1; i <= 200_000; i++) {
            ChunkIndex.Place place = index.find(new ChunkName(1_024L * i, 30_000, i));
            assertThat(place == null ? 0 : place.offset()).isEqualTo(i % 2 * i);
        }
    }

    private static void sweep(ChunkStore store, ChunkList... snapshots) throws IOException {
        store.keepFor(List.of(snapshots));
        store.sweep();
    }
}
