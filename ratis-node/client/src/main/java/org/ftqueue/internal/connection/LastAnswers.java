package org.ftqueue.internal.connection;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.internal.env.EventThread;

/** Waits for commands as long as answers arrive, and logs the rest. Confined to the client's thread, except for {@link #await}. */
final class LastAnswers {
    /** Longer than an election. Counted in polls, since a process that was paused has not read the answers that arrived. */
    private static final long SILENCE_MILLIS = 5_000;

    private static final long POLL_MILLIS = 10;

    private final EventThread thread;
    private final String occasion;
    private final Runnable afterwards;
    private final Deque<Operation> waiting = new ArrayDeque<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean hurried;
    private volatile boolean polled;
    private long silentMillis;

    private LastAnswers(EventThread thread, String occasion, Runnable afterwards) {
        this.thread = thread;
        this.occasion = occasion;
        this.afterwards = afterwards;
    }

    /**
     * Blocks until the wait has ended, except on the client's thread. An interrupt ends it early, and stays set.
     *
     * @param occasion   begins the line in the log
     * @param commands   called on the client's thread; returns the commands, oldest first
     * @param afterwards runs on the client's thread
     */
    static void await(EventThread thread, String occasion, Supplier<List<Operation>> commands, Runnable afterwards) {
        LastAnswers answers = new LastAnswers(thread, occasion, afterwards);
        thread.execute(() -> {
            answers.waiting.addAll(commands.get());
            answers.poll();
        });
        if (!thread.isCurrent()) {
            answers.block();
        }
    }

    private void block() {
        while (ended.getCount() > 0) {
            try {
                polled = false;
                if (!ended.await(2 * SILENCE_MILLIS, TimeUnit.MILLISECONDS) && !polled) {
                    ClientLog.warn(
                            occasion + " without waiting for answers, since a callback blocks the client's thread");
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
        silentMillis += POLL_MILLIS;
        while (!waiting.isEmpty() && !waiting.getFirst().awaited()) {
            waiting.removeFirst();
            silentMillis = 0;
        }
        if (!waiting.isEmpty() && silentMillis < SILENCE_MILLIS && !hurried) {
            thread.schedule(POLL_MILLIS, this::poll);
            return;
        }
        try {
            waiting.removeIf(command -> !command.awaited());
            if (!waiting.isEmpty()) {
                long unknown =
                        waiting.stream().filter(Operation::mayHaveHappened).count();
                ClientLog.warn(occasion + " before all commands were answered; not executed: "
                        + (waiting.size() - unknown) + ", outcome unknown: " + unknown);
            }
            afterwards.run();
        } finally {
            ended.countDown();
        }
    }
}
