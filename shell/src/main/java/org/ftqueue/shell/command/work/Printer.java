package org.ftqueue.shell.command.work;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * Writes to one stream on a thread of its own. A write to a reader that does not read cannot be interrupted, so it must not happen on
 * a thread that ends programs or settles items. Callers bound the backlog with {@link #await}. Thread-safe.
 */
final class Printer implements AutoCloseable {
    private final Consumer<Throwable> failed;

    /** Guarded by this, as the fields below. */
    private final Queue<Runnable> backlog = new ArrayDeque<>();

    private long added;
    private long written;
    private boolean closed;

    /** Starts the thread. {@code failed} gets, on that thread, whatever a write throws; later writes still run. */
    static Printer start(String name, Consumer<Throwable> failed) {
        Printer printer = new Printer(failed);
        DaemonThreads.start(name, printer::writeAll);
        return printer;
    }

    private Printer(Consumer<Throwable> failed) {
        this.failed = failed;
    }

    /** Runs the write after all earlier ones; returns at once. */
    synchronized void add(Runnable write) {
        backlog.add(write);
        added++;
        notifyAll();
    }

    /** Waits at most so many milliseconds until all that was added before is written; returns whether it is. */
    synchronized boolean await(long millis) throws InterruptedException {
        long target = added;
        long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        long start = System.nanoTime();
        for (long left = nanos; written < target && left > 0; left = nanos - (System.nanoTime() - start)) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return written >= target;
    }

    private void writeAll() {
        try {
            while (awaitBacklog()) {
                write(first());
            }
        } catch (InterruptedException nobodyDoes) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Runnable write) {
        try {
            write.run();
        } catch (RuntimeException | Error thrown) {
            failed.accept(thrown);
        } finally {
            noteWritten();
        }
    }

    private synchronized boolean awaitBacklog() throws InterruptedException {
        while (backlog.isEmpty() && !closed) {
            wait();
        }
        return !backlog.isEmpty();
    }

    private synchronized Runnable first() {
        return backlog.remove();
    }

    private synchronized void noteWritten() {
        written++;
        notifyAll();
    }

    /** Lets the thread end when its backlog is written. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
