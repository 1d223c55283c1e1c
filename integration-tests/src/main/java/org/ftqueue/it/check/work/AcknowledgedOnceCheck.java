package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Take;

/** No item is acknowledged twice, or given out, listed, deleted or retried once it was acknowledged. */
final class AcknowledgedOnceCheck {
    private AcknowledgedOnceCheck() {}

    static List<String> violations(WorkHistory history, Leases leases, Records records) {
        List<String> violations = new ArrayList<>();
        Map<Integer, WorkEvent> done = new HashMap<>();
        for (WorkEvent event : history.inOrderOfPosition()) {
            for (Result.Delivery delivery : event.given()) {
                WorkEvent before = done.get(delivery.value());
                if (before != null) {
                    violations.add("came again: " + event + " after " + before);
                } else if (((Take) event.operation()).leaseMillis() == 0) {
                    done.put(delivery.value(), event);
                }
            }
            for (Result.Row row : records.found(event)) {
                WorkEvent before = done.get(row.value());
                if (before != null) {
                    violations.add("still there: " + event + " found item " + row.value() + " after " + before);
                }
            }
            if (event.isApplied()) {
                for (Acknowledge step : event.steps(Acknowledge.class)) {
                    WorkEvent before = done.put(leases.valueOf(step.lease()), event);
                    if (before != null) {
                        violations.add("acknowledged twice: by " + before + " and by " + event);
                    }
                }
            }
        }
        return violations;
    }
}
