package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private final Map<Lease, WorkEvent> ended = new HashMap<>();
    private final Map<Integer, Lease> latest = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private SettlementCheck(Leases leases) {
        this.leases = leases;
    }

    static List<String> violations(WorkHistory history, Leases leases) {
        SettlementCheck check = new SettlementCheck(leases);
        for (WorkEvent event : history.inOrderOfPosition()) {
            event.given().forEach(delivery -> check.latest.put(delivery.value(), delivery.lease()));
            List<Settlement> settlements = event.steps(Settlement.class);
            if (event.isApplied()) {
                settlements.forEach(settlement -> check.applied(event, settlement));
            } else if (settlements.size() == 1
                    && event.answer().result().equals(new Result.Rejected(Reason.LEASE_LOST))) {
                check.refused(event, settlements.get(0).lease());
            }
        }
        return check.violations;
    }

    private void applied(WorkEvent event, Settlement settlement) {
        WorkEvent before = ended.get(settlement.lease());
        if (before != null) {
            violations.add("settled twice: " + event + " was applied after " + before);
        } else if (!(settlement instanceof Extend)) {
            ended.put(settlement.lease(), event);
        }
    }

    /** The item was there, and its next delivery was another worker's later: so nobody had taken the lease away. */
    private void refused(WorkEvent event, Lease lease) {
        if (!ended.containsKey(lease)
                && lease.equals(latest.get(leases.valueOf(lease)))
                && leases.next(lease).isPresent()
                && !leases.isMaybeSettled(lease)) {
            violations.add("a good lease was refused: " + event);
        }
    }
}
