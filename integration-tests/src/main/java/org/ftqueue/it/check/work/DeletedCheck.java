package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.it.check.work.WorkOperation.Settlement;

/** A deleted item is never delivered, listed, deleted or retried again, and its last lease is lost. */
final class DeletedCheck {
    private DeletedCheck() {}

    /** Returns one line for each violation. */
    static List<String> violations(WorkHistory history, Leases leases, Records records) {
        List<String> violations = new ArrayList<>();
        Map<Integer, WorkEvent> deleted = new HashMap<>();
        for (WorkEvent event : history.inOrderOfPosition()) {
            List<Integer> present = new ArrayList<>();
            event.given().forEach(delivery -> present.add(delivery.value()));
            records.found(event).forEach(row -> present.add(row.value()));
            if (event.isApplied()) {
                event.steps(Settlement.class).forEach(step -> present.add(leases.valueOf(step.lease())));
            }
            for (int value : present) {
                WorkEvent deletion = deleted.get(value);
                if (deletion != null) {
                    violations.add("deleted and still there: " + event + " found item " + value + " after " + deletion);
                }
            }
            records.deleted(event).forEach(value -> deleted.putIfAbsent(value, event));
        }
        return violations;
    }
}
