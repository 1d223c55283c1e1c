package org.ftqueue.it.check.work;

import java.util.List;
import org.ftqueue.it.check.ClientHistory;

/** Everything that was asked of some queues since they were made, and what was answered. */
public record WorkHistory(List<WorkEvent> events, List<Outage> outages, List<Stall> stalls)
        implements ClientHistory<WorkEvent> {

    public static final WorkHistory EMPTY = new WorkHistory(List.of(), List.of(), List.of());

    public WorkHistory {
        events = List.copyOf(events);
        outages = List.copyOf(outages);
        stalls = List.copyOf(stalls);
    }

    /** Returns it with these stalls instead of its own. */
    public WorkHistory with(List<Stall> others) {
        return new WorkHistory(events, outages, others);
    }
}
