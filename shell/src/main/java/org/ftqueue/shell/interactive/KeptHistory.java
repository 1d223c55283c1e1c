package org.ftqueue.shell.interactive;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.shell.environment.StateDirectory;
import org.ftqueue.text.TextLines;
import org.ftqueue.text.TextReader;
import org.jline.reader.impl.history.DefaultHistory;

/** Lines that were typed, in a file that only their owner can read. Lines with secrets are not even remembered. */
final class KeptHistory extends DefaultHistory {
    private static final Set<PosixFilePermission> ONLY_OWNER = PosixFilePermissions.fromString("rw-------");
    /** How the library begins a line: with its time in milliseconds. */
    private static final Pattern ENTRY = Pattern.compile("[0-9]{1,18}:");

    @Override
    public void add(Instant time, String line) {
        if (!Secrets.in(line)) {
            super.add(time, line);
        }
    }

    /** The file, ready to be read by the library and written by its owner alone; empty if there can be none. */
    static Optional<Path> file(StateDirectory state) {
        Path file = state.path().resolve("history");
        try {
            Files.createDirectories(state.path());
            makePrivate(file);
            dropDamagedLines(file);
            return Files.isWritable(file) ? Optional.of(file) : Optional.empty();
        } catch (IOException notKept) {
            return Optional.empty();
        }
    }

    /**
     * A full disk or a power cut may leave half a line, or half a letter. The library would read nothing behind the first,
     * and fail at the second.
     */
    private static void dropDamagedLines(Path file) throws IOException {
        byte[] whole = Files.readAllBytes(file);
        byte[] kept = TextReader.readOwnFile(file)
                .lines()
                .filter(line -> ENTRY.matcher(line).lookingAt() && !TextLines.isDamaged(line) && line.indexOf(0) < 0)
                .map(line -> line + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        if (!Arrays.equals(whole, kept)) {
            // Beside it first: a disk that is still full must not cost the lines that are good.
            Path next = file.resolveSibling("history.new");
            Files.deleteIfExists(next);
            makePrivate(next);
            Files.write(next, kept);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static void makePrivate(Path file) throws IOException {
        boolean posix = Files.getFileAttributeView(file.getParent(), PosixFileAttributeView.class) != null;
        try {
            if (posix) {
                Files.createFile(file, PosixFilePermissions.asFileAttribute(ONLY_OWNER));
            } else {
                Files.createFile(file);
            }
        } catch (FileAlreadyExistsException kept) {
            if (posix && !Files.getPosixFilePermissions(file).equals(ONLY_OWNER)) {
                Files.setPosixFilePermissions(file, ONLY_OWNER);
            }
        }
    }
}
