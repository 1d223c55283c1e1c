package org.ftqueue.shell.command.labs.clocks;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.lab.clock.log.RunDirectory;
import org.ftqueue.lab.clock.log.WholeFile;
import org.ftqueue.lab.clock.report.Reports;
import org.ftqueue.shell.environment.Failure;
import picocli.CommandLine.Option;

/** Where a command about clocks writes. */
final class ClockOutput {
    private static final Set<String> OWN_FILES = Set.of(Reports.SWEEP, Reports.HTML, Reports.MARKDOWN);

    /** DIR/SERIES/run-1/A.csv. */
    private static final int DEEPEST = 3;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output directory, which must be new or empty (default: clocks-1, clocks-2 … in the current "
                    + "directory).")
    private Path out;

    @Option(names = "--force", description = "With --out: delete the output of an earlier command in that directory.")
    private boolean force;

    /**
     * The directory, with nothing in it.
     *
     * @throws Failure if there is something in it that must not be removed
     */
    Path directory() throws IOException {
        if (out == null) {
            return Stream.iterate(1, number -> number + 1)
                    .map(number -> Path.of("clocks-" + number))
                    .filter(Files::notExists)
                    .findFirst()
                    .orElseThrow();
        }
        if (Files.exists(out) && !Files.isDirectory(out)) {
            throw Failure.configuration(out + ": is a file, not a directory");
        }
        if (force && Files.exists(out)) {
            removeOwnFiles();
        }
        if (Files.exists(out) && !content(out, 1).isEmpty()) {
            throw Failure.configuration(out + " is not empty; --out names a directory that is empty or not there yet"
                    + (force ? ", and --force removes nothing but runs" : "; --force removes an earlier run"));
        }
        return out;
    }

    /** Files of others stay, and the directories that they are in. */
    private void removeOwnFiles() throws IOException {
        for (Path path : content(out, DEEPEST)) {
            String name = WholeFile.nameOf(path.getFileName().toString());
            if (Files.isDirectory(path)) {
                removeIfEmpty(path);
            } else if (RunDirectory.writes(name) || OWN_FILES.contains(name)) {
                Files.delete(path);
            }
        }
    }

    private static void removeIfEmpty(Path directory) throws IOException {
        try {
            Files.delete(directory);
        } catch (DirectoryNotEmptyException keep) {
            // Somebody else's file is in it.
        }
    }

    /** What is below a directory, the deepest first. */
    private static List<Path> content(Path directory, int depth) throws IOException {
        try (Stream<Path> paths = Files.walk(directory, depth)) {
            return paths.filter(path -> !path.equals(directory))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }
}
