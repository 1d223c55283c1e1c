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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that are flipped, cut, swapped or deleted, and reads that fail or hang. */
@Timeout(Waits.TEST_SECONDS)
class ChunkDamageTest {
    private static final int LENGTH = 100;

    private final WatchedStore node = new WatchedStore();
    private final SimulatedChunkDisk disk = node.disk;

    @Test
    void aFlippedBitAnywhereCostsAtMostTheChunkThatItIsIn() throws IOException {
        List<ChunkName> names = file(node.open(), names(1, 3, LENGTH));
        for (int at = 0; at < disk.size(1); at++) {
            SimulatedChunkDisk flipped = disk.afterKill();
            flipped.flip(1, at);
            ChunkStore store = new ChunkStore(flipped, ChunkStore.Listener.NONE);
            store.open();
            for (int i = 0; i < names.size(); i++) {
                ChunkName name = names.get(i);
                if (at >= offset(i, LENGTH) && at < offset(i, LENGTH) + LENGTH) {
                    assertThatThrownBy(() -> store.readHere(name))
                            .hasMessageStartingWith("chunk " + name + " is damaged");
                } else {
                    assertThat(store.readHere(name)).as("flipped at %d", at).isEqualTo(bytes(name));
                }
            }
        }
    }

    @Test
    void aFileThatIsCutAnywhereKeepsItsWholeChunks() throws IOException {
        List<ChunkName> names = file(node.open(), names(1, 3, LENGTH));
        for (int length = 0; length < disk.size(1); length++) {
            int left = length;
            SimulatedChunkDisk cut = disk.afterKill();
            cut.change(1, bytes -> Arrays.copyOf(bytes, left));
            ChunkStore store = new ChunkStore(cut, ChunkStore.Listener.NONE);
            store.open();
            assertThat(store.names()).isEqualTo(names.subList(0, length / (ChunkFormat.HEADER_BYTES + LENGTH)));
        }
    }

    @Test
    void aLostTableIsRebuiltFromTheHeadersBehindADamagedSpotOnce() throws IOException {
        List<ChunkName> names = file(node.open(), names(1, 4, 100_000));
        disk.change(1, bytes -> {
            Arrays.fill(bytes, 50_000, 150_000, (byte) 0);
            return Arrays.copyOf(bytes, bytes.length - 1);
        });
        assertThat(node.open().names()).isEqualTo(names.subList(2, 4));

        long read = disk.readBytes();
        assertThat(node.open().names()).isEqualTo(names.subList(2, 4));
        assertThat(disk.readBytes() - read).isLessThan(100);
    }

    @Test
    void anItemThatHoldsAChunkFileIsNotTakenForChunks() throws IOException {
        WatchedStore other = new WatchedStore();
        file(other.open(), names(7, 9, LENGTH));
        byte[] item = other.disk.content(1);
        node.open().put(ChunkName.of(1, item), item);
        disk.flip(1, 0);

        assertThat(node.open().names()).isEmpty();
    }

    @ParameterizedTest(name = "{0}, restart {1}")
    @CsvSource({
        "flipped, false, 1", "cut, false, 2", "swapped, false, 6", "deleted, false, 3",
        "flipped, true, 1", "cut, true, 2", "swapped, true, 0", "deleted, true, 3"
    })
    void damageIsNamedThenRepairedForGoodOnceAnotherNodeAnswers(String damage, boolean restart, int lost)
            throws IOException {
        ChunkStore before = node.open();
        List<ChunkName> names = new ArrayList<>(file(before, names(1, 3, LENGTH)));
        names.addAll(file(before, names(4, 6, LENGTH)));
        damage(damage);
        ChunkStore store = restart ? node.open() : before;
        store.require(list(6, names));

        List<ChunkName> failed = names.stream()
                .filter(name -> store.read(name)
                        .handle((bytes, failure) -> failure != null)
                        .join())
                .toList();
        assertThat(failed).hasSize(lost).allSatisfy(name -> {
            assertThat(store.has(name)).isFalse();
            assertThat(node.warnings)
                    .filteredOn(line -> line.startsWith("chunk " + name + " is "))
                    .hasSize(1);
        });
        assertThat(store.figures().missing()).isEqualTo(lost);
        store.force();

        store.repairFrom(ChunkDamageTest::fromPeer);
        lookUntil(store, () -> store.figures().missing() == 0 && isDurable(names));
        assertThat(store.figures().repaired()).isEqualTo(lost);
        assertThat(node.notices).hasSize(lost);
    }

    private void damage(String how) throws IOException {
        byte[] first = disk.content(1);
        byte[] second = disk.content(2);
        switch (how) {
            case "flipped" -> disk.flip(1, offset(1, LENGTH));
            case "cut" -> disk.change(1, bytes -> Arrays.copyOf(bytes, offset(1, LENGTH) + 1));
            case "swapped" -> {
                disk.change(1, bytes -> second);
                disk.change(2, bytes -> first);
            }
            default -> disk.delete(1);
        }
    }

    @Test
    void aReadOfADamagedChunkIsAnsweredByAnotherNodeWhoseBytesAreCheckedToo() throws IOException {
        ChunkStore store = node.open();
        ChunkName name = file(store, names(1, 1, LENGTH)).get(0);
        disk.flip(1, offset(0, LENGTH));
        store.repairFrom(wanted -> CompletableFuture.completedFuture(new byte[LENGTH]));
        String wrong = "the bytes do not have the length and the CRC32C of chunk " + name;
        assertThatThrownBy(store.read(name)::join)
                .cause()
                .isInstanceOf(IOException.class)
                .hasMessage("no valid copy of chunk " + name + " was found; here: chunk " + name
                        + " is damaged, in chunks.1 at byte 24: " + wrong + "; on other nodes: " + wrong);
        assertThatThrownBy(store.read(name)::join).hasCauseInstanceOf(IOException.class);
        assertThat(node.warnings)
                .filteredOn(line -> line.startsWith("no valid copy of chunk " + name))
                .hasSize(1);

        store.repairFrom(ChunkDamageTest::fromPeer);
        assertThat(store.read(name).join()).isEqualTo(bytes(name));
        assertThat(store.readHere(name)).isEqualTo(bytes(name));
    }

    @Test
    void aReadThatFailedOnceIsRepairedWithoutAnotherNode() throws IOException {
        ChunkStore store = node.open();
        ChunkName name = file(store, names(1, 1, LENGTH)).get(0);
        disk.beforeRead((operation, file) -> {
            throw new IOException("Too many open files");
        });
        assertThatThrownBy(() -> store.readHere(name)).hasMessageEndingWith("Too many open files");

        disk.beforeRead((operation, file) -> {});
        lookUntil(store, () -> store.figures().missing() == 0);
        assertThat(store.has(name)).isTrue();
    }

    @Test
    void aFileThatCannotBeReadAtTheStartStaysUntilItsChunksAreRepaired() throws IOException {
        List<ChunkName> names = file(node.open(), names(1, 2, LENGTH));
        disk.beforeRead((operation, file) -> {
            if (file == 1) {
                throw new IOException("Input/output error");
            }
        });
        ChunkStore store = node.open();
        store.require(list(2, names));
        store.keepFor(List.of(list(2, names)));
        store.sweep();
        assertThat(node.warnings).contains("chunks.1 cannot be read: Input/output error");
        assertThat(disk.files()).containsExactly(1L);

        store.repairFrom(ChunkDamageTest::fromPeer);
        lookUntil(store, () -> !disk.files().contains(1L));
        assertThat(isDurable(names)).isTrue();
    }

    @Test
    void aReadErrorInTheTableCostsOnlyTheChunkInItsPageAndNotForGood() throws IOException {
        List<ChunkName> names = file(node.open(), names(1, 4, 10_000));
        byte[] before = disk.content(1);
        disk.failReads(1, before.length - 1, before.length);

        ChunkStore store = node.open();
        assertThat(store.names()).isEqualTo(names.subList(0, 3));
        assertThat(store.readHere(names.get(2))).isEqualTo(bytes(names.get(2)));
        assertThat(node.warnings).contains("chunks.1 can be read only in part: Input/output error");

        ChunkList onlyTheLast = list(4, names.subList(3, 4));
        store.require(onlyTheLast);
        store.keepFor(List.of(onlyTheLast));
        store.sweep();
        assertThat(disk.content(1)).isEqualTo(before);

        store.repairFrom(ChunkDamageTest::fromPeer);
        lookUntil(store, () -> !disk.files().contains(1L));
    }

    @Test
    void aReadErrorInAFileWithoutATableCostsOnlyItsChunkAndTheOthersBecomeDurable() throws IOException {
        List<ChunkName> names = names(1, 4, 10_000);
        ChunkStore killed = node.open();
        for (ChunkName name : names) {
            killed.put(name, bytes(name));
        }
        SimulatedChunkDisk left = disk.afterKill();
        left.failReads(1, 15_000, 15_001);
        new ChunkStore(left, ChunkStore.Listener.NONE).open();

        for (int seed = 0; seed < 10; seed++) {
            ChunkStore store = new ChunkStore(left.afterPowerCut(new Random(seed)), ChunkStore.Listener.NONE);
            store.open();
            assertThat(store.names()).contains(names.get(0), names.get(2), names.get(3));
        }
    }

    @Test
    void chunksThatNobodyHasHoldUpNoOthersFillNoLogAndAreForgottenWithTheirItems() throws IOException {
        ChunkStore store = node.open();
        List<ChunkName> names = names(1, 500, LENGTH);
        store.repairFrom(
                name -> name.number() > 100 ? fromPeer(name) : CompletableFuture.failedFuture(new IOException("no")));
        store.require(list(500, names));
        lookUntil(store, () -> store.figures().missing() == 100);
        assertThat(node.warnings).hasSize(40).last().asString().contains("further chunks are not logged");

        store.keepFor(List.of(list(500, names.subList(100, 500)), list(500, names)));
        store.sweep();
        assertThat(store.figures().missing()).isZero();
        assertThat(store.figures().repaired()).isEqualTo(400);
    }

    @Test
    void aFileIsNotCopiedAwayFromUnderADamagedChunk() throws IOException {
        ChunkStore store = node.open();
        List<ChunkName> needed = file(store, names(1, 10, LENGTH)).subList(0, 2);
        disk.flip(1, offset(0, LENGTH));
        store.keepFor(List.of(list(10, needed)));
        store.sweep();
        assertThat(store.figures().someMissing()).containsExactly(needed.get(0).toString());
        assertThat(disk.files()).contains(1L);

        store.repairFrom(ChunkDamageTest::fromPeer);
        lookUntil(store, () -> !disk.files().contains(1L));
        assertThat(isDurable(needed)).isTrue();
    }

    @Test
    void theScrubberFindsDamageThatNobodyReads() throws IOException {
        ChunkStore store = node.open();
        file(store, names(1, 30, 100_000));
        ChunkName last = file(store, names(31, 31, LENGTH)).get(0);
        disk.flip(2, offset(0, LENGTH));
        for (int second = 1; second < Scrubber.FIRST_PASS_SECONDS; second++) {
            store.look();
        }
        assertThat(disk.readBytes()).isZero();

        lookUntil(store, () -> store.figures().missing() > 0);
        assertThat(store.figures().someMissing()).containsExactly(last.toString());
    }

    @Test
    void hangingReadsAreAnsweredByOtherNodesAndBlockNoOtherFile() throws IOException {
        ChunkStore store = node.open();
        List<ChunkName> hanging = file(store, names(1, 100, LENGTH));
        ChunkName other = file(store, names(101, 101, LENGTH)).get(0);
        CountDownLatch diskWorks = new CountDownLatch(1);
        disk.beforeRead((operation, file) -> hang(file == 1 ? diskWorks : new CountDownLatch(0)));
        store.repairFrom(
                name -> name.equals(other) ? CompletableFuture.failedFuture(new IOException("no")) : fromPeer(name));
        try {
            List<CompletableFuture<byte[]>> reads =
                    hanging.stream().map(store::read).toList();
            assertThat(store.read(other).join()).isEqualTo(bytes(other));
            for (int i = 0; i < hanging.size(); i++) {
                assertThat(reads.get(i).join()).isEqualTo(bytes(hanging.get(i)));
                assertThat(store.readHere(hanging.get(i))).isEqualTo(bytes(hanging.get(i)));
            }
        } finally {
            diskWorks.countDown();
        }
    }

    @Test
    void aSlowReadStillAnswersWhenNoOtherNodeDoes() throws IOException {
        ChunkStore store = node.open();
        ChunkName name = file(store, names(1, 1, LENGTH)).get(0);
        CountDownLatch asked = new CountDownLatch(1);
        disk.beforeRead((operation, file) -> hang(asked));
        store.repairFrom(wanted -> {
            asked.countDown();
            return CompletableFuture.failedFuture(new IOException("no"));
        });

        assertThat(store.read(name).join()).isEqualTo(bytes(name));
    }

    private static CompletableFuture<byte[]> fromPeer(ChunkName name) {
        return CompletableFuture.completedFuture(bytes(name));
    }

    private boolean isDurable(List<ChunkName> names) {
        try {
            for (int seed = 0; seed < 20; seed++) {
                ChunkStore store =
                        new ChunkStore(disk.afterPowerCut(new Random(seed * 7_919L)), ChunkStore.Listener.NONE);
                store.open();
                for (ChunkName name : names) {
                    store.readHere(name);
                }
            }
            return true;
        } catch (IOException lost) {
            return false;
        }
    }

    private static void lookUntil(ChunkStore store, BooleanSupplier done) {
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            store.look();
            return done.getAsBoolean();
        });
    }
}
