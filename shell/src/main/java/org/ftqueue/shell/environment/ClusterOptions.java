package org.ftqueue.shell.environment;

import java.nio.file.Path;
import java.util.Optional;

/** The values of {@code --connect}, {@code --dir} and {@code --context}. The first one that is given names the cluster. */
public record ClusterOptions(Optional<String> connect, Optional<Path> directory, Optional<String> context) {
    public static final ClusterOptions NONE = new ClusterOptions(Optional.empty(), Optional.empty(), Optional.empty());

    /** Returns whether none of the three is given. */
    public boolean isEmpty() {
        return connect.isEmpty() && directory.isEmpty() && context.isEmpty();
    }
}
