package org.ftqueue.shell.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.node.backup.OpenBackup;
import org.ftqueue.statemachine.Replica;
import org.junit.jupiter.api.Test;

class RestoreNotesTest {
    @Test
    void theStepsNameTheKeysAndLeaveEarlierPausesAlone() throws IOException {
        try (OpenBackup backup =
                OpenBackup.of(Path.of("../ratis-node/server/src/test/resources/backup-with-chunks.ftqb"))) {
            Replica state = backup.state();
            state.raiseRestored();
            AccessCommand key = new AccessCommand.AddKey("0123abcd", "shop", "0".repeat(64), 0, 0);
            assertThat(state.changeRestoredAccess(Identity.node("n1"), AccessCodec.encode(key)))
                    .isInstanceOf(Outcome.Applied.class);

            assertThat(RestoreNotes.steps(state, true))
                    .contains("  0123abcd of shop")
                    .endsWith("all queues are paused; to let workers continue, run: ftq queue resume --all");
            assertThat(RestoreNotes.steps(state, false))
                    .contains("  0123abcd of shop")
                    .noneMatch(line -> line.contains("resume"));

            state.restoredQueues().pauseAll();
            assertThat(RestoreNotes.steps(state, true))
                    .anyMatch(line -> line.contains("--all without --except resumes them too"))
                    .anyMatch(line -> line.contains("ftq queue resume --all --except="));
        }
    }

    @Test
    void aRestoreSaysWhatOnceRepeats() throws IOException {
        try (OpenBackup backup =
                OpenBackup.of(Path.of("../ratis-node/server/src/test/resources/backup-with-chunks.ftqb"))) {
            Instant weekLater = RestoreNotes.date(backup.state()).orElseThrow().plus(Duration.ofDays(7));

            assertThat(RestoreNotes.of(backup.state(), weekLater))
                    .anyMatch(line -> line.contains("new idempotency keys"))
                    .anyMatch(line -> line.contains("if you push it again"))
                    .noneMatch(line -> line.contains("forgets"));
            assertThat(RestoreNotes.of(backup.state(), weekLater.plusSeconds(1)))
                    .anyMatch(line -> line.contains("'once' forgets an effect after 7 days"));
        }
    }
}
