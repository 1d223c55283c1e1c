package org.ftqueue.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.env.FileErrors;
import org.ftqueue.wire.BackupAges;

/**
 * Records in the data directory when a client last completed a backup from this node. The cluster's last backup is the newest of its
 * nodes'. A backup needs no leader and changes no state, so it is not recorded in the log. A lost file can only make {@code ftq doctor}
 * miss a backup. Thread-safe; one thread at a time writes.
 */
final class BackupTimes {
    static final String FILE = "backups.txt";

    private static final Pattern TEXT = Pattern.compile("since (\\S+)\n(?:last (\\S+)\n)?");

    private record Times(Instant since, Optional<Instant> last) {}

    private final Path file;
    private final LongSupplier timeOfDayMillis;
    private final Consumer<String> log;
    private volatile Times times;

    /** Reads the file; a missing or damaged one begins the record again. */
    BackupTimes(Path directory, LongSupplier timeOfDayMillis, Consumer<String> log) {
        this.file = directory.resolve(FILE);
        this.timeOfDayMillis = timeOfDayMillis;
        this.log = log;
        this.times = read(file).orElse(new Times(Instant.ofEpochMilli(timeOfDayMillis.getAsLong()), Optional.empty()));
    }

    private static Optional<Times> read(Path file) {
        try {
            Matcher text = TEXT.matcher(Files.readString(file, StandardCharsets.US_ASCII));
            return text.lookingAt()
                    ? Optional.of(new Times(
                            Instant.parse(text.group(1)),
                            Optional.ofNullable(text.group(2)).map(Instant::parse)))
                    : Optional.empty();
        } catch (IOException | DateTimeException missingOrDamaged) {
            return Optional.empty();
        }
    }

    /** Writes the file unless it is there. Call it once the directory is this node's. Blocks. */
    void begin() {
        if (read(file).isEmpty()) {
            write();
        }
    }

    /** Records a backup that has completed now. Blocks. */
    void completed() {
        times = new Times(times.since(), Optional.of(Instant.ofEpochMilli(timeOfDayMillis.getAsLong())));
        write();
    }

    private void write() {
        Times now = times;
        String text = "since " + now.since() + "\n"
                + now.last().map(last -> "last " + last + "\n").orElse("");
        try {
            DurableFiles.replace(
                    file.resolveSibling(FILE + ".new"),
                    file,
                    out -> out.write(text.getBytes(StandardCharsets.US_ASCII)));
        } catch (IOException e) {
            log.accept("the time of the last backup is not stored: " + FileErrors.line(e));
        }
    }

    /** Does not block. */
    BackupAges ages() {
        Times now = times;
        return new BackupAges(
                age(now.since()),
                now.last().map(last -> OptionalLong.of(age(last))).orElse(OptionalLong.empty()));
    }

    /** A time far ahead, from a clock that was wrong, must not pass for a recent one until it is reached. */
    private long age(Instant time) {
        return Math.abs(timeOfDayMillis.getAsLong() - time.toEpochMilli());
    }
}
