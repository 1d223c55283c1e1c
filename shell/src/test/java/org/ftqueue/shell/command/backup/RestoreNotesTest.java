package org.ftqueue.shell.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.ftqueue.node.backup.OpenBackup;
import org.junit.jupiter.api.Test;

class RestoreNotesTest {
    @Test
    void aRestoreSaysWhatOnceRepeats() throws IOException {
        try (OpenBackup backup = OpenBackup.of(Path.of("../ratis-node/src/test/resources/backup-with-chunks.ftqb"))) {
            Instant weekLater = RestoreNotes.date(backup.state()).orElseThrow().plus(Duration.ofDays(7));

            assertThat(RestoreNotes.of(backup.state(), true, weekLater))
                    .anyMatch(line -> line.contains("new idempotency keys"))
                    .anyMatch(line -> line.contains("if you push it again"))
                    .noneMatch(line -> line.contains("forgets"));
            assertThat(RestoreNotes.of(backup.state(), true, weekLater.plusSeconds(1)))
                    .anyMatch(line -> line.contains("'once' forgets an effect after 7 days"));
        }
    }
}
