package org.ftqueue.client;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Closes a client once its commands are answered, or the answers stop. Confined to the client's thread, except for {@link #run}. */
final class GracefulClose {
    /** Longer than an election. Counted in polls, since a process that was paused has not read the answers that arrived. */
    private static final long SILENCE_MILLIS = 5_000;

    private static final long POLL_MILLIS = 10;

    private final Dispatcher dispatcher;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean hurried;
    private volatile boolean polled;
    private long waiting = Long.MAX_VALUE;
    private long silentMillis;

    private GracefulClose(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    /** Blocks until the client is closed, except on the client's thread. An interrupt ends the wait for answers, and stays set. */
    static void run(Dispatcher dispatcher) {
        GracefulClose close = new GracefulClose(dispatcher);
        dispatcher.thread().execute(() -> {
            dispatcher.refuseNewOperations();
            close.poll();
        });
        if (!dispatcher.thread().isCurrent()) {
            close.await();
        }
    }

    private void await() {
        while (closed.getCount() > 0) {
            try {
                polled = false;
                if (!closed.await(2 * SILENCE_MILLIS, TimeUnit.MILLISECONDS) && !polled) {
                    ClientLog.warn(
                            "close() does not wait for outstanding commands, since a callback blocks the client's thread");
                    break;
                }
            } catch (InterruptedException impatient) {
                hurried = true;
            }
        }
        if (hurried) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() {
        polled = true;
        long left = dispatcher.session().awaited();
        silentMillis = left < waiting ? 0 : silentMillis + POLL_MILLIS;
        waiting = left;
        if (left > 0 && silentMillis < SILENCE_MILLIS && !hurried) {
            dispatcher.thread().schedule(POLL_MILLIS, this::poll);
            return;
        }
        try {
            if (left > 0) {
                long unknown = dispatcher.session().awaitedAndSent();
                ClientLog.warn("the client was closed before all commands were answered; not executed: "
                        + (left - unknown) + ", outcome unknown: " + unknown);
            }
            dispatcher.closeNow();
        } finally {
            closed.countDown();
        }
    }
}
