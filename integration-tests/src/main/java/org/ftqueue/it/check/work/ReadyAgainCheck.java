package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Delete;
import org.ftqueue.it.check.work.WorkOperation.Extend;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Reject;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.Retry;
import org.ftqueue.it.check.work.WorkOperation.Take;

/**
 * What nobody settles is ready again when its lease is over, at most 2 s and the time without a leader later; so is what was
 * delayed. It was not if somebody else who asked then got nothing or an item behind it, while its queue was not paused. A throttled
 * queue may answer nothing, and a delayed push may wait for its group.
 */
final class ReadyAgainCheck {
    private static final long LATEST_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Leases leases;
    private final Records records;
    private final Pauses pauses;
    private final Paces paces;
    private final Outages outages;
    private final Map<Integer, Unready> unready = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    /** @param next the lease under which somebody got the item afterwards, if somebody did */
    private record Unready(WorkEvent since, long millis, int queue, Optional<Lease> next) {}

    private ReadyAgainCheck(Leases leases, Records records, Pauses pauses, Paces paces, Outages outages) {
        this.leases = leases;
        this.records = records;
        this.pauses = pauses;
        this.paces = paces;
        this.outages = outages;
    }

    static List<String> violations(
            WorkHistory history, Leases leases, Records records, Pauses pauses, Paces paces, Outages outages) {
        ReadyAgainCheck check = new ReadyAgainCheck(leases, records, pauses, paces, outages);
        for (WorkEvent event : history.inOrderOfPosition()) {
            if (event.operation() instanceof Take take) {
                check.taken(event, take);
            } else if (event.isApplied()) {
                event.operation().steps().forEach(step -> check.applied(event, step));
            }
        }
        return check.violations;
    }

    private void applied(WorkEvent event, WorkOperation step) {
        if (step instanceof Push push && push.delayMillis() > 0 && push.group().isEmpty()) {
            for (int value : push.values()) {
                Optional<Lease> first = leases.first(push.queue(), value);
                unready.put(value, new Unready(event, push.delayMillis(), push.queue(), first));
            }
        } else if (step instanceof Extend extend) {
            setUnready(event, extend.lease(), extend.leaseMillis());
        } else if (step instanceof Release release) {
            setUnready(event, release.lease(), release.delayMillis());
        } else if (step instanceof Acknowledge || step instanceof Reject) {
            unready.remove(leases.valueOf(((WorkOperation.Settlement) step).lease()));
        } else if (step instanceof Purge purge && event.number() > 0) {
            purged(event, purge);
        } else if (step instanceof Delete) {
            records.deleted(event).forEach(unready::remove);
        } else if (step instanceof Retry) {
            records.returned(event).forEach(unready::remove);
        }
    }

    private void setUnready(WorkEvent since, Lease lease, long millis) {
        unready.put(leases.valueOf(lease), new Unready(since, millis, lease.queueId(), leases.next(lease)));
    }

    private void taken(WorkEvent event, Take take) {
        List<Result.Delivery> given = event.given();
        for (Result.Delivery delivery : given) {
            unready.remove(delivery.value());
        }
        if (!given.isEmpty() || event.answer().result().equals(new Result.Rejected(Reason.QUEUE_EMPTY))) {
            unready.forEach((value, item) -> {
                if (item.next().isPresent()
                        && passedOver(item, take, given)
                        && !mayBeThrottled(item.queue(), event)
                        && isOverdue(item, event)
                        && !pauses.mayBePaused(item.queue(), event)) {
                    violations.add("not ready again: " + event + " did not get item " + value + ", of which "
                            + item.since() + " was the last that happened");
                }
            });
        }
        if (take.leaseMillis() > 0) {
            given.forEach(delivery -> setUnready(event, delivery.lease(), take.leaseMillis()));
        }
    }

    private boolean mayBeThrottled(int queue, WorkEvent take) {
        return paces.mayThrottle(queue, take)
                && take.given().stream().noneMatch(delivery -> delivery.lease().queueId() == queue);
    }

    /** Whether a take that got this would have got the item, had it been ready. */
    private boolean passedOver(Unready item, Take take, List<Result.Delivery> given) {
        int place = take.queues().indexOf(item.queue());
        if (place < 0 || given.isEmpty()) {
            return place >= 0;
        }
        Result.Delivery delivery = given.get(given.size() - 1);
        Lease last = delivery.lease();
        return last.queueId() == item.queue()
                ? last.item() > item.next().orElseThrow().item() && !records.mayReturnToGroup(delivery.value())
                : take.queues().indexOf(last.queueId()) > place;
    }

    private boolean isOverdue(Unready item, WorkEvent event) {
        long from = item.since().returned();
        long late = event.invoked() - from - TimeUnit.MILLISECONDS.toNanos(item.millis()) - LATEST_NANOS;
        return late > 0 && late > outages.atMost(from, event.invoked());
    }

    /** Whoever drains a queue waits for leases to end before it throws away what is left. */
    private void purged(WorkEvent event, Purge purge) {
        unready.forEach((value, item) -> {
            if (item.queue() == purge.queue() && item.next().isEmpty() && isOverdue(item, event)) {
                violations.add("never ready again: " + event + " threw items away, perhaps " + value + ", of which "
                        + item.since() + " was the last that happened");
            }
        });
    }
}
