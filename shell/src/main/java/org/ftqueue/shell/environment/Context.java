package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.HomePath;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.tls.Secrets;

/**
 * A context that a command uses, and how another program can find it.
 *
 * @param name under which ftq remembers it; empty for one that was given as a file or as text
 * @param file its absolute path; empty for text or a pipe
 */
public record Context(ContextFile content, Optional<String> name, Optional<Path> file) {

    /** Returns one that is in no file yet. */
    public static Context of(ContextFile content) {
        return new Context(content, Optional.empty(), Optional.empty());
    }

    /** Reads the file or text that is the value of {@code --context} or {@code FTQ_CONTEXT}. */
    static Context given(ClusterReference reference, Environment environment, FileVersions files) {
        try {
            if (ContextFile.isText(reference.text())) {
                return of(ContextFile.parse(reference.toString(), reference.text()));
            }
            Path path = HomePath.of(reference.text(), environment.variables()).toAbsolutePath();
            if (!Files.exists(path) || Files.isDirectory(path)) {
                throw Failure.configuration(reference + ": '" + Secrets.hide(reference.text())
                        + "' is neither a remembered context nor a file; "
                        + environment.state().contexts().choices());
            }
            files.add(path);
            return new Context(
                    ContextFile.read(path), Optional.empty(), Optional.of(path).filter(Files::isRegularFile));
        } catch (IOException | IllegalArgumentException e) {
            throw Failure.configuration(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the addresses with the identity, or throws a {@link Failure}. Reads files. */
    List<NodeAddress> nodes() {
        try {
            return content.nodes();
        } catch (IOException e) {
            throw Failure.configuration(String.valueOf(e.getMessage()));
        }
    }
}
