package org.ftqueue.ordering.raft.transfer;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.ftqueue.internal.cluster.CopyProgress;
import org.ftqueue.internal.env.Clock;

/**
 * Copies the chunks to a new node before the members change, however long that takes. It goes on while somebody asks for its
 * progress. Thread-safe.
 */
public final class BacklogCopy {
    /** The operator's command asks every second. */
    private static final long UNWATCHED_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Clock clock;
    private final CopyRounds rounds;
    private final CompletableFuture<Optional<String>> end;
    private volatile long askedNanos;
    private volatile boolean stopped;

    /** Runs all rounds. Blocks. */
    @FunctionalInterface
    interface Running {
        void run(CopyRounds rounds) throws IOException;
    }

    BacklogCopy(Function<BooleanSupplier, CopyRounds> create, Running running, Executor thread, Clock clock) {
        this.clock = clock;
        this.askedNanos = clock.monotonicNanos();
        this.rounds = create.apply(this::isWanted);
        this.end = CompletableFuture.supplyAsync(() -> run(running), thread);
    }

    private Optional<String> run(Running running) {
        try {
            running.run(rounds);
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.of(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
    }

    /** Returns whether it was not stopped, and somebody has asked lately. Once false, it stays false. */
    public boolean isWanted() {
        if (clock.monotonicNanos() - askedNanos > UNWATCHED_NANOS) {
            stop();
        }
        return !stopped;
    }

    /** Returns how far it is, and keeps it going. */
    public CopyProgress progress() {
        askedNanos = clock.monotonicNanos();
        return rounds.progress();
    }

    /** Returns a future of the reason why it failed, which is empty if the node has all chunks. Never fails. */
    public CompletableFuture<Optional<String>> end() {
        return end.copy();
    }

    /** Lets it fail after the present message. The new node keeps what it has. */
    public void stop() {
        stopped = true;
    }
}
