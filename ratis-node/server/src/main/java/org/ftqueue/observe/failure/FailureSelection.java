package org.ftqueue.observe.failure;

import java.time.Instant;
import java.util.Optional;
import org.ftqueue.api.QueuedItem;

/**
 * Finds the jobs of one cause again after they were counted, without a list of their ids. A job that has failed since then has a later
 * time, and one that runs again is no longer in the listing. The caller also stops at the count, which leaves out a dead letter that
 * arrived within the same millisecond.
 *
 * @param causeId see {@link Cause#id}
 * @param lastAt  the latest failure that was counted; empty if none had a time
 */
public record FailureSelection(FailureSource source, String causeId, Optional<Instant> lastAt) {

    /** Returns whether an item of the source's listing is one of the jobs. */
    public boolean has(QueuedItem item) {
        Instant failedAt = item.failure().flatMap(QueuedItem.Failure::at).orElse(Instant.MIN);
        return source.has(item)
                && !failedAt.isAfter(lastAt.orElse(Instant.MIN))
                && Cause.of(item).id().equals(causeId);
    }
}
