package org.ftqueue.observe.failure;

import java.util.EnumMap;
import java.util.Map;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem;

/** The failed jobs of one queue that have the same task and cause. It keeps counts, and no jobs. Not thread-safe. */
public final class FailureGroup {
    private final Label queue;
    private final Cause cause;
    private final ItemId exampleId;
    private final Map<FailureSource, Counted> counts = new EnumMap<>(FailureSource.class);

    FailureGroup(Label queue, Cause cause, ItemId exampleId) {
        this.queue = queue;
        this.cause = cause;
        this.exampleId = exampleId;
    }

    void add(FailureSource source, QueuedItem job) {
        counts.merge(source, Counted.of(job), Counted::plus);
    }

    /** Returns the queue that was listed. */
    public Label queue() {
        return queue;
    }

    public Cause cause() {
        return cause;
    }

    /** Returns the first job that was counted. */
    public ItemId exampleId() {
        return exampleId;
    }

    /** Returns the jobs of one listing. */
    public Counted in(FailureSource source) {
        return counts.getOrDefault(source, Counted.NONE);
    }

    /** Returns the jobs of all listings. */
    public Counted total() {
        return counts.values().stream().reduce(Counted.NONE, Counted::plus);
    }

    /** Returns the test that finds the counted jobs in a second pass over a listing. */
    public FailureSelection selection(FailureSource source) {
        return new FailureSelection(source, cause.id(), in(source).lastAt());
    }
}
