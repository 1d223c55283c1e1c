package org.ftqueue.it.process;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;

/** Starts the process of a {@link DatabaseServer}. */
final class DatabaseProcess {
    private DatabaseProcess() {}

    /** Runs the command in the directory, which gets its log, and returns when the probe no longer throws. */
    static Process start(List<String> command, Path directory, ThrowingRunnable probe) throws IOException {
        Path log = directory.resolve("log");
        Process started = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        await().atMost(Duration.ofMinutes(2))
                .failFast("the server has exited; see " + log, () -> !started.isAlive())
                .ignoreExceptions()
                .untilAsserted(probe);
        return started;
    }
}
