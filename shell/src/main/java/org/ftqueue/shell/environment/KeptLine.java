package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.text.TextReader;

/**
 * A line that outlives the process. It is read once: what another process writes later is for those that begin later, so
 * a shell or a script stays with what it began with. Safe for use by several threads.
 */
final class KeptLine {
    private final Path file;
    private Optional<String> kept = Optional.empty();
    private boolean ignoresFile;

    KeptLine(Path file) {
        this.file = file;
    }

    Path file() {
        return file;
    }

    /** The line of this process. While there is none, the first one that anybody writes becomes it. */
    synchronized Optional<String> get() {
        if (kept.isEmpty() && !ignoresFile) {
            kept = stored();
        }
        return kept;
    }

    /** From now on, the line of this process is only what it sets itself. */
    synchronized void ignoreFile() {
        ignoresFile = true;
        kept = Optional.empty();
    }

    /** What a process that begins now would read. */
    Optional<String> stored() {
        try {
            return Optional.of(TextReader.readOwnFile(file).strip()).filter(line -> !line.isEmpty());
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /** Returns the lines of a file in the state directory; none if it cannot be read. */
    static List<String> lines(Path file) {
        try {
            return TextReader.readOwnFile(file).lines().toList();
        } catch (IOException none) {
            return List.of();
        }
    }

    /** For this process and later ones. */
    synchronized void set(String line) {
        write(line);
        kept = Optional.of(line);
    }

    /** For this process only. */
    synchronized void setHere(String line) {
        kept = Optional.of(line);
    }

    /** Makes the next {@link #get} read the file again. */
    synchronized void reread() {
        kept = Optional.empty();
    }

    /** Wherever the one line stands, the other one does afterwards: in this process, in the file, or in both. */
    synchronized void replace(String before, Optional<String> after) {
        if (stored().equals(Optional.of(before))) {
            after.ifPresentOrElse(this::write, this::delete);
        }
        if (kept.equals(Optional.of(before)) && !ignoresFile) {
            kept = after;
        }
    }

    private void write(String line) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, line + "\n");
        } catch (IOException e) {
            throw Failure.notKept(file, e);
        }
    }

    private void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw Failure.configuration("cannot remove " + file + ": " + Failures.fileLine(e));
        }
    }
}
