package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where to find a cluster again: the directory that describes it, or addresses of some of its nodes.
 *
 * @param text one line: an absolute path, or what {@code --connect} takes
 */
public record ClusterPlace(String text) {

    /** The same for every path that leads there. */
    public static ClusterPlace of(Path directory) {
        try {
            return new ClusterPlace(directory.toRealPath().toString());
        } catch (IOException notThere) {
            return new ClusterPlace(directory.toAbsolutePath().normalize().toString());
        }
    }

    /** Empty if these are addresses. */
    public Optional<Path> directory() {
        try {
            return Optional.of(Path.of(text)).filter(Path::isAbsolute);
        } catch (InvalidPathException addresses) {
            return Optional.empty();
        }
    }

    /** Written out, like {@link #hashCode}: the first call of the generated one slows the start of each command. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterPlace that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
