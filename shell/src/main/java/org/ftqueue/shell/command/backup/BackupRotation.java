package org.ftqueue.shell.command.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.node.backup.BackupFile;
import org.ftqueue.node.backup.BackupHeader;

/**
 * A directory of dated backups.
 *
 * @param keep how many backups of one cluster stay; at least 1
 */
record BackupRotation(Path directory, int keep) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String NAMES = "*-????????T??????Z.ftqb";

    /** A partial file that was not written to for so long belongs to a command that was killed. */
    private static final Duration ABANDONED = Duration.ofMinutes(30);

    private record Stored(Path file, long index) {}

    /** The exclusive right to write a file, until it is closed. An empty file beside it tells other processes. */
    record Claim(Path file) implements Closeable {
        private Path marker() {
            return Path.of(file + ".claim.part");
        }

        @Override
        public void close() throws IOException {
            Files.deleteIfExists(marker());
        }
    }

    /** Claims the file for a new backup. If another cluster of that name has this second, it takes the next free one. */
    Claim claim(String cluster, Instant now) throws IOException {
        for (Instant time = now; ; time = time.plusSeconds(1)) {
            Claim claim = new Claim(file(cluster, time));
            try {
                Files.createFile(claim.marker()).toFile().deleteOnExit();
            } catch (FileAlreadyExistsException taken) {
                continue;
            }
            if (!Files.exists(claim.file())) {
                return claim;
            }
            claim.close();
        }
    }

    /** Returns the file of a backup at this time. */
    Path file(String cluster, Instant now) {
        return directory.resolve(cluster.replaceAll("[^\\w.-]", "_") + "-" + TIME.format(now) + ".ftqb");
    }

    /** Deletes the partial files of killed commands, which would fill the disk. */
    void deleteAbandoned(Instant now) throws IOException {
        for (Path part : files(NAMES + "{,.claim}.part")) {
            if (Files.getLastModifiedTime(part).toInstant().plus(ABANDONED).isBefore(now)) {
                Files.deleteIfExists(part);
            }
        }
    }

    /**
     * Deletes the oldest backups of this cluster, by log index, since a clock can be wrong. Those with another cluster id stay: a cluster
     * that began empty after a disaster must not displace the backups of the lost one. So do those with a higher index than the new one,
     * which come from an earlier restore of the same file.
     */
    void deleteOldest(Path written) throws IOException {
        BackupHeader newest = BackupFile.header(written);
        List<Stored> oldest = files(NAMES).stream()
                .flatMap(file -> stored(file, newest.clusterId()).stream())
                .filter(backup -> backup.index() < newest.index())
                .sorted(Comparator.comparingLong(Stored::index).reversed())
                .skip(keep - 1L)
                .toList();
        for (Stored backup : oldest) {
            Files.deleteIfExists(backup.file());
        }
    }

    private static Optional<Stored> stored(Path file, UUID clusterId) {
        try {
            BackupHeader header = BackupFile.header(file);
            return header.clusterId().equals(clusterId)
                    ? Optional.of(new Stored(file, header.index()))
                    : Optional.empty();
        } catch (IOException unknownOwner) {
            return Optional.empty();
        }
    }

    private List<Path> files(String glob) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            entries.forEach(files::add);
        }
        return files.stream().filter(Files::isRegularFile).toList();
    }
}
