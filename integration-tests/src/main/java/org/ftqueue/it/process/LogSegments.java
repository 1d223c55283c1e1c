package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The segments of a Raft log on disk: {@code log_FIRST-LAST} when closed, {@code log_inprogress_FIRST} while open.
 *
 * @param firstIndexes where each segment begins
 */
record LogSegments(List<Long> firstIndexes) {
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");

    /** The segments in a node's data directory. The node may run, and delete files meanwhile: only names are read. */
    static LogSegments below(Path directory) {
        List<Long> firstIndexes = new ArrayList<>();
        for (Path group : list(directory.resolve("raft"))) {
            for (Path file : list(group.resolve("current"))) {
                Matcher segment = SEGMENT.matcher(file.getFileName().toString());
                if (segment.matches()) {
                    firstIndexes.add(Long.valueOf(segment.group(1)));
                }
            }
        }
        return new LogSegments(firstIndexes);
    }

    /** Returns the open segment in a node's data directory; empty if there is none. */
    static Optional<Path> open(Path directory) {
        return list(directory.resolve("raft")).stream()
                .flatMap(group -> list(group.resolve("current")).stream())
                .filter(file -> file.getFileName().toString().matches("log_inprogress_\\d+"))
                .findFirst();
    }

    private static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws IllegalStateException if there is no segment */
    long firstIndex() {
        return firstIndexes.stream()
                .min(Long::compare)
                .orElseThrow(() -> new IllegalStateException("there is no segment of a log"));
    }
}
