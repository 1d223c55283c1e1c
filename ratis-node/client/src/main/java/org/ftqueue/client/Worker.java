package org.ftqueue.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.worker.BlockingWork;
import org.ftqueue.internal.worker.WorkLoop;

/**
 * Works at the items of queues until it is closed: each is leased to it, handed to the handler, and acknowledged when that
 * returns. Made by {@link FtqClient#work}; safe for use by many threads.
 *
 * <p>An item whose work was done may come again, if the answer to its acknowledgement was on its way when this process died, or
 * if its handler took longer than it may. What a handler pushes with {@link WorkItem#push} is there exactly once.
 *
 * <p>Threads of a worker do not keep a process alive; call {@link #run()}, or wait for {@link #ended}.
 */
public final class Worker implements AutoCloseable {
    /** With the 7 seconds of {@link #stopNow}, less than the 30 after which Kubernetes kills a process. */
    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(20);

    private final WorkLoop loop;
    private final Executor thread;
    private final AtomicBoolean closing = new AtomicBoolean();

    /** @hidden */
    public Worker(WorkLoop loop) {
        this.loop = loop;
        this.thread = loop.client().dispatcher().thread();
        thread.execute(loop::start);
    }

    /** As {@link #run(Duration)}, with a grace period of 20 seconds. */
    public void run() {
        run(DEFAULT_GRACE);
    }

    /**
     * Blocks until the worker has ended, and throws the cause if it could not go on. SIGTERM, Ctrl-C, {@code System.exit} and an
     * interrupt of this thread {@link #stop} it, and the JVM exits only after its end.
     *
     * @param grace how long handlers may then take, before {@link #stopNow} follows
     */
    public void run(Duration grace) {
        BlockingWork.run(this, loop.over(), grace);
    }

    /**
     * Completes when the last handler has ended and the cluster knows of it, after {@link #stop} or for a reason that
     * {@link WorkOptions} give; exceptionally if the work cannot go on, because there is no such queue, a right
     * is missing, or of a {@link WorkerFaultException}. That is also the cause if the worker gives up handlers that still run a minute
     * after their timeout.
     */
    public CompletableFuture<Void> ended() {
        return loop.ended().copy();
    }

    /**
     * Takes no further items; the handlers that run finish their work, or end at their next checkpoint or step. If one fails
     * now, that uses up no delivery. Returns at once.
     */
    public void stop() {
        thread.execute(loop::stop);
    }

    /**
     * As {@link #stop()}, followed by {@link #stopNow} unless the worker has ended by then. Returns at once.
     *
     * @param grace how long handlers may take
     */
    public void stop(Duration grace) {
        long graceMillis = Math.min(Math.max(0, TimeUnit.MILLISECONDS.convert(grace)), PushOptions.MAX_MILLIS);
        thread.execute(() -> loop.stop(graceMillis));
    }

    /**
     * Interrupts the handlers as well; their items go back uncounted as soon as they end, or after 5 seconds. Returns at once.
     */
    public void stopNow() {
        thread.execute(loop::leave);
    }

    /**
     * Stops, and waits for the handlers. If this is called again meanwhile, or the waiting thread is interrupted, it stops now.
     * Before the client is closed; not to be used by a handler.
     */
    @Override
    public void close() {
        if (closing.getAndSet(true)) {
            stopNow();
        } else {
            stop();
        }
        try {
            loop.ended().get();
        } catch (InterruptedException impatient) {
            stopNow();
            awaitEnd();
            Thread.currentThread().interrupt();
        } catch (ExecutionException toldByEnded) {
            // The listener has heard of it.
        }
    }

    /** @hidden */
    public void setCommonTarget(QueueRef target) {
        thread.execute(() -> loop.waiting().setCommonTarget(target));
    }

    private void awaitEnd() {
        try {
            loop.ended().join();
        } catch (CompletionException toldByEnded) {
            // as above
        }
    }
}
