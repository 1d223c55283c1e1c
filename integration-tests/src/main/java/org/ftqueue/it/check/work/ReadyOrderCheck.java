package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.Retry;
import org.ftqueue.it.check.work.WorkOperation.Take;

/**
 * Ready items come in the order in which they were pushed, and from the first queue that has any. Looks only at items that
 * were ready for certain: pushed without a delay, released at once or retried, and given to somebody later. A dead letter
 * that is retried counts as pushed then, unless it has a group. A take passes over paused and throttled queues. An item with a group is ready
 * for certain only after a release, since it was the first of its group when it was delivered.
 */
final class ReadyOrderCheck {
    private final Leases leases;
    private final Records records;
    private final Pauses pauses;
    private final Paces paces;
    private final Map<Integer, Place> places = new HashMap<>();
    private final Map<Integer, TreeMap<Long, Integer>> ready = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private long arrivals;

    /** @param number smaller ones were pushed earlier */
    private record Place(int queue, long number) {}

    private ReadyOrderCheck(Leases leases, Records records, Pauses pauses, Paces paces) {
        this.leases = leases;
        this.records = records;
        this.pauses = pauses;
        this.paces = paces;
    }

    static List<String> violations(WorkHistory history, Leases leases, Records records, Pauses pauses, Paces paces) {
        ReadyOrderCheck check = new ReadyOrderCheck(leases, records, pauses, paces);
        for (WorkEvent event : history.inOrderOfPosition()) {
            if (event.operation() instanceof Take take) {
                check.taken(event, take);
            } else if (event.operation() instanceof Retry) {
                records.retried(event).forEach(row -> check.retried(event, row));
            } else if (event.isApplied()) {
                event.operation().steps().forEach(check::applied);
            }
        }
        return check.violations;
    }

    private void applied(WorkOperation step) {
        if (step instanceof Push push) {
            for (int value : push.values()) {
                arrive(push.queue(), value);
                if (push.delayMillis() == 0
                        && push.group().isEmpty()
                        && leases.first(push.queue(), value).isPresent()) {
                    setReady(push.queue(), value);
                }
            }
        } else if (step instanceof Release release
                && release.delayMillis() == 0
                && leases.next(release.lease()).isPresent()) {
            setReady(release.lease().queueId(), leases.valueOf(release.lease()));
        }
    }

    private void retried(WorkEvent event, Result.Row row) {
        int home = records.home(row.value());
        if (row.state() == ItemState.DEAD && records.group(row.value()).isEmpty()) {
            arrive(home, row.value());
        }
        if (records.group(row.value()).isEmpty()
                && leases.firstAfter(row.value(), event)
                        .filter(lease -> lease.queueId() == home)
                        .isPresent()) {
            setReady(home, row.value());
        }
    }

    /** An item has no known place if a retry with an unknown outcome may have given it another. */
    private void arrive(int queue, int value) {
        if (records.group(value).isPresent() ? records.keepsPlace(value) : !records.isMaybeRetried(value)) {
            places.put(value, new Place(queue, arrivals++));
        }
    }

    /** Dead letters have other places than they had before, of which nothing is known. */
    private void setReady(int queue, int value) {
        Place place = places.get(value);
        if (place != null && place.queue() == queue) {
            ready(queue).put(place.number(), value);
        }
    }

    private TreeMap<Long, Integer> ready(int queue) {
        return ready.computeIfAbsent(queue, unused -> new TreeMap<>());
    }

    private void taken(WorkEvent event, Take take) {
        List<Result.Delivery> given = event.given();
        if (given.isEmpty() && !event.answer().result().equals(new Result.Rejected(Reason.QUEUE_EMPTY))) {
            return;
        }
        int from = given.isEmpty() ? 0 : given.get(0).lease().queueId();
        long last = -1;
        for (Result.Delivery delivery : given) {
            Place place = places.get(delivery.value());
            if (place != null && place.queue() == from) {
                ready(from).remove(place.number());
                if (place.number() < last) {
                    violations.add("order: " + event + " got item " + delivery.value() + " behind a later one");
                }
                last = Math.max(last, place.number());
            }
        }
        for (int queue : take.queues()) {
            TreeMap<Long, Integer> left = ready(queue);
            boolean here = queue == from;
            boolean delivers = !pauses.mayBePaused(queue, event) && !paces.mayThrottle(queue, event);
            if (!left.isEmpty() && (here ? left.firstKey() < last : delivers)) {
                violations.add("order: " + event + " passed over item "
                        + left.firstEntry().getValue() + ", which was ready");
            }
            if (here) {
                return;
            }
        }
    }
}
