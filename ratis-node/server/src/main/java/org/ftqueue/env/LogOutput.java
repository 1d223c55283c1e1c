package org.ftqueue.env;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * Keeps a reader that has stopped from blocking the threads that log. Each write is one event of the log. While the reader keeps up, a
 * write returns when it is done, so a process that is killed loses no line. Otherwise events wait in memory, and beyond a limit they are
 * dropped and counted. Logback's asynchronous appender does neither. Thread-safe.
 */
public final class LogOutput extends OutputStream {
    /** The most heap for waiting events. */
    static final int MAX_WAITING_BYTES = 1 << 20;

    private static final int EVENT_OVERHEAD_BYTES = 32;
    private static final long WRITE_MILLIS = 100;
    private static final long DRAIN_MILLIS = 1_000;
    private static final LogOutput STANDARD = new LogOutput(new FileOutputStream(FileDescriptor.out));

    private final OutputStream target;

    /** The first is being written. */
    private final Deque<byte[]> waiting = new ArrayDeque<>();

    private int waitingBytes;
    private long dropped;
    private long reported;
    private boolean behind;
    private boolean started;

    LogOutput(OutputStream target) {
        this.target = target;
    }

    /** Returns the one for this process's standard output. It is idle unless it is made {@code System.out}. */
    public static LogOutput standard() {
        return STANDARD;
    }

    @Override
    public void write(int single) {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        if (!started) {
            DaemonThreads.start("log-output", this::writeAll);
            started = true;
        }
        if (!waiting.isEmpty() && length > MAX_WAITING_BYTES - waitingBytes) {
            dropped++;
            return;
        }
        if (behind) {
            reportGap();
        }
        add(Arrays.copyOfRange(bytes, offset, offset + length));
        if (!behind) {
            awaitWritten(WRITE_MILLIS);
        }
    }

    /** Gives a slow reader a second for the waiting events. Call it before the process exits. */
    public void drain() {
        awaitWritten(DRAIN_MILLIS);
    }

    /** Returns how many events were lost since the start. */
    public synchronized long dropped() {
        return dropped;
    }

    private synchronized void reportGap() {
        if (dropped > reported) {
            String line = "WARN " + (dropped - reported)
                    + " log lines were dropped, because standard output did not take them\n";
            add(line.getBytes(StandardCharsets.UTF_8));
            reported = dropped;
        }
    }

    private synchronized void add(byte[] event) {
        waiting.add(event);
        waitingBytes += event.length + EVENT_OVERHEAD_BYTES;
        notifyAll();
    }

    private synchronized void awaitWritten(long millis) {
        Clock clock = Clock.system();
        long endNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        try {
            while (!waiting.isEmpty() && endNanos - clock.monotonicNanos() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - clock.monotonicNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        behind = !waiting.isEmpty();
    }

    private void writeAll() {
        while (true) {
            try {
                target.write(next());
                finish(true);
            } catch (IOException closedOrFull) {
                finish(false);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private synchronized byte[] next() throws InterruptedException {
        while (waiting.isEmpty()) {
            wait();
        }
        return waiting.element();
    }

    private synchronized void finish(boolean written) {
        waitingBytes -= waiting.remove().length + EVENT_OVERHEAD_BYTES;
        if (!written) {
            dropped++;
        } else if (waiting.isEmpty()) {
            reportGap();
        }
        if (waiting.isEmpty()) {
            behind = false;
            notifyAll();
        }
    }
}
