package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.ItemId;
import org.ftqueue.client.RemoteWork;
import org.ftqueue.client.RemoteWork.AttemptFailure;
import org.ftqueue.client.RemoteWork.Blame;
import org.ftqueue.client.RemoteWork.Keeps;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;

/**
 * Decides which requests run together. Their bodies share a budget of memory. A job that crashes the application fails all jobs beside it,
 * and their retries would meet again; so a job that was in two crashes takes the whole budget, and runs alone. Thread-safe.
 */
final class RequestTurns {
    private static final int BUDGET_BYTES = 16 << 20;
    private static final int CRASHES_UNTIL_ALONE = 2;
    private static final int MOST_REMEMBERED = 2 * WorkOptions.MAX_PARALLEL;
    private static final Duration FIRST_WAIT = Duration.ofSeconds(5);
    private static final Duration STEP_BACK = Duration.ofMinutes(1);

    private final Semaphore budget = new Semaphore(BUDGET_BYTES, true);

    /** The oldest is first. Guarded by this. */
    private final Map<ItemId, Integer> crashes = new LinkedHashMap<>();

    /** How long a job of {@link #crashes} may next wait to be alone. It doubles, or steady long jobs would starve it. Guarded by this. */
    private final Map<ItemId, Duration> waits = new HashMap<>();

    /** The permission for one request. */
    final class Turn implements AutoCloseable {
        private final int bytes;

        private Turn(int bytes) {
            this.bytes = bytes;
        }

        boolean isAlone() {
            return bytes == BUDGET_BYTES;
        }

        @Override
        public void close() {
            budget.release(bytes);
        }
    }

    /** Blocks until the job may be posted. The request then has its whole timeout. Fails if its wait to be alone holds others up too long. */
    Turn await(WorkItem item) throws AttemptFailure, InterruptedException {
        int bytes = isSuspect(item) ? BUDGET_BYTES : item.bytes().length + 1;
        // Only the form with a timeout is fair.
        if (!budget.tryAcquire(bytes, 0, TimeUnit.SECONDS)) {
            if (bytes < BUDGET_BYTES) {
                budget.acquire(bytes);
            } else if (!budget.tryAcquire(bytes, longestWait(item).toMillis(), TimeUnit.MILLISECONDS)) {
                doubleWait(item);
                throw new AttemptFailure(
                        "it must run alone after two crashes of the application, but other jobs still run",
                        Blame.NOBODY,
                        Optional.of(STEP_BACK),
                        Keeps.NOTHING);
            }
            RemoteWork.restartTimeout(item);
        }
        return new Turn(bytes);
    }

    private synchronized Duration longestWait(WorkItem item) {
        return waits.getOrDefault(item.id(), FIRST_WAIT);
    }

    private synchronized void doubleWait(WorkItem item) {
        waits.put(item.id(), longestWait(item).multipliedBy(2));
        waits.keySet().retainAll(crashes.keySet());
    }

    private synchronized boolean isSuspect(WorkItem item) {
        return crashes.getOrDefault(item.id(), 0) >= CRASHES_UNTIL_ALONE;
    }

    /** Returns whether the job was in a further crash after it began to run alone. */
    synchronized boolean crashedAlone(WorkItem item) {
        return crashes.getOrDefault(item.id(), 0) > CRASHES_UNTIL_ALONE;
    }

    /** Notes that the whole application went down during this job. */
    synchronized void suspect(WorkItem item) {
        crashes.merge(item.id(), 1, Integer::sum);
        if (crashes.size() > MOST_REMEMBERED) {
            crashes.remove(crashes.keySet().iterator().next());
        }
    }

    /** Notes that the job has got an outcome. */
    synchronized void clear(WorkItem item) {
        crashes.remove(item.id());
        waits.remove(item.id());
    }
}
