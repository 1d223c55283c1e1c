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
import org.ftqueue.shell.environment.Trait;

/**
 * The statements that decide the cluster of the following ones. If one is skipped or fails, the rest of the script would go to another
 * cluster. The {@link Grammar} finds them, since the statement may have a mistake that keeps it from being parsed.
 */
enum ClusterStatement {
    TEMPORARY_START,
    USE;

    /** Returns whether the statement is of this kind, or includes a file that has one. Reads those files. */
    boolean isIn(Statement statement, Grammar grammar) {
        return isIn(statement.words(), grammar, new HashSet<>());
    }

    private boolean isIn(List<String> words, Grammar grammar, Set<Path> seen) {
        return is(words, grammar)
                || arguments(words, grammar, Trait.RunsScript.class).stream()
                        .anyMatch(word -> isInFile(word, grammar, seen));
    }

    /** Returns whether the statement itself is of this kind. */
    boolean is(List<String> words, Grammar grammar) {
        return switch (this) {
            case TEMPORARY_START ->
                arguments(words, grammar, Trait.StartsTemporary.class).stream()
                        .anyMatch(word -> word.startsWith("--temporary"));
            case USE -> {
                List<String> arguments = arguments(words, grammar, Trait.ChoosesCluster.class);
                yield !arguments.isEmpty() && arguments.stream().noneMatch(word -> word.startsWith("--forget"));
            }
        };
    }

    /** Returns the words after the command that has this trait; none if the statement has no such command. */
    private static List<String> arguments(List<String> words, Grammar grammar, Class<?> trait) {
        return grammar.commands(words).stream()
                .filter(command -> command.is(trait))
                .findFirst()
                .map(command -> words.subList(command.end(), words.size()))
                .orElse(List.of());
    }

    private boolean isInFile(String name, Grammar grammar, Set<Path> seen) {
        try {
            Path file = HomePath.of(name, System.getenv());
            if (!Files.isRegularFile(file) || !seen.add(file.toRealPath())) {
                return false;
            }
            ScriptLines lines = new ScriptLines(ScriptFile.read(file).iterator(), true, grammar);
            while (lines.hasNext()) {
                try {
                    if (lines.next().statements().stream()
                            .anyMatch(statement -> isIn(statement.words(), grammar, seen))) {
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
