package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.internal.discovery.ContextFile;
import org.jspecify.annotations.Nullable;

/**
 * Where to find a cluster again: the directory that describes it, or the file of a remembered context.
 *
 * @param text one line: an absolute path, or the name of the context; releases up to 0.9.0 also stored addresses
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

    /** Returns the name of the context; empty if this is a directory. */
    public Optional<String> context() {
        return Optional.of(text).filter(name -> ContextFile.NAME.matcher(name).matches());
    }

    /** Returns whether an earlier release has stored it, and {@link KnownContexts} has not converted it yet. */
    boolean isAddresses() {
        return directory().isEmpty() && text.contains(":");
    }

    /** Returns whether {@code ftq local} has started it on this machine. Reads the disk. */
    public boolean isLocal() {
        return directory()
                .filter(root -> Files.exists(root.resolve(ClusterChoice.FOUNDED_FILE)))
                .isPresent();
    }

    /** Empty if this is a context's name. */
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
