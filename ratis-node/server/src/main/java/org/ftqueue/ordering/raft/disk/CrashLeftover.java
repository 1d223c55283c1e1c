package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * What a crash left behind, and how it is cleared away. Nothing that anybody was told is stored depends on it.
 *
 * @param what one line that begins with the file
 */
public record CrashLeftover(Path file, String what, Clearing clearing) {

    /** Clears it away; on return that is on disk. */
    @FunctionalInterface
    public interface Clearing {
        void run() throws IOException;
    }
}
