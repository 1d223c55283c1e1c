package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.ftqueue.api.NodeId;

/** Delays each fsync of a node, through a preloaded library that gcc builds. The cluster needs {@link ClusterSpec.Own#SLOW_FSYNCS}. */
public final class SlowFsyncs {
    /** The delay in milliseconds is in a file, which is replaced atomically. */
    private static final String SOURCE = """
            #include <errno.h>
            #include <fcntl.h>
            #include <stdlib.h>
            #include <sys/syscall.h>
            #include <time.h>
            #include <unistd.h>

            static int delayed(long call, int file) {
                char text[16] = {0};
                const char *path = getenv("FSYNC_DELAY_FILE");
                int delay = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
                if (delay >= 0) {
                    long millis = read(delay, text, sizeof text - 1) > 0 ? atol(text) : 0;
                    close(delay);
                    struct timespec left = {millis / 1000, millis % 1000 * 1000000};
                    while (nanosleep(&left, &left) && errno == EINTR) {}
                }
                return syscall(call, file);
            }

            int fsync(int file) { return delayed(SYS_fsync, file); }
            int fdatasync(int file) { return delayed(SYS_fdatasync, file); }
            """;

    private SlowFsyncs() {}

    /** Returns the words before a node's command. Builds the library in the cluster's directory, unless it is there. */
    static List<String> prefix(Path directory, NodeId node) {
        return List.of(
                "env",
                PreloadedLibrary.variable(directory, "slow-fsyncs", SOURCE),
                "FSYNC_DELAY_FILE=" + delayFile(directory, node));
    }

    /** Makes each fsync that the node begins from now on take so much longer. Zero ends that. */
    public static void set(TestCluster cluster, NodeId node, Duration delay) {
        if (!cluster.spec().has(ClusterSpec.Own.SLOW_FSYNCS)) {
            throw new IllegalStateException("the fsyncs of this cluster cannot be delayed");
        }
        Path file = delayFile(cluster.directory(), node);
        try {
            if (delay.isZero()) {
                Files.deleteIfExists(file);
            } else {
                Path next = Files.writeString(
                        file.resolveSibling(file.getFileName() + ".new"), Long.toString(delay.toMillis()));
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path delayFile(Path directory, NodeId node) {
        return directory.resolve(node + ".fsync-delay");
    }
}
