package org.ftqueue.shell.app;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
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
    private final Map<Thread, Output> readers = new LinkedHashMap<>();

    /** A stream of the process, which tells a reader that waits for the process from one that waits for its own consumer. */
    private static final class Output extends FilterInputStream {
        /** Counts the beginnings and ends of reads, so it is odd during one. */
        private final AtomicLong steps = new AtomicLong();

        Output(InputStream from) {
            super(from);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            steps.incrementAndGet();
            try {
                return super.read(bytes, offset, length);
            } finally {
                steps.incrementAndGet();
            }
        }

        /** Waits until the reader has ended, or one of its reads has lasted for the whole time to read. */
        void await(Thread reader) throws InterruptedException {
            long before;
            do {
                before = steps.get();
                reader.join(TIME_TO_READ.toMillis());
            } while (reader.isAlive() && (before % 2 == 0 || steps.get() != before));
        }
    }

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
    synchronized void read(InputStream stream, Reader reader) {
        Output from = new Output(stream);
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
        readers.put(thread, from);
    }

    /** Kills whatever still runs, and waits for that and for the output. Returns the number of killed processes. Call it once. */
    synchronized int finish() {
        int killed = tree.kill();
        watchdog.ended(process, mark);
        try {
            process.waitFor(TIME_TO_READ.toMillis(), TimeUnit.MILLISECONDS);
            for (Map.Entry<Thread, Output> reader : readers.entrySet()) {
                reader.getValue().await(reader.getKey());
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
        return killed;
    }
}
