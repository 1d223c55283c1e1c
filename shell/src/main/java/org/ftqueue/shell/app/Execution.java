package org.ftqueue.shell.app;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.shell.local.Launcher;
import org.ftqueue.shell.local.ProcessTree;
import org.ftqueue.shell.local.Watchdog;

/** One start of a program: its first process, those that it starts, and the threads that read their output. Thread-safe. */
final class Execution {
    /** Output ends with the last process, unless one that was not found holds the pipe. */
    private static final Duration TIME_TO_READ = Duration.ofSeconds(2);

    private final Process process;
    private final ProcessTree tree;
    private final Watchdog watchdog;
    private final String mark;
    private final List<Thread> readers = new ArrayList<>();

    /** Reads a stream to its end. */
    interface Reader {
        void read(InputStream from) throws IOException;
    }

    /** Starts the process, with {@code mark} as the value of {@link ProcessTree#APP_MARK}. */
    Execution(ProcessBuilder builder, String mark, Watchdog watchdog) throws IOException {
        builder.environment().put(ProcessTree.APP_MARK, mark);
        this.mark = mark;
        this.watchdog = watchdog;
        this.process = watchdog.watch(mark, () -> Launcher.start(builder));
        this.tree = new ProcessTree(process.toHandle(), ProcessTree.APP_MARK, mark);
    }

    Process process() {
        return process;
    }

    ProcessTree tree() {
        return tree;
    }

    /** Reads a stream of the process on a thread of its own. */
    synchronized void read(InputStream from, Reader reader) {
        Thread thread = new Thread(
                () -> {
                    try (from) {
                        reader.read(from);
                    } catch (IOException closed) {
                        // The same as its end.
                    }
                },
                "program-output");
        thread.setDaemon(true);
        thread.start();
        readers.add(thread);
    }

    /** Kills whatever still runs, and waits for that and for the output. Returns the number of killed processes. Call it once. */
    synchronized int finish() {
        int killed = tree.kill();
        watchdog.ended(process, mark);
        try {
            process.waitFor(TIME_TO_READ.toMillis(), TimeUnit.MILLISECONDS);
            for (Thread reader : readers) {
                reader.join(TIME_TO_READ.toMillis());
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
        return killed;
    }
}
