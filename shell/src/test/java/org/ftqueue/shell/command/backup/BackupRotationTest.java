package org.ftqueue.shell.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.ftqueue.node.backup.BackupFile;
import org.ftqueue.node.backup.BackupHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRotationTest {
    private static final UUID CLUSTER = new UUID(1, 1);
    private static final Instant NOW = Instant.parse("2027-01-04T09:00:00Z");

    @TempDir
    private Path directory;

    private BackupRotation rotation() {
        return new BackupRotation(directory, 2);
    }

    private Path backup(UUID cluster, long index, int second) throws Exception {
        Path file = rotation().file("office", NOW.plusSeconds(second));
        BackupFile.write(
                file, new BackupHeader(cluster, cluster, "office", index, 0, new byte[32], 0), () -> new byte[0]);
        return file;
    }

    @Test
    void onlyTheOldestDatedBackupsOfThisClusterAreDeleted() throws Exception {
        Path oldestWithAClockAhead = backup(CLUSTER, 10, 59);
        List<Path> kept = List.of(
                backup(CLUSTER, 20, 0),
                backup(CLUSTER, 30, 1),
                // Of an earlier restore of the same file.
                backup(CLUSTER, 900, 5),
                backup(CLUSTER, 901, 6),
                backup(new UUID(2, 2), 1, 2),
                Files.move(backup(CLUSTER, 2, 3), directory.resolve("before-upgrade.ftqb")),
                Files.writeString(backup(CLUSTER, 3, 4), "no backup"));
        rotation().deleteOldest(kept.get(1));

        assertThat(oldestWithAClockAhead)
                .hasFileName("office-20270104T090059Z.ftqb")
                .doesNotExist();
        assertThat(kept).allMatch(Files::exists);
    }

    @Test
    void clustersOfOneNameGetFilesOfTheirOwnInOneSecond() throws Exception {
        Path complete = backup(new UUID(2, 2), 1, 0);
        try (BackupRotation.Claim writing = rotation().claim("office", NOW);
                BackupRotation.Claim next = rotation().claim("office", NOW)) {
            assertThat(writing.file()).hasFileName("office-20270104T090001Z.ftqb");
            assertThat(next.file()).hasFileName("office-20270104T090002Z.ftqb");
        }
        assertThat(directory.toFile().list())
                .containsExactly(complete.getFileName().toString());
    }

    @Test
    void aPartialFileIsDeletedOnceItIsNoLongerWritten() throws Exception {
        Path part = Files.createFile(Path.of(rotation().file("office", NOW) + ".part"));
        Files.setLastModifiedTime(part, FileTime.from(NOW));
        rotation().deleteAbandoned(NOW.plusSeconds(60));
        assertThat(part).exists();
        rotation().deleteAbandoned(NOW.plusSeconds(3_600));
        assertThat(part).doesNotExist();
    }
}
