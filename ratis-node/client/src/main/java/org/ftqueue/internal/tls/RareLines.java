package org.ftqueue.internal.tls;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Passes on each line once in ten minutes, and a hundred in all: strangers decide how often there is something to say. */
public final class RareLines implements Consumer<String> {
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int MOST = 100;

    private final Consumer<String> log;
    private final Set<String> said = new HashSet<>();
    private long since = System.nanoTime();

    public RareLines(Consumer<String> log) {
        this.log = log;
    }

    @Override
    public synchronized void accept(String line) {
        long now = System.nanoTime();
        if (now - since > PERIOD_NANOS) {
            said.clear();
            since = now;
        }
        if (said.size() < MOST && said.add(line)) {
            log.accept(line);
        }
    }
}
