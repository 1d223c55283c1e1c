package org.ftqueue.shell.recording;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOutcomes;
import org.jspecify.annotations.Nullable;

/** Turns the replicated counters of the queues into counts for each second. For one thread. */
final class JobHistory {
    private final List<JobCounts> seconds = new ArrayList<>();
    private long index = Long.MIN_VALUE;

    /** By the id of the queue; null before the first answer of a cluster, whose earlier jobs do not count. */
    private @Nullable Map<Integer, QueueOutcomes> before;

    /** Takes the queues of one replica at this index of the log, unless another replica was further. */
    void add(long atIndex, List<QueueDetails> queues, long nowMillis) {
        if (atIndex < index) {
            return;
        }
        JobCounts all = JobCounts.NONE;
        for (QueueDetails queue : queues) {
            QueueOutcomes now = queue.outcomes();
            QueueOutcomes earlier =
                    before == null ? now : before.getOrDefault(queue.summary().id(), QueueOutcomes.NONE);
            long dead = now.deadLettered() - earlier.deadLettered();
            long waiting = queue.isForDeadLetters() ? 0 : queue.summary().size() + queue.leased() + queue.delayed();
            all = all.then(new JobCounts(
                    now.acknowledged() - earlier.acknowledged(),
                    Math.max(0, now.failed() - earlier.failed() - dead),
                    dead,
                    all.unfinished() + waiting));
        }
        index = atIndex;
        before = queues.stream()
                .collect(Collectors.toMap(queue -> queue.summary().id(), QueueDetails::outcomes));
        int second = extendTo(nowMillis);
        seconds.set(second, seconds.get(second).then(all));
    }

    /** Makes the next answer the first of another cluster. */
    void restart() {
        index = Long.MIN_VALUE;
        before = null;
    }

    /** Returns the counts of each second since the script began; none if no cluster has answered. */
    List<JobCounts> until(long endMillis) {
        if (!seconds.isEmpty()) {
            extendTo(endMillis);
        }
        return seconds;
    }

    private int extendTo(long millis) {
        int second = (int) (millis / 1_000);
        while (seconds.size() <= second) {
            seconds.add(new JobCounts(
                    0,
                    0,
                    0,
                    seconds.isEmpty() ? 0 : seconds.get(seconds.size() - 1).unfinished()));
        }
        return second;
    }
}
