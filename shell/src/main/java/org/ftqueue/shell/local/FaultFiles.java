package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ftqueue.api.NodeId;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;

/** Changes the files of faults that local nodes or members follow, one change after the other. Thread-safe. */
public final class FaultFiles {
    /** For a process that is busy, or just starting. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);

    private FaultFiles() {}

    /** Writes the files. */
    public interface Writing {
        void run() throws IOException;
    }

    /** Does {@link #change(LocalProcesses, Predicate, Function, Writing)} for the nodes of a cluster. */
    static void change(LocalDirectory directory, Predicate<NodeId> pending, Writing writing)
            throws IOException, InterruptedException {
        change(LocalCluster.open(directory), pending, id -> "'ftq local restart " + id + "' applies it", writing);
    }

    /**
     * Returns when no process that runs has a pending change. A paused or dead one applies it when it goes on.
     *
     * @param remedy ends the failure for a process that does not apply the change in time
     */
    public static synchronized <I> void change(
            LocalProcesses<I> processes, Predicate<I> pending, Function<I, String> remedy, Writing writing)
            throws IOException, InterruptedException {
        try (FileChannel channel =
                FileChannel.open(processes.lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // Until the channel is closed.
            channel.lock();
            writing.run();
            long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
            for (I id : processes.ids()) {
                while (pending.test(id) && processes.process(id).state() == LocalProcess.State.RUNNING) {
                    if (System.nanoTime() > deadlineNanos) {
                        throw new Failure(
                                ExitCode.UNAVAILABLE,
                                processes.name(id) + " has not applied the change within " + TIMEOUT.toSeconds()
                                        + " s; " + remedy.apply(id));
                    }
                    TimeUnit.NANOSECONDS.sleep(BETWEEN_LOOKS.toNanos());
                }
            }
        }
    }
}
