package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Lets finished jobs end together, so that one commit acknowledges them. A job waits only while more jobs wait to be posted than have
 * finished, so the application has work during that commit. Thread-safe.
 */
final class FinishedJobs {
    private final IntSupplier unposted;
    private final Duration longestWait;

    private CountDownLatch together = new CountDownLatch(1);
    private int finished;

    FinishedJobs(IntSupplier unposted, Duration longestWait) {
        this.unposted = unposted;
        this.longestWait = longestWait;
    }

    /** Blocks until this job should end. An interrupt ends the wait, and is cleared. */
    void awaitOthers() {
        CountDownLatch own = join();
        try {
            if (!own.await(longestWait.toNanos(), TimeUnit.NANOSECONDS)) {
                release(own);
            }
        } catch (InterruptedException late) {
            // The route has finished, so the interrupt has cut nothing short.
            release(own);
        }
    }

    private synchronized CountDownLatch join() {
        CountDownLatch own = together;
        if (++finished >= unposted.getAsInt()) {
            release(own);
        }
        return own;
    }

    private synchronized void release(CountDownLatch own) {
        if (own.getCount() > 0) {
            own.countDown();
            together = new CountDownLatch(1);
            finished = 0;
        }
    }
}
