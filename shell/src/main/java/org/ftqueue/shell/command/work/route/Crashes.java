package org.ftqueue.shell.command.work.route;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.api.ItemId;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;

/** Counts for each job how often the whole application went down during its requests. The worker runs it alone after two. Thread-safe. */
final class Crashes {
    private static final int BESIDE_OTHERS = 2;
    private static final int MOST_REMEMBERED = 2 * WorkOptions.MAX_PARALLEL;

    /** The oldest is first. */
    private final Map<ItemId, Integer> counts = new LinkedHashMap<>();

    synchronized int of(WorkItem item) {
        return counts.getOrDefault(item.id(), 0);
    }

    /** Returns whether the job was in a further crash after it began to run alone. */
    boolean crashedAlone(WorkItem item) {
        return of(item) > BESIDE_OTHERS;
    }

    synchronized void add(WorkItem item) {
        counts.merge(item.id(), 1, Integer::sum);
        if (counts.size() > MOST_REMEMBERED) {
            counts.remove(counts.keySet().iterator().next());
        }
    }

    /** Notes that the job has got an outcome. */
    synchronized void clear(WorkItem item) {
        counts.remove(item.id());
    }
}
