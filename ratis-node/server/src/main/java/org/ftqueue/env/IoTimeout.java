package org.ftqueue.env;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection when the other side lets this one wait for too long, whether it gives nothing or takes nothing. The timeout
 * of a socket is for reading only, and with one each read takes six more system calls. Thread-safe.
 */
public final class IoTimeout {
    private final Closeable connection;
    private boolean waiting;
    private long untilNanos;
    private boolean looking;
    private long nextLookNanos;
    private boolean exhausted;

    public IoTimeout(Closeable connection) {
        this.connection = connection;
    }

    /** Waits this long from now on, whatever was said before. */
    public synchronized void begin(long millis) {
        waiting = true;
        untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        // The look that is due anyway is soon enough for most: so a call costs no timer.
        if (!looking || untilNanos - nextLookNanos < 0) {
            lookAt(untilNanos);
        }
    }

    /** Nobody waits any more. */
    public synchronized void end() {
        waiting = false;
    }

    /** Whether it was too long, and the connection was closed for it. */
    public synchronized boolean isExhausted() {
        return exhausted;
    }

    private void lookAt(long nanos) {
        looking = true;
        nextLookNanos = nanos;
        CompletableFuture.delayedExecutor(Math.max(0, nanos - System.nanoTime()), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> look(nanos));
    }

    private void look(long atNanos) {
        synchronized (this) {
            if (atNanos != nextLookNanos) {
                return;
            }
            looking = false;
            if (!waiting) {
                return;
            }
            if (untilNanos - System.nanoTime() > 0) {
                lookAt(untilNanos);
                return;
            }
            exhausted = true;
        }
        try {
            connection.close();
        } catch (IOException gone) {
            // That is what was wanted.
        }
    }
}
