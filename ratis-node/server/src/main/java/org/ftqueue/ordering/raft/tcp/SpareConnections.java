package org.ftqueue.ordering.raft.tcp;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * Open connections for questions that have little time. The first TLS handshakes of a node take longer than it waits for a vote, so
 * they go on when the one who needed them has given up, and the next question finds them done. Thread-safe.
 */
final class SpareConnections<C extends Closeable> implements Closeable {
    private static final int MOST_OPENING = 2;
    private static final int MOST_SPARE = 2;

    private final Opener<C> opener;
    private final BlockingQueue<Attempt<C>> attempts = new LinkedBlockingQueue<>();
    private final AtomicInteger opening = new AtomicInteger();
    private volatile boolean closed;

    /** Opens a connection; blocks. */
    interface Opener<C> {
        C open() throws IOException;
    }

    private record Attempt<C>(Optional<C> connection, Optional<IOException> failure) {}

    SpareConnections(Opener<C> opener) {
        this.opener = opener;
    }

    /** One that was used before, and may have ended since. */
    Optional<C> used() {
        Attempt<C> attempt;
        while ((attempt = attempts.poll()) != null) {
            if (attempt.connection().isPresent()) {
                return attempt.connection();
            }
        }
        return Optional.empty();
    }

    /** A new one. */
    C open(int patienceMillis) throws IOException {
        if (opening.incrementAndGet() <= MOST_OPENING) {
            DaemonThreads.start("raft-connect", this::open);
        } else {
            opening.decrementAndGet();
        }
        Attempt<C> attempt;
        try {
            attempt = attempts.poll(patienceMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("nobody waits for the connection any more");
        }
        if (attempt == null) {
            throw new SocketTimeoutException("no connection within " + patienceMillis + " ms");
        }
        if (attempt.failure().isPresent()) {
            throw new IOException(
                    attempt.failure().get().getMessage(), attempt.failure().get());
        }
        return attempt.connection().orElseThrow();
    }

    private void open() {
        try {
            keep(opener.open());
        } catch (IOException | RuntimeException e) {
            attempts.add(new Attempt<>(
                    Optional.empty(), Optional.of(e instanceof IOException io ? io : new IOException(e))));
        } finally {
            opening.decrementAndGet();
        }
    }

    /** Takes back one that still works. */
    void keep(C connection) throws IOException {
        if (closed || attempts.size() >= MOST_SPARE) {
            connection.close();
            return;
        }
        attempts.add(new Attempt<>(Optional.of(connection), Optional.empty()));
        if (closed) {
            close();
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        Optional<C> spare;
        while ((spare = used()).isPresent()) {
            spare.get().close();
        }
    }
}
