package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.ListItems;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.Take;

/**
 * A retry moves a dead letter to its queue once. The item is no dead letter until it is delivered from there, as delivery 1. Until the
 * next retry, that queue delivers it under one number only, and not at all once it is a dead letter again.
 */
final class RetriedCheck {
    private final Records records;

    /** When the first take with an unknown outcome was invoked. From then on, an item may have had a delivery that nobody saw. */
    private final long unseenTakesSinceNanos;

    /** The retry of each item that was not delivered or deleted since. */
    private final Map<Integer, WorkEvent> waiting = new HashMap<>();

    private final Map<Integer, Redelivered> redelivered = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    /** The last retry of an item, and its last lease since. */
    private record Redelivered(WorkEvent retry, Lease lease) {}

    private RetriedCheck(WorkHistory history, Records records) {
        this.records = records;
        this.unseenTakesSinceNanos = history.events().stream()
                .filter(event -> event.isUnknown() && event.operation() instanceof Take)
                .mapToLong(WorkEvent::invoked)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns one line for each violation. */
    static List<String> violations(WorkHistory history, Records records) {
        RetriedCheck check = new RetriedCheck(history, records);
        for (WorkEvent event : history.inOrderOfPosition()) {
            event.given().forEach(delivery -> check.given(event, delivery.value(), delivery.lease()));
            records.found(event).forEach(row -> check.found(event, row));
            records.deleted(event).forEach(check.waiting::remove);
            records.returned(event).forEach(value -> check.waiting.put(value, event));
            if (event.operation() instanceof Purge purge && event.isApplied()) {
                check.purged(event, purge.queue());
            }
        }
        return check.violations;
    }

    private void given(WorkEvent event, int value, Lease lease) {
        boolean atHome = lease.queueId() == records.home(value);
        WorkEvent retry = waiting.remove(value);
        if (retry != null) {
            if (!atHome) {
                violations.add("still a dead letter: " + event + " got item " + value + " after " + retry);
            } else if (lease.delivery() != 1 && event.returned() < unseenTakesSinceNanos) {
                violations.add("deliveries kept: " + event + " got item " + value + " first after " + retry);
            }
            redelivered.put(value, new Redelivered(retry, lease));
            return;
        }
        Redelivered before = redelivered.get(value);
        if (before != null) {
            boolean samePlace = lease.queueId() == before.lease().queueId()
                    && lease.item() == before.lease().item();
            if (atHome && !samePlace && !records.isMaybeRetried(value)) {
                violations.add("came twice: " + event + " got item " + value + ", which was delivered as "
                        + before.lease() + " after " + before.retry());
            }
            redelivered.put(value, new Redelivered(before.retry(), lease));
        }
    }

    private void found(WorkEvent event, Result.Row row) {
        WorkEvent retry = waiting.get(row.value());
        boolean elsewhere = event.operation() instanceof ListItems list && list.queue() != records.home(row.value());
        if (retry != null && (row.state() == ItemState.DEAD || elsewhere)) {
            violations.add("still a dead letter: " + event + " found item " + row.value() + " after " + retry);
        }
    }

    private void purged(WorkEvent event, int queue) {
        List<Integer> values = waiting.keySet().stream()
                .filter(value -> records.home(value) == queue)
                .toList();
        for (int value : values) {
            WorkEvent retry = waiting.remove(value);
            if (event.number() == 0 && !records.isMaybeDeleted(value)) {
                violations.add("never came: item " + value + " was neither delivered nor deleted between " + retry
                        + " and " + event);
            }
        }
    }
}
