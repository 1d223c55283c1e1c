package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.ftqueue.api.NodeId;

/** Shifts the time of day of one node's process, through a preloaded library. The cluster needs {@link ClusterSpec.Own#CLOCK}. */
public final class NodeClock {
    /** The error in seconds is the target of a symbolic link, which is replaced atomically and read in one call. */
    private static final String SOURCE = """
            #include <errno.h>
            #include <stdlib.h>
            #include <sys/syscall.h>
            #include <time.h>
            #include <unistd.h>

            int clock_gettime(clockid_t id, struct timespec *now) {
              int code = syscall(SYS_clock_gettime, id, now), error = errno;
              char text[24] = {0};
              const char *link = id == CLOCK_REALTIME ? getenv("CLOCK_ERROR_LINK") : NULL;
              if (link && readlink(link, text, sizeof text - 1) > 0) {
                now->tv_sec += atol(text);
              }
              errno = error;
              return code;
            }
            """;

    private NodeClock() {}

    /** Returns the words before a node's command. */
    static List<String> prefix(Path directory, NodeId node) {
        return List.of(
                "env",
                PreloadedLibrary.variable(directory, "clock", SOURCE),
                "CLOCK_ERROR_LINK=" + link(directory, node));
    }

    /** Puts the node's clock so far ahead, in whole seconds, also for its next start. Zero makes it right. */
    public static void set(TestCluster cluster, NodeId node, Duration error) {
        if (!cluster.spec().has(ClusterSpec.Own.CLOCK)) {
            throw new IllegalStateException("the clocks of this cluster cannot be set");
        }
        Path link = link(cluster.directory(), node);
        try {
            if (error.isZero()) {
                Files.deleteIfExists(link);
            } else {
                Path next = Files.createSymbolicLink(
                        link.resolveSibling(link.getFileName() + ".new"), Path.of(Long.toString(error.toSeconds())));
                Files.move(next, link, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path link(Path directory, NodeId node) {
        return directory.resolve(node + ".clock-error");
    }
}
