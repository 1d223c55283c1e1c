package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Extend;
import org.ftqueue.it.check.work.WorkOperation.Settlement;

/**
 * A lease can be used up once, and whoever has the good one can use it: neither repeated nor late settlements by others change
 * that.
 */
final class SettlementCheck {
    private final Leases leases;
    private final Paces paces;
    private final Map<Lease, WorkEvent> ended = new HashMap<>();
    private final Map<Integer, Lease> latest = new HashMap<>();

    /** The earliest moment at which the last lease of each item can have expired, in nanoseconds. */
    private final Map<Integer, Long> expiresNanos = new HashMap<>();

    private final List<String> violations = new ArrayList<>();

    private SettlementCheck(Leases leases, Paces paces) {
        this.leases = leases;
        this.paces = paces;
    }

    static List<String> violations(WorkHistory history, Leases leases, Paces paces) {
        SettlementCheck check = new SettlementCheck(leases, paces);
        for (WorkEvent event : history.inOrderOfPosition()) {
            for (Result.Delivery delivery : event.given()) {
                check.latest.put(delivery.value(), delivery.lease());
                check.runs(delivery.value(), event, ((WorkOperation.Take) event.operation()).leaseMillis());
            }
            List<Settlement> settlements = event.steps(Settlement.class);
            if (event.isApplied()) {
                settlements.forEach(settlement -> check.applied(event, settlement));
            } else if (settlements.size() == 1
                    && event.answer().result().equals(new Result.Rejected(Reason.LEASE_LOST))) {
                check.refused(event, settlements.get(0));
            }
        }
        return check.violations;
    }

    private void applied(WorkEvent event, Settlement settlement) {
        WorkEvent before = ended.get(settlement.lease());
        if (before != null) {
            violations.add("settled twice: " + event + " was applied after " + before);
        } else if (settlement instanceof Extend extend) {
            runs(leases.valueOf(extend.lease()), event, extend.leaseMillis());
        } else {
            ended.put(settlement.lease(), event);
        }
    }

    private void runs(int value, WorkEvent since, long millis) {
        expiresNanos.put(value, since.invoked() + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private boolean mayHaveExpired(Lease lease, WorkEvent event) {
        return expiresNanos.getOrDefault(leases.valueOf(lease), 0L) <= event.returned();
    }

    /** The item was there, and its next delivery was another worker's later: so nobody had taken the lease away. */
    private void refused(WorkEvent event, Settlement settlement) {
        Lease lease = settlement.lease();
        // At its limit on leased items, a queue extends no expired lease.
        boolean excused = settlement instanceof Extend
                && paces.before(lease.queueId(), event).maxLeased() > 0
                && mayHaveExpired(lease, event);
        if (!excused
                && !ended.containsKey(lease)
                && lease.equals(latest.get(leases.valueOf(lease)))
                && leases.next(lease).isPresent()
                && !leases.isMaybeSettled(lease)) {
            violations.add("a good lease was refused: " + event);
        }
    }
}
