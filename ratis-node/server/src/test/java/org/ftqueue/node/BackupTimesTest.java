package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.ftqueue.wire.BackupAges;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTimesTest {
    private final List<String> log = new ArrayList<>();
    private long now = Instant.parse("2027-01-08T09:00:01Z").toEpochMilli();

    @TempDir
    private Path directory;

    private BackupTimes start(Path data) {
        BackupTimes times = new BackupTimes(data, () -> now, log::add);
        times.begin();
        return times;
    }

    @Test
    void bothTimesSurviveARestart() {
        assertThat(start(directory).ages()).isEqualTo(new BackupAges(0, OptionalLong.empty()));
        now += 5_000;
        start(directory).completed();
        now += 2_000;

        assertThat(start(directory).ages()).isEqualTo(new BackupAges(7_000, OptionalLong.of(2_000)));
    }

    @Test
    void theFileOfTheFirstReleaseThatHasItIsRead() {
        assertThat(start(Path.of("src/test/resources/backup-times")).ages())
                .isEqualTo(new BackupAges(349_201_000, OptionalLong.of(750)));
    }

    @Test
    void aDamagedFileBeginsAgainAndATimeFarAheadIsNotRecent() throws IOException {
        Files.writeString(directory.resolve(BackupTimes.FILE), "since yesterday\n");
        start(directory).completed();
        now -= 90_000_000;

        assertThat(start(directory).ages().lastMillis()).hasValue(90_000_000);
    }

    @Test
    void aFileThatCannotBeWrittenStopsNothing() {
        BackupTimes times = start(directory.resolve("missing"));
        times.completed();

        assertThat(times.ages().lastMillis()).hasValue(0);
        assertThat(log).hasSize(2).allMatch(line -> line.startsWith("the time of the last backup is not stored"));
    }
}
