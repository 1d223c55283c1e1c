package org.ftqueue.statemachine.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.items.ElapsedTime;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Retention;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * Jobs of one queue that time alone ends, so that a pause does not keep them.
 *
 * @param examples   the ids of a few; empty for {@link Fate#RETENTION}, which ends all
 * @param firstAfter the earliest end, from the start of the restored cluster
 */
public record EndingJobs(Label queue, Fate fate, long count, List<ItemId> examples, Duration firstAfter) {
    private static final int MOST_EXAMPLES = 3;

    /** How they end. */
    public enum Fate {
        /** As dead letters, when the lease of their last delivery expires. */
        LAST_LEASE,
        /** As dead letters, at the end of their time to live. */
        EXPIRED,
        /** Without a trace, at the end of their time to live. */
        DROPPED,
        /** Without a trace, at the end of the retention period of SQS. */
        RETENTION
    }

    /** Returns those of a queue, for a cluster that starts with this replicated time, time of day and elapsed time. */
    static Stream<EndingJobs> in(QueueView queue, long nowNanos, long dayNanos, ElapsedTime elapsed) {
        int most = queue.options().maxDeliveries();
        return Stream.of(
                        tracked(
                                queue,
                                Fate.LAST_LEASE,
                                item -> most > 0
                                                && item.counted() >= most
                                                && queue.tracked().stateOf(item) == ItemState.LEASED
                                        ? item.readyAtNanos() - nowNanos
                                        : Deadline.NEVER),
                        tracked(
                                queue,
                                queue.settings().dropExpired() ? Fate.DROPPED : Fate.EXPIRED,
                                item -> item.extras().expires()
                                        ? item.expiresAtNanos() - queue.nowOfExpiry(item, nowNanos, dayNanos, elapsed)
                                        : Deadline.NEVER),
                        retained(queue, nowNanos))
                .filter(jobs -> jobs.count() > 0);
    }

    private static EndingJobs tracked(QueueView queue, Fate fate, ToLongFunction<StoredItem> nanosLeft) {
        List<ItemId> examples = new ArrayList<>();
        long count = 0;
        long firstNanos = Deadline.NEVER;
        for (Standing standing : Standing.values()) {
            for (Iterator<StoredItem> items = queue.tracked().from(standing, 0); items.hasNext(); ) {
                StoredItem item = items.next();
                long nanos = nanosLeft.applyAsLong(item);
                firstNanos = Math.min(firstNanos, nanos);
                if (nanos != Deadline.NEVER && ++count <= MOST_EXAMPLES) {
                    examples.add(queue.idOf(item));
                }
            }
        }
        return new EndingJobs(
                queue.label(), fate, count, List.copyOf(examples), Duration.ofNanos(Math.max(0, firstNanos)));
    }

    private static EndingJobs retained(QueueView queue, long nowNanos) {
        Retention retention = queue.sqs().retention();
        long periodNanos = TimeUnit.SECONDS.toNanos(queue.sqs().number(SqsAttribute.RETENTION_PERIOD));
        return new EndingJobs(
                queue.label(),
                Fate.RETENTION,
                retention.dueNanos() == Deadline.NEVER ? 0 : queue.itemCount(),
                List.of(),
                Duration.ofNanos(Math.max(0, retention.firstExpiryNanos(nowNanos, periodNanos) - nowNanos)));
    }
}
