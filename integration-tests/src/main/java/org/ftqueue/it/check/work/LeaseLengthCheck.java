package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Extend;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Reject;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.Retry;
import org.ftqueue.it.check.work.WorkOperation.Take;

/** No lease and no delay ends early. An outage counts only for the delay of a push. A retry ends a delay, but no lease. */
final class LeaseLengthCheck {
    private final Leases leases;
    private final Records records;
    private final Outages outages;
    private final Map<Integer, NotBefore> unready = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    /**
     * An item is not given out for so long.
     *
     * @param lease      that runs; none for a delay
     * @param anotherToo whether it must not appear in a dead-letter queue either
     * @param ofPush     whether it is the delay of a push
     */
    private record NotBefore(
            WorkEvent since, long millis, Optional<Lease> lease, int queue, boolean anotherToo, boolean ofPush) {
        NotBefore(WorkEvent since, long millis, Optional<Lease> lease, int queue, boolean anotherToo) {
            this(since, millis, lease, queue, anotherToo, false);
        }
    }

    private LeaseLengthCheck(Leases leases, Records records, Outages outages) {
        this.leases = leases;
        this.records = records;
        this.outages = outages;
    }

    static List<String> violations(WorkHistory history, Leases leases, Records records, Outages outages) {
        LeaseLengthCheck check = new LeaseLengthCheck(leases, records, outages);
        for (WorkEvent event : history.inOrderOfPosition()) {
            event.given().forEach(delivery -> check.given(event, delivery));
            if (event.isApplied()) {
                event.operation().steps().forEach(step -> check.applied(event, step));
            }
        }
        return check.violations;
    }

    private void given(WorkEvent event, Result.Delivery delivery) {
        Lease lease = delivery.lease();
        long millis = ((Take) event.operation()).leaseMillis();
        NotBefore before =
                unready.put(delivery.value(), new NotBefore(event, millis, Optional.of(lease), lease.queueId(), true));
        if (before == null
                || !before.anotherToo() && before.queue() != lease.queueId()
                || before.lease().filter(leases::isMaybeSettled).isPresent()
                || records.isMaybeRetried(delivery.value()) && before.lease().isEmpty()) {
            return;
        }
        long from = before.since().invoked();
        long passed = event.returned() - from - (before.ofPush() ? 0 : outages.atLeast(from, event.returned()));
        if (passed < TimeUnit.MILLISECONDS.toNanos(before.millis())) {
            violations.add("too early: " + event + " got item " + delivery.value() + " at most "
                    + TimeUnit.NANOSECONDS.toMillis(passed) + " ms after " + before.since()
                    + (before.ofPush() ? "" : ", outages left out"));
        }
    }

    private void applied(WorkEvent event, WorkOperation step) {
        if (step instanceof Push push) {
            push.values()
                    .forEach(value -> unready.put(
                            value,
                            new NotBefore(event, push.delayMillis(), Optional.empty(), push.queue(), false, true)));
        } else if (step instanceof Extend extend) {
            Lease lease = extend.lease();
            unready.put(
                    leases.valueOf(lease),
                    new NotBefore(event, extend.leaseMillis(), Optional.of(lease), lease.queueId(), true));
        } else if (step instanceof Release release) {
            // After its last delivery an item moves at once.
            unready.put(
                    leases.valueOf(release.lease()),
                    new NotBefore(
                            event,
                            release.delayMillis(),
                            Optional.empty(),
                            release.lease().queueId(),
                            false));
        } else if (step instanceof Acknowledge || step instanceof Reject) {
            unready.remove(leases.valueOf(((WorkOperation.Settlement) step).lease()));
        } else if (step instanceof Retry) {
            for (Result.Row row : records.retried(event)) {
                unready.computeIfPresent(
                        row.value(), (value, before) -> before.lease().isEmpty() ? null : before);
            }
        }
    }
}
