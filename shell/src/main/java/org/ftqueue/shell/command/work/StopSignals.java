package org.ftqueue.shell.command.work;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jline.utils.Signals;

/** Ctrl-C and SIGTERM as requests, instead of the end of the process. They mean what they meant before once this is closed. */
final class StopSignals implements AutoCloseable {
    private final Map<String, Object> before = new TreeMap<>();
    private final AtomicInteger received = new AtomicInteger();
    private final CompletableFuture<Void> first = new CompletableFuture<>();
    private final CompletableFuture<Void> second = new CompletableFuture<>();
    private final CountDownLatch obeyed = new CountDownLatch(1);

    StopSignals() {
        for (String signal : List.of("INT", "TERM")) {
            before.put(
                    signal,
                    Signals.register(signal, () -> (received.getAndIncrement() == 0 ? first : second).complete(null)));
        }
    }

    /** Says what the first signal does, and what the second does; at once for those that have come already. */
    void obey(Runnable onFirst, Runnable onSecond) {
        first.thenRun(onFirst).thenRun(obeyed::countDown);
        second.thenRun(onSecond);
    }

    /** Waits until the first signal was obeyed, the time has passed, or the thread is interrupted. */
    void await(long millis) {
        try {
            obeyed.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    /** Completes at the first signal. */
    CompletableFuture<Void> first() {
        return first.copy();
    }

    int received() {
        return received.get();
    }

    @Override
    public void close() {
        before.forEach(Signals::unregister);
    }
}
