package org.ftqueue.it.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * Gives a restarting node the CPU first until {@link NodeStart} counts it as up, as a machine of its own would. Otherwise its one busy thread competes
 * with all threads of a saturating load, and the test mostly waits for a JVM. It needs root on Linux, and is off in benchmarks.
 */
final class RestartPriority {
    static final boolean ON = Boolean.getBoolean(ClassArchive.WANTED)
            && "root".equals(System.getProperty("user.name"))
            && "Linux".equals(System.getProperty("os.name"));

    /** The words before the node's command. */
    static final List<String> RAISE = List.of("nice", "-n", "-10");

    private static final int POLL_MILLIS = 100;

    private RestartPriority() {}

    /** Returns at once, and gives the process the normal priority when it has started. */
    static void lowerWhen(BooleanSupplier started, Process process) {
        DaemonThreads.start("restart-priority", () -> {
            try {
                while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    if (started.getAsBoolean()) {
                        lower(process);
                        return;
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Each thread has its own priority, and new threads inherit it. */
    private static void lower(Process process) throws IOException, InterruptedException {
        File tasks = new File("/proc/" + process.pid() + "/task");
        Set<String> lowered = new HashSet<>();
        while (true) {
            List<String> words = new ArrayList<>(List.of(Objects.requireNonNullElse(tasks.list(), new String[0])));
            words.removeAll(lowered);
            if (!lowered.addAll(words)) {
                return;
            }
            words.addAll(0, List.of("renice", "--priority", "0", "--pid"));
            // It fails for threads that have ended meanwhile.
            new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        }
    }
}
