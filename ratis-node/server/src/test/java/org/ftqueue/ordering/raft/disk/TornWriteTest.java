package org.ftqueue.ordering.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.ftqueue.ordering.raft.disk.TailBytes.SECTOR_BYTES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.ftqueue.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A disk keeps any subset of the sectors of a write that was not fsynced; the loss of an fsynced sector is damage. */
@Slow
class TornWriteTest {
    private static final long SEED = Long.getLong("ftq.seed", 36);
    private static final int RANDOM_SUBSETS = 40;

    /** The members and two requests come before the write under test. */
    private static final int FSYNCED = 3;

    @TempDir
    Path root;

    private WrittenDirectory written;
    private RaftDirectory directory;
    private Path file;
    private byte[] whole;
    private List<LogRecord> records;

    @BeforeEach
    void create() throws IOException {
        written = new WrittenDirectory(root.resolve("group"), SEED);
        directory = written.directory;
        new TermAndVote(100, "").write(directory.metadata());
    }

    /** Writes the fsynced entries, and then entries with commands of these sizes. */
    private void write(int... lastWrite) throws IOException {
        file = written.killed(IntStream.concat(IntStream.of(700, 300), IntStream.of(lastWrite))
                .toArray());
        whole = Files.readAllBytes(file);
        records = written.read();
    }

    private int start() {
        return (int) records.get(FSYNCED).position();
    }

    private int sectors() {
        return (end(records.get(records.size() - 1)) - 1) / SECTOR_BYTES - start() / SECTOR_BYTES + 1;
    }

    private static int end(LogRecord record) {
        return (int) record.position() + record.length();
    }

    /** The file after a power cut; the sectors of the write are counted from 0. */
    private byte[] torn(IntPredicate kept) {
        byte[] disk = whole.clone();
        for (int i = 0; i < sectors(); i++) {
            int from = (start() / SECTOR_BYTES + i) * SECTOR_BYTES;
            if (!kept.test(i)) {
                Arrays.fill(disk, Math.max(from, start()), from + SECTOR_BYTES, (byte) 0);
            }
        }
        return disk;
    }

    private byte[] erased(long position) {
        byte[] disk = whole.clone();
        int from = (int) (position - position % SECTOR_BYTES);
        Arrays.fill(disk, from, from + SECTOR_BYTES, (byte) 0);
        return disk;
    }

    private void put(byte[] disk) throws IOException {
        Files.write(file, disk, StandardOpenOption.WRITE);
    }

    private VerifyResult examine() throws IOException {
        return StorageVerifier.examine(directory, true);
    }

    @ParameterizedTest
    @CsvSource({"2000, false", "2000, true", "600 600 600, false", "10 10 1100 10 500, true"})
    void everySubsetOfASmallWriteIsRemovedOrRepaired(String sizes, boolean zeros) throws IOException {
        written.commandsWithZeros(zeros);
        write(Arrays.stream(sizes.split(" ")).mapToInt(Integer::parseInt).toArray());
        AppliedMark.write(directory, FSYNCED - 1, false);
        for (int subset = 0; subset < 1 << sectors(); subset++) {
            int bits = subset;
            recover(sector -> (bits >> sector & 1) == 1, "sectors " + Integer.toBinaryString(bits));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 200000, false", "1, 200000, true", "3, 30000, true", "128, 300, false"})
    void randomSubsetsOfALargeWriteAreRemovedOrRepaired(int entries, int bytes, boolean zeros) throws IOException {
        written.commandsWithZeros(zeros);
        write(IntStream.generate(() -> bytes).limit(entries).toArray());
        Random random = new Random(SEED);
        for (int round = 0; round < RANDOM_SUBSETS; round++) {
            double share = random.nextBoolean() ? 0.5 : 0.98;
            double[] draws = random.doubles(sectors()).toArray();
            recover(sector -> draws[sector] < share, "seed " + SEED + ", round " + round);
        }
    }

    /** Afterwards the log has exactly the entries before the first changed byte. */
    private void recover(IntPredicate kept, String which) throws IOException {
        byte[] disk = torn(kept);
        put(disk);
        int changed = Arrays.mismatch(disk, whole);
        int readable = (int) records.stream()
                .filter(record -> changed < 0 || end(record) <= changed)
                .count();
        Optional<DamagedTail> tail = DamagedTail.in(directory);
        if (tail.isPresent()) {
            assertThat(kept.test(0))
                    .as("%s: an old first sector is proof", which)
                    .isTrue();
            assertThatThrownBy(this::examine).as(which).isInstanceOf(DamagedFileException.class);
            assertThat(tail.get().first()).as(which).isEqualTo(readable);
            assertThat(tail.get().last()).as(which).isBetween((long) readable, records.size() - 1L);
            assertThat(tail.get().holdsCommitted()).as(which).isFalse();
            tail.get().cut(directory, root.resolve("copy"));
            assertThat(Arrays.equals(Files.readAllBytes(root.resolve("copy")), disk))
                    .as("%s: the copy", which)
                    .isTrue();
        }
        for (CrashLeftover leftover : examine().remains()) {
            leftover.clearing().run();
        }
        assertThat(written.read()).as(which).hasSize(readable);
        assertThat(StorageVerifierTest.entriesByRatis(file)).as(which).isEqualTo(readable);
    }

    /** An erased sector of an fsynced write gives the same bytes, so no mark is needed to refuse it. */
    @Test
    void aHoleAfterAKeptFirstSectorIsNeverCutByTheStart() throws IOException {
        write(1500, 1500);
        for (int sector = 1; sector < sectors() - 1; sector++) {
            put(erased(start() + (long) sector * SECTOR_BYTES));
            assertThatThrownBy(this::examine).as("sector %d", sector).isInstanceOf(DamagedFileException.class);
            assertThat(DamagedTail.in(directory)).isPresent();
        }
    }

    /** Zeros from the start of an entry prove nothing if the sector has no bytes of the entry before it. */
    @Test
    void anErasedSectorThatBeginsWithAnEntryIsNotTakenForAnOldOne() throws IOException {
        write(200, 2000);
        int missing = SECTOR_BYTES - end(records.get(FSYNCED)) % SECTOR_BYTES;
        Files.delete(file);
        create();
        write(200 + missing, 2000);
        long aligned = records.get(FSYNCED + 1).position();
        assertThat(aligned % SECTOR_BYTES).isZero();
        put(erased(aligned));
        assertThatThrownBy(this::examine).isInstanceOf(DamagedFileException.class);
        assertThat(DamagedTail.in(directory)).map(DamagedTail::position).contains(aligned);
    }

    @Test
    void noLostSectorOfAnAppliedEntryIsCutByTheStart() throws IOException {
        write(1500, 10, 1500);
        AppliedMark.write(directory, records.size() - 1, false);
        for (int subset = 0; subset < (1 << sectors()) - 1; subset++) {
            int bits = subset;
            put(torn(sector -> (bits >> sector & 1) == 1));
            DamagedFileException refused = catchThrowableOfType(DamagedFileException.class, this::examine);
            assertThat(refused).as("sectors %s", Integer.toBinaryString(bits)).isNotNull();
            assertThat(refused.file()).isEqualTo(file);
        }
    }

    @Test
    void appliedEntriesThatAreMissingAtTheEndAreDroppedOnlyByARepair() throws IOException {
        write(10, 10);
        AppliedMark.write(directory, FSYNCED + 1, false);
        put(torn(sector -> false));
        assertThatThrownBy(this::examine)
                .hasMessage(file + " is damaged at byte " + start()
                        + ": the log ends before entry 3, but this node had applied entry 4");
        DamagedTail tail = DamagedTail.in(directory).orElseThrow();
        assertThat(tail).isEqualTo(new DamagedTail(file, start(), 0, 3, 4, 4));
        assertThat(tail.holdsCommitted()).isTrue();
        tail.cut(directory, root.resolve("copy"));
        assertThat(examine().log().last()).isEqualTo(2);
    }

    @Test
    void aRepairThatWasKilledCanBeRepeated() throws IOException {
        write(2000);
        AppliedMark.write(directory, FSYNCED, false);
        put(torn(sector -> sector != 2));
        Files.writeString(root.resolve("copy.tmp"), "half of a copy");
        DamagedTail.in(directory).orElseThrow().cut(directory, root.resolve("copy"));

        // As if it was killed after the cut, before it lowered the mark.
        AppliedMark.write(directory, FSYNCED, false);
        DamagedTail.in(directory).orElseThrow().cut(directory, root.resolve("second"));
        assertThat(examine().log().last()).isEqualTo(FSYNCED - 1);
        assertThat(DamagedTail.in(directory)).isEmpty();
    }

    @Test
    void damageThatIntactEntriesFollowIsInTheTailOnlyIfOneTornWriteExplainsIt() throws IOException {
        write(2000, 10);
        Bytes.flip(file, start() + 100, 1);
        assertThat(DamagedTail.in(directory)).as("no sector is missing").isEmpty();

        put(torn(sector -> sector != 2));
        assertThat(DamagedTail.in(directory)).map(DamagedTail::last).contains(FSYNCED + 1L);
        AppliedMark.write(directory, FSYNCED, false);
        assertThat(DamagedTail.in(directory)).as("it was fsynced").isEmpty();
    }

    @Test
    void moreEntriesThanOneWriteHoldsAreNoTail() throws IOException {
        write(IntStream.generate(() -> 300)
                .limit(TailBytes.MAX_ENTRIES_IN_A_WRITE + 1)
                .toArray());
        put(torn(sector -> sector != 0));
        assertThatThrownBy(this::examine).isInstanceOf(DamagedFileException.class);
        assertThat(DamagedTail.in(directory)).isEmpty();
    }

    @Test
    void aClosedSegmentHasNoTail() throws IOException {
        write(2000);
        put(torn(sector -> sector != 0));
        Files.move(file, file.resolveSibling("log_0-3"));
        assertThatThrownBy(this::examine).isInstanceOf(DamagedFileException.class);
        assertThat(DamagedTail.in(directory)).isEmpty();
    }

    @Test
    void theMarkOnlyAdvancesAndAnInvalidOneCountsAsNone() throws IOException {
        AppliedMarkWriter.start(directory, () -> 7).close();
        AppliedMarkWriter.start(directory, () -> 2).close();
        assertThat(AppliedMark.read(directory)).isEqualTo(7);
        Bytes.flip(directory.applied(), 16, 1);
        assertThat(AppliedMark.read(directory)).isEqualTo(-1);
    }
}
