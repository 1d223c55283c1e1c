package org.ftqueue.internal.worker;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;

/** Threads for handlers that block in virtual time. They may wait only for a {@code CompletableFuture}. */
final class HandlerThreads implements Executor {
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    @Override
    public void execute(Runnable handler) {
        Thread thread = new Thread(handler);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    boolean hasCurrent() {
        return threads.contains(Thread.currentThread());
    }

    /** Returns when each handler has ended, or waits for a future that is not complete. */
    void awaitBlocked() {
        for (Thread thread : threads) {
            while (thread.isAlive() && !isBlocked(thread)) {
                LockSupport.parkNanos(20_000);
            }
        }
        threads.removeIf(thread -> !thread.isAlive());
    }

    private static boolean isBlocked(Thread thread) {
        return !thread.isInterrupted()
                && LockSupport.getBlocker(thread) instanceof ForkJoinPool.ManagedBlocker future
                && !future.isReleasable();
    }
}
