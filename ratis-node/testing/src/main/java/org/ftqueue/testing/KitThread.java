package org.ftqueue.testing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.EventThread;
import org.jspecify.annotations.Nullable;

/** The thread of both the client and the node. It ends when it has had no task for a second, so it needs no shutdown. */
final class KitThread implements EventThread {
    private final ScheduledThreadPoolExecutor executor =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.named("ftq-test"));
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile @Nullable Thread current;

    KitThread() {
        executor.setRemoveOnCancelPolicy(true);
        executor.setKeepAliveTime(1, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
    }

    @Override
    public boolean isCurrent() {
        return Thread.currentThread().equals(current);
    }

    @Override
    public void execute(Runnable task) {
        waiting.incrementAndGet();
        executor.execute(() -> {
            waiting.decrementAndGet();
            run(task);
        });
    }

    @Override
    public EventThread.Timer schedule(long delayMillis, Runnable task) {
        Future<?> timer = executor.schedule(() -> run(task), delayMillis, TimeUnit.MILLISECONDS);
        return () -> timer.cancel(false);
    }

    private void run(Runnable task) {
        Thread thread = Thread.currentThread();
        current = thread;
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            // The executor would swallow it.
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
    }

    /** Blocks until no task waits, also none that other tasks have added. Timers do not count. */
    void awaitIdle() {
        int left;
        do {
            left = CompletableFuture.supplyAsync(waiting::get, executor).join();
        } while (left > 0);
    }
}
