package org.ftqueue.it.check.work;

import java.util.List;
import org.ftqueue.it.check.ClientHistory;

/** Everything that was asked of some queues since they were made, and what was answered. */
public record WorkHistory(List<WorkEvent> events, List<Outage> outages) implements ClientHistory<WorkEvent> {

    public static final WorkHistory EMPTY = new WorkHistory(List.of(), List.of());

    public WorkHistory {
        events = List.copyOf(events);
        outages = List.copyOf(outages);
    }
}
