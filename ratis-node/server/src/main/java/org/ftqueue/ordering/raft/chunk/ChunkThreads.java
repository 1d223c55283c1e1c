package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.env.FileErrors;
import org.ftqueue.internal.env.DaemonThreads;

/** Threads that exist only while they have work, so a node without chunks has none, and nobody has to stop them. */
final class ChunkThreads {
    private static final int IDLE_MILLIS = 500;

    private ChunkThreads() {}

    /** Returns an executor that begins tasks in their order, on at most so many threads. */
    static Executor pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_MILLIS,
                TimeUnit.MILLISECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.named(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Returns what starts the task on a thread of its own. Calls during a run lead to one more run. */
    static Runnable trigger(String name, Runnable task) {
        Executor thread = pool(name, 1);
        AtomicBoolean queued = new AtomicBoolean();
        return () -> {
            if (queued.compareAndSet(false, true)) {
                thread.execute(() -> {
                    queued.set(false);
                    task.run();
                });
            }
        };
    }

    /** Waits for a result. */
    static <T> T await(CompletableFuture<T> result) throws IOException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IOException(reason(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a chunk");
        }
    }

    /** Returns whether a failure or one of its causes is of this type. */
    static boolean isCausedBy(Throwable failure, Class<? extends Throwable> type) {
        Throwable cause = failure.getCause();
        return type.isInstance(failure) || (cause != null && isCausedBy(cause, type));
    }

    /** Returns in one line why a future failed. */
    static String reason(Throwable failure) {
        Throwable cause = failure;
        while (!(cause instanceof IOException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof TimeoutException) {
            return "no answer in time";
        }
        return cause instanceof IOException io ? FileErrors.line(io) : cause.toString();
    }
}
