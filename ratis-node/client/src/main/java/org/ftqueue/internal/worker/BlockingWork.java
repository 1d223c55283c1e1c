package org.ftqueue.internal.worker;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.connection.ClientLog;

/** Implements {@link Worker#run(Duration)}. A shutdown hook leaves the signals to the program, which a signal handler would not. */
public final class BlockingWork {
    /** Includes the 2 seconds in which the worker's relays move their last rows. */
    private static final long LISTENER_MILLIS = 3_000;

    private BlockingWork() {}

    public static void run(Worker worker, CompletableFuture<Void> over, Duration grace) {
        long graceMillis = TimeUnit.MILLISECONDS.convert(grace);
        Thread hook = new Thread(() -> stop(worker, over, graceMillis), "ftq-work-stop");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            worker.ended().get();
        } catch (IllegalStateException shuttingDown) {
            stop(worker, over, 0);
        } catch (InterruptedException askedToStop) {
            stop(worker, over, graceMillis);
            Thread.currentThread().interrupt();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new CompletionException(failed.getCause());
        } finally {
            remove(hook);
        }
    }

    /** Each wait is bounded, since a listener or callback that has called {@code System.exit} waits for the hook. */
    private static void stop(Worker worker, CompletableFuture<Void> over, long graceMillis) {
        worker.stop();
        if (!await(over, graceMillis)) {
            worker.stopNow();
        }
        if (!await(over, 3 * WorkLoop.GRACE_MILLIS)) {
            ClientLog.warn("the worker's items may be delivered again: a callback blocks the client's thread");
        } else if (!await(worker.ended(), LISTENER_MILLIS)) {
            ClientLog.warn("the worker has ended, but its listener has not returned");
        }
    }

    /** Returns whether it has completed in time, in any way. Ignores interrupts. */
    private static boolean await(CompletableFuture<Void> future, long millis) {
        return future.handle((done, failure) -> true)
                .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                .join();
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook has started, and ends with the worker.
        }
    }
}
