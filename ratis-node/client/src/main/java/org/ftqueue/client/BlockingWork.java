package org.ftqueue.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Implements {@link Worker#run(Duration)}. A shutdown hook leaves the signals to the program, which a signal handler would not. */
final class BlockingWork {
    private BlockingWork() {}

    static void run(Worker worker, Duration grace) {
        long graceMillis = TimeUnit.MILLISECONDS.convert(grace);
        Thread hook = new Thread(() -> stop(worker, graceMillis), "ftq-work-stop");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            worker.ended().get();
        } catch (IllegalStateException shuttingDown) {
            stop(worker, 0);
        } catch (InterruptedException askedToStop) {
            stop(worker, graceMillis);
            Thread.currentThread().interrupt();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new CompletionException(failed.getCause());
        } finally {
            remove(hook);
        }
    }

    private static void stop(Worker worker, long graceMillis) {
        worker.stop();
        // The listener has heard of a failure.
        CompletableFuture<Boolean> ended = worker.ended().handle((done, failure) -> true);
        if (!ended.copy()
                .completeOnTimeout(false, graceMillis, TimeUnit.MILLISECONDS)
                .join()) {
            worker.stopNow();
            ended.join();
        }
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook has started, and ends with the worker.
        }
    }
}
