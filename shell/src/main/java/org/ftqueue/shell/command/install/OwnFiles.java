package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.text.TextReader;

/** Reads and writes the small text files of a set-up. A killed command leaves the old content of a file, or the new one. */
final class OwnFiles {
    static final int MAX_BYTES = 1 << 20;

    private OwnFiles() {}

    /** Writes a file that only its owner can read. A file that is replaced keeps its owner. */
    static void writeSecret(Path file, String text) throws IOException {
        if (Files.exists(file)) {
            setMode(file, "rw-------");
        }
        replace(file, text);
    }

    /** Writes a file that all users can read, whatever the umask is. */
    static void writePublic(Path file, String text) throws IOException {
        replace(file, text);
        setMode(file, "rw-r--r--");
    }

    /** Creates a directory that all users can read, unless it exists. */
    static void createPublicDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            setMode(directory, "rwxr-xr-x");
        }
    }

    private static void replace(Path file, String text) throws IOException {
        Path target = file.toAbsolutePath();
        DurableFiles.replace(
                target.resolveSibling("." + target.getFileName() + ".new"),
                target,
                out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static void setMode(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    /** @throws Failure if the file is longer than {@link #MAX_BYTES} */
    static String read(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw Failure.configuration(file + " is larger than 1 MiB; shorten it, or restore it from a copy");
        }
        return TextReader.readOwnFile(file);
    }

    /**
     * Returns the fields of each line after the heading; none if the file does not exist.
     *
     * @throws Failure if the file has another heading, or a line has another form
     */
    static List<MatchResult> readList(Path file, String heading, Pattern form) throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        List<String> lines = read(file).lines().toList();
        List<MatchResult> entries = lines.stream()
                .skip(1)
                .map(form::matcher)
                .filter(Matcher::matches)
                .map(Matcher::toMatchResult)
                .toList();
        if (entries.isEmpty()
                || entries.size() != lines.size() - 1
                || !lines.get(0).equals(heading)) {
            throw Failure.configuration(file
                    + " is damaged, or a newer version has written it; restore it from a copy, or use that version");
        }
        return entries;
    }
}
