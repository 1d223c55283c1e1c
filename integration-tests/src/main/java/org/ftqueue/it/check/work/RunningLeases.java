package org.ftqueue.it.check.work;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Extend;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.Settlement;
import org.ftqueue.it.check.work.WorkOperation.Take;

/** Follows a history in its order, and tells which leases had certainly neither expired nor been settled when an event was executed. */
final class RunningLeases {
    private final Leases leases;
    private final Records records;

    /** By queue, and then by the value of the item. */
    private final Map<Integer, Map<Integer, Running>> running = new HashMap<>();

    /** @param since the take or the last extension */
    record Running(int value, WorkEvent since, long millis) {}

    RunningLeases(Leases leases, Records records) {
        this.leases = leases;
        this.records = records;
    }

    /** Returns the leases of this queue that ran at the event, which must not be earlier than the last one that was noted. */
    List<Running> in(int queue, WorkEvent event) {
        // Replicated time is never faster than the clock of the history.
        return of(queue).values().stream()
                .filter(lease -> lease.since().equals(event)
                        || event.returned() - lease.since().invoked() < TimeUnit.MILLISECONDS.toNanos(lease.millis()))
                .toList();
    }

    /** Notes one delivery of a take. */
    void given(WorkEvent take, Result.Delivery delivery) {
        end(delivery.value());
        begin(take, delivery.lease(), ((Take) take.operation()).leaseMillis());
    }

    /** Notes all that an event did, apart from deliveries. */
    void applied(WorkEvent event) {
        if (!event.isApplied()) {
            return;
        }
        for (Settlement step : event.steps(Settlement.class)) {
            end(leases.valueOf(step.lease()));
            if (step instanceof Extend extend) {
                begin(event, extend.lease(), extend.leaseMillis());
            }
        }
        records.deleted(event).forEach(this::end);
        event.steps(Purge.class).forEach(purge -> running.remove(purge.queue()));
    }

    private void begin(WorkEvent event, Lease lease, long millis) {
        int value = leases.valueOf(lease);
        if (millis > 0 && !leases.isMaybeSettled(lease) && !records.isMaybeDeleted(value)) {
            of(lease.queueId()).put(value, new Running(value, event, millis));
        }
    }

    private void end(int value) {
        running.values().forEach(ofQueue -> ofQueue.remove(value));
    }

    private Map<Integer, Running> of(int queue) {
        return running.computeIfAbsent(queue, unused -> new TreeMap<>());
    }
}
