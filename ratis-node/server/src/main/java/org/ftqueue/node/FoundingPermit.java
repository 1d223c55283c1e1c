package org.ftqueue.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.env.DurableFiles;

/**
 * An empty file that lets an installed node found a cluster. It lies in the data directory, so it is lost or unmounted together with the
 * data. The methods block.
 */
public record FoundingPermit(Path file) {
    /** Returns the permit of this data directory, which need not exist. */
    public static FoundingPermit in(Path directory) {
        return new FoundingPermit(directory.resolve("may-found"));
    }

    public boolean exists() {
        return Files.exists(file);
    }

    /** Creates it durably, for the owner of the directory. */
    public void create() throws IOException {
        DurableFiles.replace(temporary(), file, out -> {});
    }

    /** Deletes it durably, if it exists. */
    public void delete() throws IOException {
        Files.deleteIfExists(temporary());
        if (Files.deleteIfExists(file)) {
            DurableFiles.forceDirectory(file.toAbsolutePath().resolveSibling(""));
        }
    }

    private Path temporary() {
        return file.resolveSibling(file.getFileName() + ".new");
    }
}
