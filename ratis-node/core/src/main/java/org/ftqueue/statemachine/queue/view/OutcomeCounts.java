package org.ftqueue.statemachine.queue.view;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.report.RecentOutcomes;
import org.ftqueue.statemachine.queue.state.QueueView;

/** The outcomes of each queue at one moment, in 36 bytes for each queue that has any. Immutable. */
public final class OutcomeCounts {
    /** In ascending order; the other arrays belong to them. */
    private final int[] ids;

    private final long[] acknowledged;
    private final long[] failed;
    private final long[] deadLettered;
    private final long[] dropped;

    /** Copies the counts of frozen queues, which are in the order of their ids. */
    public OutcomeCounts(Collection<QueueView> queues) {
        List<QueueView> used = queues.stream()
                .filter(queue -> !of(queue).equals(QueueOutcomes.NONE))
                .toList();
        ids = used.stream().mapToInt(QueueView::id).toArray();
        acknowledged =
                used.stream().mapToLong(queue -> of(queue).acknowledged()).toArray();
        failed = used.stream().mapToLong(queue -> of(queue).failed()).toArray();
        deadLettered =
                used.stream().mapToLong(queue -> of(queue).deadLettered()).toArray();
        dropped = used.stream().mapToLong(queue -> of(queue).dropped()).toArray();
    }

    private static QueueOutcomes of(QueueView queue) {
        return queue.ledger().outcomes(0);
    }

    /** Returns what has gone wrong in a queue between that moment and this later state of it. */
    RecentOutcomes until(QueueView queue) {
        QueueOutcomes now = of(queue);
        int at = Arrays.binarySearch(ids, queue.id());
        long failures = rise(failed, at, now.failed());
        long attempts = failures + rise(acknowledged, at, now.acknowledged());
        return new RecentOutcomes(
                failures == 0 ? 0 : (double) failures / attempts,
                rise(deadLettered, at, now.deadLettered()),
                rise(dropped, at, now.dropped()));
    }

    /** Returns how many items a queue has finished between that moment and this later state of it. */
    long acknowledgedUntil(QueueView queue) {
        return rise(
                acknowledged, Arrays.binarySearch(ids, queue.id()), of(queue).acknowledged());
    }

    private static long rise(long[] before, int at, long now) {
        return at < 0 ? now : Math.max(0, now - before[at]);
    }
}
