package org.ftqueue.ordering.leader.paging;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.Backlog;

/**
 * Starts reads and commands for the classes of this package, and runs their callbacks on the one thread that owns their fields.
 *
 * @param executor   runs one task after the other
 * @param submission orders an envelope before those of clients
 * @param fault      told of a bug, after which the node cannot go on
 */
public record PagerThread(
        Executor executor, Clock clock, BiConsumer<Envelope, Consumer<Outcome>> submission, Consumer<Throwable> fault) {

    /** Runs a task on this thread. Any thread. */
    void run(Runnable task) {
        try {
            executor.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    fault.accept(e);
                }
            });
        } catch (RejectedExecutionException stopping) {
            // The node closes its connections, so nobody waits.
        }
    }

    long nowNanos() {
        return clock.monotonicNanos();
    }

    void read(Backlog.Load load, Consumer<Backlog.Loaded> then) {
        var unused = load.read().get().whenComplete((loaded, failure) -> {
            if (failure == null) {
                run(() -> then.accept(loaded));
            } else {
                fault.accept(failure);
            }
        });
    }

    /** Orders commands, and then tells whether there were any and all were applied. */
    void order(List<byte[]> commands, Consumer<Boolean> then) {
        AtomicInteger open = new AtomicInteger(commands.size());
        AtomicBoolean allApplied = new AtomicBoolean(true);
        for (byte[] command : commands) {
            submission.accept(Envelope.backlog(command), outcome -> {
                allApplied.compareAndSet(true, outcome instanceof Outcome.Applied);
                if (outcome instanceof Outcome.Rejected refusal
                        && refusal.position().isPresent()) {
                    fault.accept(new IllegalStateException(refusal.hint()));
                }
                if (open.decrementAndGet() == 0) {
                    run(() -> then.accept(allApplied.get()));
                }
            });
        }
        if (commands.isEmpty()) {
            run(() -> then.accept(false));
        }
    }
}
