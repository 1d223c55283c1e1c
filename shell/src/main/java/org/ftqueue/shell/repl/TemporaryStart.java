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
 * Recognises the statements that start a temporary cluster. If one is skipped or fails, the faults after it would hit the user's own
 * cluster. It goes by the words, since the statement may have a mistake that keeps it from being parsed.
 */
final class TemporaryStart {
    private TemporaryStart() {}

    /** Returns whether the statement starts one, also in a file that it includes. Reads those files. */
    static boolean isIn(Statement statement) {
        return isIn(statement.words(), new HashSet<>());
    }

    private static boolean isIn(List<String> words, Set<Path> seen) {
        if (words.get(0).equals("source")) {
            return words.stream().skip(1).anyMatch(word -> isInFile(word, seen));
        }
        return !words.get(0).equals("echo")
                && words.containsAll(List.of("local", "start"))
                && words.stream().anyMatch(word -> word.startsWith("--temporary"));
    }

    private static boolean isInFile(String name, Set<Path> seen) {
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
