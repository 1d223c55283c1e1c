package org.ftqueue.observe.failure;

import java.util.Locale;
import java.util.stream.Stream;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueuedItem;

/** The listings of a queue that have failed jobs. In this order, a job that is dead-lettered during a scan is not counted twice. */
public enum FailureSource {
    /** The dead letters of the queue. */
    DEAD,

    /** The ready items of a dead-letter queue, which are the dead letters of other queues. */
    READY,

    /** The delayed items that have a failure. From level 4 on. */
    RETRYING;

    /**
     * Returns the source with this name in lower case.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static FailureSource parse(String word) {
        return Stream.of(values())
                .filter(source -> source.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a source is dead, ready or retrying"));
    }

    /** Returns the filter, limited to this listing. */
    public ItemFilter limit(ItemFilter filter) {
        return switch (this) {
            case DEAD -> filter.in(ItemState.DEAD);
            case READY -> filter.in(ItemState.READY);
            case RETRYING -> filter.retrying();
        };
    }

    /** Returns the action that deletes a job only while it is in this listing. */
    public Repair.Action deletion() {
        return this == RETRYING ? Repair.Action.DELETE_RETRYING : Repair.Action.DELETE_DEAD;
    }

    /** Returns whether an item of this listing is a failed job. */
    public boolean has(QueuedItem item) {
        return this != READY
                || item.failure()
                        .filter(failure -> !failure.queue().equals(item.queue()))
                        .isPresent();
    }
}
