package org.ftqueue.internal.worker;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.connection.Dispatcher;
import org.ftqueue.internal.env.EventThread;

/**
 * The workers of one client that have not ended. If the client were closed under a held take, its own last push would lease a job to a
 * worker that can no longer give it back. Thread-safe.
 */
public final class OpenWorkers {
    private static final long MOST_MILLIS = 5_000;

    private final Set<WorkLoop> loops = ConcurrentHashMap.newKeySet();

    /** Keeps the loop until it is over, and returns it. */
    public WorkLoop add(WorkLoop loop) {
        loops.add(loop);
        var unused = loop.over().thenRun(() -> loops.remove(loop));
        return loop;
    }

    /** Ends those that leave takes with a node, and blocks for up to 5 s until they are over; not on the client's thread. */
    public void endBeforeClose(EventThread thread) {
        if (loops.isEmpty() || thread.isCurrent()) {
            return;
        }
        try {
            CompletableFuture.completedFuture(null)
                    .thenComposeAsync(now -> endHolders(), thread)
                    .get(MOST_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException late) {
            // Each worker reports the items that it cannot settle.
        }
    }

    private CompletableFuture<Void> endHolders() {
        List<WorkLoop> holders = loops.stream().filter(WorkLoop::holdsTakes).toList();
        holders.forEach(loop -> loop.fail(Answers.failure(new Answer(Optional.empty(), Dispatcher.CLOSED))));
        return CompletableFuture.allOf(holders.stream().map(WorkLoop::over).toArray(CompletableFuture<?>[]::new));
    }
}
