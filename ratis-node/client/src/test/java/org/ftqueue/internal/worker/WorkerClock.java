package org.ftqueue.internal.worker;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.connection.ClientThreads;
import org.ftqueue.internal.connection.Dispatcher;
import org.ftqueue.internal.connection.Route;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;

/**
 * The time of workers with real sockets and handlers. It stands still until a test moves it, so a busy machine causes no timeout, and no
 * extension of a lease. Timers below one second are pauses and polls, and end by themselves. Thread-safe.
 */
public final class WorkerClock {
    private static final long SHORTEST_TIMEOUT_MILLIS = 1_000;
    private static final long LONGEST_PAUSE_MILLIS = 100;

    private final EventThread real = ClientThreads.next();
    private final VirtualClock clock = new VirtualClock();

    /** Confined to {@link #real}. */
    private final VirtualThread timers = new VirtualThread(clock);

    private volatile long heldMillis = SHORTEST_TIMEOUT_MILLIS;

    /** Makes the pauses of exactly this length wait for {@link #pass} too. */
    public WorkerClock alsoHolding(Duration pause) {
        heldMillis = pause.toMillis();
        return this;
    }

    /** Returns a client in this time. Only its connections keep the machine's. */
    public FtqClient connect(ClientOptions options) {
        return new FtqClient(new Dispatcher(
                options, clock, new ClientThread(), (same, thread, events) -> Route.of(same, real, events)));
    }

    /** Returns when the timers that became due have run. Not for the client's thread. */
    public void pass(Duration time) {
        CompletableFuture.runAsync(() -> timers.pass(time), real).join();
    }

    private final class ClientThread implements EventThread {
        @Override
        public boolean isCurrent() {
            return real.isCurrent();
        }

        @Override
        public void execute(Runnable task) {
            real.execute(task);
        }

        @Override
        public Timer schedule(long delayMillis, Runnable task) {
            if (delayMillis < SHORTEST_TIMEOUT_MILLIS && delayMillis != heldMillis) {
                return real.schedule(Math.min(delayMillis, LONGEST_PAUSE_MILLIS), task);
            }
            CompletableFuture<Timer> timer =
                    CompletableFuture.supplyAsync(() -> timers.schedule(delayMillis, task), this::confined);
            return () -> {
                var unused = timer.thenAcceptAsync(Timer::cancel, this::confined);
            };
        }

        private void confined(Runnable task) {
            if (isCurrent()) {
                task.run();
            } else {
                execute(task);
            }
        }
    }
}
