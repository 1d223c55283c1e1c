package org.ftqueue.shell.app;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.env.ChildProcesses;

/**
 * How to start a program, each time in the same way.
 *
 * @param directory its working directory
 * @param variables its whole environment
 * @param advice    what to tell if the program fails, because its words look mistaken
 */
public record Launch(List<String> command, Path directory, Map<String, String> variables, Optional<String> advice) {
    /** Copies the collections. */
    public Launch {
        command = List.copyOf(command);
        variables = Map.copyOf(variables);
    }

    /** Returns a builder for a process with an empty standard input. */
    ProcessBuilder builder() {
        ProcessBuilder builder = ChildProcesses.builder(command)
                .directory(directory.toFile())
                .redirectInput(Path.of("/dev/null").toFile());
        builder.environment().clear();
        builder.environment().putAll(variables);
        return builder;
    }
}
