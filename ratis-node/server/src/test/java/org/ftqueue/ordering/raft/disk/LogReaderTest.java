package org.ftqueue.ordering.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is in the log, and what a crash may leave at its end but nowhere else. */
class LogReaderTest {
    @TempDir
    Path root;

    private WrittenDirectory written;

    @BeforeEach
    void create() throws IOException {
        written = new WrittenDirectory(root, 1);
    }

    private DamagedFileException refusal() {
        DamagedFileException refused = catchThrowableOfType(DamagedFileException.class, written::read);
        assertThat(refused).isNotNull();
        return refused;
    }

    @Test
    void itReadsWhatRatisWrote() throws IOException {
        Path first = written.closed(0, 1, 100);
        Path second = written.closed();
        Path last = written.killed(300_000, 1, 1 << 20);

        List<LogRecord> records = written.read();
        assertThat(records).extracting(LogRecord::index).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
        assertThat(records)
                .extracting(LogRecord::file)
                .containsExactly(first, first, first, first, second, last, last, last, last);
        assertThat(records.get(0).position()).isEqualTo(8);
        assertThat(records.get(3).position() + records.get(3).length()).isEqualTo(Files.size(first));
        assertThat(records.get(0).body())
                .isInstanceOfSatisfying(
                        LogRecord.Members.class,
                        members -> assertThat(members.now())
                                .containsExactly(
                                        new LogRecord.Member("n1", "n1.example:7101"),
                                        new LogRecord.Member("n2", "n2.example:7101"),
                                        new LogRecord.Member("n3", "n3.example:7101")));
        assertThat(records.get(8).body())
                .isInstanceOfSatisfying(
                        LogRecord.Requests.class,
                        requests -> assertThat(LogEntryCodec.decode(requests.entry())
                                        .envelopes()
                                        .get(0)
                                        .command())
                                .hasSize(1 << 20));
    }

    @Test
    void aLogMayBeEmptyOrEndInASegmentWithoutEntries() throws IOException {
        assertThat(written.read()).isEmpty();
        written.closed(1);
        for (byte[] begun : List.of(new byte[0], new byte[4096], "RaftL".getBytes(), "RaftLog1".getBytes())) {
            Files.write(written.directory.current().resolve("log_inprogress_2"), begun);
            assertThat(written.read()).hasSize(2);
        }
    }

    /** Lengths of entries whose own length takes one, two and three bytes. */
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 20_000})
    void theLastEntryCutAnywhereIsTorn(int commandBytes) throws IOException {
        written.closed(1);
        Path file = written.open(1, commandBytes);
        LogRecord last = written.read().get(4);
        byte[] good = Files.readAllBytes(file);
        for (int cut : fromTheEnd(bytesOf(last))) {
            Optional<TornTail> torn = torn(good, last, cut);
            Bytes.resize(file, cut);
            assertThat(written.read(torn)).as("ends before byte %d", cut).hasSize(4);
            Bytes.resize(file, good.length + 100);
            if (cut >= endWithoutZeros(good, last)) {
                assertThat(written.read()).as("what was cut off were zeros").hasSize(5);
            } else {
                assertThat(written.read(torn)).as("zeros from byte %d on", cut).hasSize(4);
            }
        }
    }

    @Test
    void aTornTailIsRemoved() throws IOException {
        Path file = written.open(100);
        LogRecord last = written.read().get(1);
        TornTail torn = new TornTail(file, last.position(), 60);
        Bytes.resize(file, last.position() + torn.bytes());
        assertThat(written.read(Optional.of(torn))).hasSize(1);
        torn.remove();
        assertThat(written.read()).hasSize(1);
    }

    /** Zeros before the cut cannot be told from those behind it. */
    private static Optional<TornTail> torn(byte[] good, LogRecord last, int cut) {
        int left = endWithoutZeros(Arrays.copyOf(good, cut), last) - (int) last.position();
        return left == 0 ? Optional.empty() : Optional.of(new TornTail(last.file(), last.position(), left));
    }

    private static int endWithoutZeros(byte[] bytes, LogRecord last) {
        int end = bytes.length;
        while (end > last.position() && bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private static int[] fromTheEnd(int[] positions) {
        return IntStream.range(0, positions.length)
                .map(i -> positions[positions.length - 1 - i])
                .toArray();
    }

    /** All bytes of a short entry; of a long one its ends and some between. */
    private static int[] bytesOf(LogRecord record) {
        int from = (int) record.position();
        int to = from + record.length();
        int step = Math.max(1, record.length() / 50);
        return IntStream.range(from, to)
                .filter(at -> at < from + 50 || at >= to - 50 || at % step == 0)
                .toArray();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 20_000})
    void aChangedByteOfTheLastEntryIsDamage(int commandBytes) throws IOException {
        written.closed(1);
        Path file = written.killed(1, commandBytes);
        LogRecord last = written.read().get(4);
        for (long length : List.of(Files.size(file), last.position() + last.length())) {
            Bytes.resize(file, length);
            byte[] good = Files.readAllBytes(file);
            for (int at : bytesOf(last)) {
                for (int bits : new int[] {good[at] & 0xFF, 0x81}) {
                    Bytes.flip(file, at, bits);
                    byte[] now = good.clone();
                    now[at] ^= (byte) bits;
                    if (bits == 0) {
                        assertThat(written.read()).hasSize(5);
                    } else if (now[at] == 0 && at == endWithoutZeros(good, last) - 1) {
                        assertThat(written.read(torn(now, last, now.length)))
                                .as("the one change that looks like a tear")
                                .hasSize(4);
                    } else {
                        DamagedFileException refused = refusal();
                        assertThat(refused.file()).isEqualTo(file);
                        assertThat(refused.position()).as("byte %d", at).isEqualTo(last.position());
                    }
                    Bytes.flip(file, at, bits);
                }
            }
        }
    }

    @Test
    void anythingElseThatIsWrongIsDamage() throws IOException {
        Path first = written.closed(1, 2);
        Path second = written.closed(1, 2);
        Path last = written.killed(1, 2);
        List<LogRecord> records = written.read();
        for (LogRecord record : records.subList(0, 8)) {
            for (int at : bytesOf(record)) {
                Bytes.flip(record.file(), at, 0x10);
                DamagedFileException refused = refusal();
                assertThat(refused.file()).isEqualTo(record.file());
                assertThat(refused.position()).isEqualTo(record.position());
                Bytes.flip(record.file(), at, 0x10);
            }
        }
        cutShort(first, "it ends before entry 2, but its last should be 2");
        // In the sector in which the log ends, which therefore is not as it was before a write.
        long stray = records.get(8).position() + records.get(8).length() + 10;
        Bytes.flip(last, stray, 1);
        assertThatThrownBy(written::read).hasMessageContaining("but more bytes follow");
        Bytes.flip(last, stray, 1);

        Path aside = Files.move(second, root.resolve("aside"));
        assertThatThrownBy(written::read)
                .hasMessage(last + " is damaged at byte 0: it begins with entry 6, but entry 3 is next");
        Files.move(aside, second);
        assertThat(written.read()).hasSize(9);
    }

    private void cutShort(Path closed, String complaint) throws IOException {
        byte[] good = Files.readAllBytes(closed);
        Files.write(closed, Arrays.copyOf(good, (int) written.read().get(2).position()));
        assertThatThrownBy(written::read).hasMessageContaining(complaint);
        Files.write(closed, good);
    }
}
