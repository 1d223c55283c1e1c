package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.ftqueue.api.NodeId;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;

/** Changes the files of faults that the nodes of a local cluster follow, one change after the other. Thread-safe. */
final class NodeFiles {
    /** For a node that is busy, or just starting. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);

    private NodeFiles() {}

    /** Writes the files. */
    interface Writing {
        void run() throws IOException;
    }

    /** Returns when no node that runs has a pending change. A paused or dead node applies it when it goes on. */
    static synchronized void change(
            LocalDirectory directory, List<NodeId> nodes, Predicate<NodeId> pending, Writing writing)
            throws IOException, InterruptedException {
        try (FileChannel channel =
                FileChannel.open(directory.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // Until the channel is closed.
            channel.lock();
            writing.run();
            long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
            for (NodeId node : nodes) {
                while (pending.test(node) && directory.process(node).state() == LocalProcess.State.RUNNING) {
                    if (System.nanoTime() > deadlineNanos) {
                        throw new Failure(
                                ExitCode.UNAVAILABLE,
                                node + " has not applied the change within " + TIMEOUT.toSeconds()
                                        + " s; 'ftq local restart " + node + "' applies it");
                    }
                    TimeUnit.NANOSECONDS.sleep(BETWEEN_LOOKS.toNanos());
                }
            }
        }
    }
}
