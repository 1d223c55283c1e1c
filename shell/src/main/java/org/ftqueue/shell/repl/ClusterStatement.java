package org.ftqueue.shell.repl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ftqueue.config.HomePath;
import org.ftqueue.shell.environment.Failure;

/**
 * The statements that decide the cluster of the following ones. If one is skipped or fails, the rest of the script would go to another
 * cluster. They are recognised by their words, since the statement may have a mistake that keeps it from being parsed.
 */
enum ClusterStatement {
    TEMPORARY_START,
    USE;

    /** Returns whether the statement is of this kind, or includes a file that has one. Reads those files. */
    boolean isIn(Statement statement) {
        return isIn(statement.words(), new HashSet<>());
    }

    private boolean isIn(List<String> words, Set<Path> seen) {
        if (words.get(0).equals("source")) {
            return words.stream().skip(1).anyMatch(word -> isInFile(word, seen));
        }
        return switch (this) {
            case TEMPORARY_START ->
                !words.get(0).equals("echo")
                        && words.containsAll(List.of("local", "start"))
                        && words.stream().anyMatch(word -> word.startsWith("--temporary"));
            case USE ->
                words.get(0).equals("use")
                        && words.size() > 1
                        && words.stream().noneMatch(word -> word.startsWith("--forget"));
        };
    }

    private boolean isInFile(String name, Set<Path> seen) {
        try {
            Path file = HomePath.of(name, System.getenv());
            if (!Files.isRegularFile(file) || !seen.add(file.toRealPath())) {
                return false;
            }
            ScriptLines lines = new ScriptLines(ScriptFile.read(file).iterator(), true);
            while (lines.hasNext()) {
                try {
                    if (lines.next().statements().stream().anyMatch(statement -> isIn(statement.words(), seen))) {
                        return true;
                    }
                } catch (LineSyntaxException wrong) {
                    // The start may follow the mistake.
                }
            }
            return false;
        } catch (IOException | UncheckedIOException | IllegalArgumentException | Failure unreadable) {
            return false;
        }
    }
}
