package org.ftqueue.lab.causal.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteLogTest {
    private static final LogOwner OWNER = new LogOwner("demo", 1, 3);
    private static final Write FIRST = write(1, List.of());
    private static final Write SECOND = write(2, List.of(FIRST));
    private static final Write THIRD = write(3, List.of(SECOND));

    @TempDir
    private Path directory;

    private final List<String> lines = new ArrayList<>();

    private static Write write(long number, List<Write> after) {
        return new Write(
                "key",
                "value " + number,
                new Version(number, 1),
                number,
                after.stream().map(Write::asDependency).toList(),
                new RequestId(new SessionId(new Position(7, 0)), number));
    }

    private WriteLog open() throws LogException {
        return open(directory, OWNER);
    }

    private WriteLog open(Path where, LogOwner owner) throws LogException {
        return WriteLog.open(where, owner, lines::add, UnaryOperator.identity());
    }

    private List<Write> kept() throws Exception {
        try (WriteLog log = open()) {
            return log.writes();
        }
    }

    private void keep(Write... writes) throws Exception {
        try (WriteLog log = open()) {
            for (Write write : writes) {
                log.append(write);
            }
            log.force();
        }
    }

    private Path file() {
        return directory.resolve(WriteLog.FILE);
    }

    @Test
    void whatWasForcedIsThereAgainAndWhatWasNotIsNot() throws Exception {
        keep(FIRST, SECOND);
        try (WriteLog log = open()) {
            assertThat(log.writes()).containsExactly(FIRST, SECOND);
            log.append(THIRD);
        }
        assertThat(kept()).containsExactly(FIRST, SECOND);
        keep(THIRD);
        assertThat(kept()).containsExactly(FIRST, SECOND, THIRD);
        assertThat(lines).isEmpty();
    }

    @Test
    void oneForceAfterManyWritesAndNoneAfterNone() throws Exception {
        List<String> calls = new ArrayList<>();
        try (WriteLog log = WriteLog.open(directory, OWNER, lines::add, file -> new Listening(file, calls))) {
            log.append(FIRST);
            log.append(SECOND);
            calls.clear();
            log.force();
            log.force();
        }
        assertThat(calls).containsExactly("write", "force");
    }

    /** The process before this one may have been killed between a write and its force. */
    @Test
    void whatIsThereWhenItOpensIsForcedBeforeAnybodyHearsOfIt() throws Exception {
        keep(FIRST);
        List<String> calls = new ArrayList<>();
        try (WriteLog log = WriteLog.open(directory, OWNER, lines::add, file -> new Listening(file, calls))) {
            assertThat(log.writes()).containsExactly(FIRST);
            assertThat(calls).as("made and waiting").containsExactly("force", "force");
        }
    }

    private record Listening(LogFile file, List<String> calls) implements LogFile {
        @Override
        public void write(ByteBuffer bytes) throws IOException {
            calls.add("write");
            file.write(bytes);
        }

        @Override
        public void force() throws IOException {
            calls.add("force");
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    @Test
    void aTailThatWasCutShortAnywhereIsCutOffAndSaid() throws Exception {
        keep(FIRST);
        long whole = Files.size(file());
        keep(SECOND);
        byte[] bytes = Files.readAllBytes(file());
        for (int length = bytes.length - 1; length > whole; length--) {
            Files.write(file(), Arrays.copyOf(bytes, length));
            lines.clear();
            assertThat(kept()).as("cut to %s", length).containsExactly(FIRST);
            assertThat(lines)
                    .singleElement()
                    .asString()
                    .contains("cuts " + (length - whole) + " bytes", "at byte " + whole);
            assertThat(Files.size(file())).isEqualTo(whole);
        }
        keep(THIRD);
        assertThat(kept()).containsExactly(FIRST, THIRD);
    }

    @Test
    void aTailThatHadGrownBeforeItsBytesCameIsCutOff() throws Exception {
        keep(FIRST);
        byte[] bytes = Files.readAllBytes(file());
        Files.write(file(), Arrays.copyOf(bytes, bytes.length + 5_000));
        assertThat(kept()).containsExactly(FIRST);
        assertThat(lines).hasSize(1);
    }

    @Test
    void aChangedByteAnywhereIsRefusedAndNothingIsCutOff() throws Exception {
        keep(FIRST, SECOND);
        byte[] bytes = Files.readAllBytes(file());
        for (int at = 0; at < bytes.length; at++) {
            byte[] damaged = bytes.clone();
            damaged[at] ^= 0x40;
            Files.write(file(), damaged);
            assertThatThrownBy(this::open)
                    .as("byte %s", at)
                    .isInstanceOf(LogException.class)
                    .hasMessageContaining(file() + " is damaged at byte ")
                    .hasMessageContaining("replace the file with a valid copy");
            assertThat(Files.readAllBytes(file())).isEqualTo(damaged);
        }
        assertThat(lines).isEmpty();
    }

    @Test
    void theDirectoryOfAnotherIsRefused() throws Exception {
        keep(FIRST);
        for (LogOwner other :
                List.of(new LogOwner("other", 1, 3), new LogOwner("demo", 2, 3), new LogOwner("demo", 1, 4))) {
            assertThatThrownBy(() -> open(directory, other))
                    .hasMessage(file() + " belongs to data centre 1 of the 3 of run demo, not to " + other
                            + "; give each data centre of each run a directory of its own");
        }
        assertThat(kept()).containsExactly(FIRST);
    }

    @Test
    void twoDoNotShareADirectory() throws Exception {
        try (WriteLog log = open()) {
            assertThat(log.writes()).isEmpty();
            assertThatThrownBy(this::open).hasMessage("the directory " + directory + " is in use by another process");
        }
        assertThat(kept()).isEmpty();
    }

    @Test
    void aDirectoryThatCannotBeMadeIsRefused() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "");
        assertThatThrownBy(() -> open(file, OWNER))
                .isInstanceOf(LogException.class)
                .hasMessageContaining("the directory " + file + " cannot be used");
    }
}
