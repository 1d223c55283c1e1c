package org.ftqueue.statemachine.queue.view;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.ftqueue.report.Sight;
import org.ftqueue.statemachine.queue.state.QueueView;

/** The queues in one caller's sight, and the number of their items. */
public record SeenQueues(Set<Integer> ids, long items) {
    /** Finds them in a frozen state. Takes a moment for each queue. */
    public static SeenQueues of(QueueListing listing, Sight sight) {
        Collection<QueueView> seen = listing.queuesIn(sight).values();
        return new SeenQueues(
                seen.stream().map(QueueView::id).collect(Collectors.toUnmodifiableSet()),
                seen.stream().mapToLong(QueueView::itemCount).sum());
    }
}
