package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Extend;

/** A queue that has as many leased items as it may delivers nothing, and lets no expired lease run again. */
final class MaxLeasedCheck {
    private final Leases leases;
    private final Paces paces;
    private final RunningLeases running;
    private final List<String> violations = new ArrayList<>();

    private MaxLeasedCheck(Leases leases, Records records, Paces paces) {
        this.leases = leases;
        this.paces = paces;
        this.running = new RunningLeases(leases, records);
    }

    /** Returns one line for each violation. A history must not lower a limit below the leases that run. */
    static List<String> violations(WorkHistory history, Leases leases, Records records, Paces paces) {
        MaxLeasedCheck check = new MaxLeasedCheck(leases, records, paces);
        for (WorkEvent event : history.inOrderOfPosition()) {
            for (Result.Delivery delivery : event.given()) {
                check.requireFreeLease(event, delivery.lease());
                check.running.given(event, delivery);
            }
            if (event.isApplied()) {
                event.steps(Extend.class).forEach(extend -> check.requireFreeLease(event, extend.lease()));
            }
            check.running.applied(event);
        }
        return check.violations;
    }

    private void requireFreeLease(WorkEvent event, Lease lease) {
        int most = paces.before(lease.queueId(), event).maxLeased();
        if (most == 0) {
            return;
        }
        List<Integer> others = running.in(lease.queueId(), event).stream()
                .map(RunningLeases.Running::value)
                .filter(value -> value != leases.valueOf(lease))
                .toList();
        if (others.size() >= most) {
            violations.add("more than " + most + " leased: " + event + " leased item " + leases.valueOf(lease)
                    + " beside " + others);
        }
    }
}
