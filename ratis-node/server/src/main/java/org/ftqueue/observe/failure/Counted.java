package org.ftqueue.observe.failure;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.QueuedItem;

/**
 * A number of failed jobs, with the earliest and the latest of their last failures. The times are the cluster's, and are empty if no job
 * has one.
 */
public record Counted(long count, Optional<Instant> firstAt, Optional<Instant> lastAt) {
    static final Counted NONE = new Counted(0, Optional.empty(), Optional.empty());

    static Counted of(QueuedItem job) {
        Optional<Instant> at = job.failure().flatMap(QueuedItem.Failure::at);
        return new Counted(1, at, at);
    }

    Counted plus(Counted other) {
        return new Counted(
                count + other.count,
                Stream.concat(firstAt.stream(), other.firstAt.stream()).min(Comparator.naturalOrder()),
                Stream.concat(lastAt.stream(), other.lastAt.stream()).max(Comparator.naturalOrder()));
    }
}
