package org.ftqueue.testing;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.connection.ClientThreads;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.worker.ProcessTurns;
import org.ftqueue.internal.worker.RunPolicy;
import org.ftqueue.internal.worker.WorkLoop;

/** The workers of a client of the test kit: they take items only while a test lets them. Not for applications. Thread-safe. */
final class SteppedWorkers {
    private final List<WorkLoop> loops = new CopyOnWriteArrayList<>();
    private final Executor tasks;

    /** Not from {@link ClientThreads}, which would start Netty. */
    private final Executor events = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named("ftq-test-events"));

    private final FtqClient client;
    private final String kit = Long.toHexString(Randomness.system().bits64());
    private volatile boolean twice;
    private Optional<String> lastStep = Optional.empty();
    private volatile boolean interruptsEach;

    /**
     * Wraps a client.
     *
     * @param handlers gets each call of a handler; must not block
     */
    public SteppedWorkers(FtqClient connected, Executor handlers) {
        this.tasks = handlers;
        this.client = new FtqClient(connected.dispatcher(), this::newLoop);
    }

    /** Returns the client whose workers are stepped. */
    public FtqClient client() {
        return client;
    }

    private WorkLoop newLoop(Requests owner, WorkOptions options, WorkHandler given, WorkListener listener) {
        WorkHandler handler = item -> {
            RunPolicy policy = new KitPolicy();
            for (int runs = twice ? 2 : 1; runs > 0; runs--) {
                item.run().restart(policy);
                given.handle(item);
            }
        };
        if (options.untilEmpty()) {
            // Its caller waits for its end.
            return WorkLoop.onOwnThreads(owner, options, handler, listener, ProcessTurns.none());
        }
        WorkLoop loop = new WorkLoop(
                owner, options, handler, listener, tasks, events, Randomness.seeded(1), ProcessTurns.none());
        owner.dispatcher().thread().execute(() -> loop.throttle().setPaused(true));
        loops.add(loop);
        return loop;
    }

    private final class KitPolicy implements RunPolicy {
        /** Handlers run one at a time. */
        @Override
        public boolean waitsAtCheckpoints() {
            return false;
        }

        @Override
        public boolean stopsAfter(String name) {
            return interruptsAfter(name);
        }

        /** Two kits that start at the same time give the same idempotency keys. */
        @Override
        public String effectKey(WorkItem item) {
            return item.idempotencyKey() + "/" + kit;
        }

        /** The rows of a test may be in a transaction that it never commits. */
        @Override
        public boolean commitsAreShared() {
            return false;
        }
    }

    /** Sets whether a handler that returns is called again, as if its worker had died before the acknowledgement. */
    public void setTwice(boolean again) {
        twice = again;
    }

    /** Sets the checkpoint after which a run ends and all workers pause. Returns whether the previous one was not reached. */
    public synchronized boolean interruptAfter(Optional<String> name) {
        boolean missed = lastStep.isPresent();
        lastStep = name;
        return missed;
    }

    private synchronized boolean interruptsAfter(String name) {
        if (!lastStep.equals(Optional.of(name))) {
            return interruptsEach;
        }
        lastStep = Optional.empty();
        setPaused(true);
        return true;
    }

    /** Sets whether runs end after each checkpoint and step that they store. */
    public void setInterruptsEach(boolean each) {
        interruptsEach = each;
    }

    /** Stops or resumes the takes of all workers. Returns at once. */
    public void setPaused(boolean paused) {
        client.dispatcher()
                .thread()
                .execute(() -> loops.forEach(loop -> loop.throttle().setPaused(paused)));
    }

    /** Waits until the listeners have heard everything so far, and throws if a worker has failed since the last call. */
    public void awaitListeners() {
        CompletableFuture.runAsync(() -> {}, events).join();
        for (WorkLoop loop : List.copyOf(loops)) {
            if (loop.ended().isDone() && loops.remove(loop)) {
                try {
                    loop.ended().join();
                } catch (CompletionException e) {
                    throw new IllegalStateException("a worker has ended: " + e.getMessage(), e);
                }
            }
        }
    }

    /** Ends all workers. Returns at once. */
    public void stop() {
        client.dispatcher().thread().execute(() -> loops.forEach(WorkLoop::stop));
    }
}
