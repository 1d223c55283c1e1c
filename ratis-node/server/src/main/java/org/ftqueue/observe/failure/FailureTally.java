package org.ftqueue.observe.failure;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem;

/** Counts failed jobs by queue, task and cause. Its memory is bounded by {@link #MAX_GROUPS}. Not thread-safe. */
public final class FailureTally {
    /** No group is evicted for a later one, so every count is exact. */
    public static final int MAX_GROUPS = 10_000;

    private record Key(Label queue, Cause cause) {}

    private final Map<Key, FailureGroup> groups = new LinkedHashMap<>();
    private long ungrouped;

    /** Counts an item of a listing of this queue, if it is a failed job. */
    public void add(Label queue, FailureSource source, QueuedItem item) {
        if (!source.has(item)) {
            return;
        }
        Key key = new Key(queue, Cause.of(item));
        if (groups.size() == MAX_GROUPS && !groups.containsKey(key)) {
            ungrouped++;
        } else {
            groups.computeIfAbsent(key, first -> new FailureGroup(queue, first.cause(), item.id()))
                    .add(source, item);
        }
    }

    /** Returns the groups, the largest first. */
    public List<FailureGroup> groups() {
        return groups.values().stream()
                .sorted(Comparator.comparingLong(group -> -group.total().count()))
                .toList();
    }

    /** Returns how many failed jobs are in no group, because there were too many causes. */
    public long ungrouped() {
        return ungrouped;
    }
}
