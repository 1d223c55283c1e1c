package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueRef;

/**
 * Decides which refusals of the application pause a queue. A refused job keeps its place, and is due when the pause ends. If each of its
 * refusals began a pause, no other job would run. So only its first does. Thread-safe.
 */
final class BusyQueues {
    /** Under a limit on all jobs, each pause adds one that is retried without a pause and uses up attempts. Beyond so many, each refusal pauses. */
    static final int MOST_REMEMBERED = 10;

    private final Map<QueueRef, Pauses> pauses = new HashMap<>();

    /** The latest refusal is last. */
    private final Set<ItemId> refused = new LinkedHashSet<>();

    /** Notes a refusal, and returns the pause of the queue, if there is one. */
    synchronized Optional<Duration> refused(QueueRef queue, ItemId job, Optional<Duration> retryAfter) {
        boolean repeated = refused.remove(job);
        refused.add(job);
        if (refused.size() > MOST_REMEMBERED) {
            refused.remove(refused.iterator().next());
        }
        return repeated
                ? Optional.empty()
                : Optional.of(
                        pauses.computeIfAbsent(queue, first -> new Pauses()).begin(retryAfter));
    }

    /** Notes that the application has answered a job with an outcome. */
    synchronized void answered(QueueRef queue, ItemId job) {
        pauses.remove(queue);
        refused.remove(job);
    }
}
