package org.ftqueue.spring;

import io.micrometer.observation.Observation;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.ftqueue.client.WorkItem;

/**
 * Keeps the observation of each attempt for the log. The worker learns an attempt's outcome on another thread, after the handler has
 * ended, and its line should still have the trace id. Thread-safe.
 */
final class JobScopes {
    /** Weak, since an attempt that succeeds logs nothing. */
    private final Map<WorkItem, Observation> observations = Collections.synchronizedMap(new WeakHashMap<>());

    void add(WorkItem item, Observation started) {
        if (!started.isNoop()) {
            observations.put(item, started);
        }
    }

    /** Writes a line in the scope of the item's attempt. */
    void log(WorkItem item, Runnable line) {
        Observation.tryScoped(observations.get(item), line);
    }

    /** Also forgets the observation, whose error may refer to the item. */
    void logLast(WorkItem item, Runnable line) {
        Observation.tryScoped(observations.remove(item), line);
    }
}
