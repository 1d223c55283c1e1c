package org.ftqueue.outbox.once;

import java.time.Duration;
import java.util.function.Consumer;
import org.ftqueue.internal.env.Clock;

/** Logs a lasting problem at most once in a period. Thread-safe. */
final class RareWarning implements Consumer<String> {
    private final long periodNanos;
    private long warnedNanos;

    RareWarning(Duration period) {
        this.periodNanos = period.toNanos();
        this.warnedNanos = Clock.system().monotonicNanos() - periodNanos;
    }

    @Override
    public synchronized void accept(String line) {
        long nowNanos = Clock.system().monotonicNanos();
        if (nowNanos - warnedNanos >= periodNanos) {
            warnedNanos = nowNanos;
            Sweeper.LOG.log(System.Logger.Level.WARNING, line);
        }
    }
}
