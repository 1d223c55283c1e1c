package org.ftqueue.shell.repl;

import java.util.List;
import java.util.Optional;

/**
 * One command of a script.
 *
 * @param words         its arguments, at least one
 * @param ignoreFailure it was written with a {@code -} in front
 * @param warning       a likely mistake: a script prints it and goes on, and a prompt refuses the line
 */
public record Statement(List<String> words, boolean ignoreFailure, Optional<String> warning) {
    /** A statement without a warning. */
    public Statement(List<String> words, boolean ignoreFailure) {
        this(words, ignoreFailure, Optional.empty());
    }

    public Statement {
        words = List.copyOf(words);
        if (words.isEmpty()) {
            throw new IllegalArgumentException("a statement without words");
        }
    }

    /** {@code quit} and {@code exit} end the reading. */
    boolean leaves() {
        return words.size() == 1 && (words.get(0).equals("quit") || words.get(0).equals("exit"));
    }
}
