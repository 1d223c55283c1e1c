package org.ftqueue.internal.worker;

import java.util.List;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.WorkItem;

/**
 * The return of a job that has advanced, by a worker that stops. The item counts these returns, so that workers can tell them from the
 * uncounted deliveries that use up {@link Excuses} and lengthen delays. Thread-safe.
 */
public final class Handover {
    private static final String STOPS = "ftq.stops";

    private Handover() {}

    /** Returns how many of an item's uncounted deliveries were handovers. A move resets the deliveries, but not the checkpoint. */
    public static int countIn(Checkpoints stored, int uncounted) {
        String stops = stored.all().get(STOPS);
        return stops != null && stops.matches("[0-9]{1,9}")
                ? Math.max(0, Math.min(Integer.parseInt(stops), uncounted))
                : 0;
    }

    static QueueCommand of(WorkItem item) {
        return new QueueCommand.Transaction(List.of(
                new Checkpoint(item.lease(), STOPS, Integer.toString(item.handovers() + 1)),
                WorkRequests.untouched(item.lease())));
    }
}
