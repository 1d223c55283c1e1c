package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The connections that wait for the next job. There are at most as many as requests were open at once. The newest is taken first, so
 * that spare ones expire. Thread-safe; no method blocks.
 */
final class IdleConnections implements AutoCloseable {
    private final Duration longestIdle;
    private final BiConsumer<Duration, Runnable> timer;

    /** The newest is first. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    private boolean timerIsSet;
    private boolean closed;

    private record Idle(RouteConnection connection, long untilNanos) {}

    IdleConnections(Duration longestIdle, BiConsumer<Duration, Runnable> timer) {
        this.longestIdle = longestIdle;
        this.timer = timer;
    }

    synchronized Optional<RouteConnection> take() {
        return Optional.ofNullable(idle.pollFirst()).map(Idle::connection);
    }

    synchronized void add(RouteConnection connection) {
        idle.addFirst(new Idle(connection, System.nanoTime() + longestIdle.toNanos()));
        if (closed || !timerIsSet) {
            expire();
        }
    }

    private synchronized void expire() {
        while (!idle.isEmpty() && (closed || idle.getLast().untilNanos() - System.nanoTime() <= 0)) {
            idle.removeLast().connection().retire();
        }
        timerIsSet = !idle.isEmpty();
        if (timerIsSet) {
            timer.accept(Duration.ofNanos(idle.getLast().untilNanos() - System.nanoTime()), this::expire);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        expire();
    }
}
