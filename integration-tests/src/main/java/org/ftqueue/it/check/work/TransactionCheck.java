package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Transaction;

/**
 * Of a transaction everything is seen or nothing: all if it was applied, nothing if it was refused. What it pushed is seen if
 * somebody gets or lists it, and what it acknowledged if nobody gets or deletes it any more.
 * Needs a history in which at the end no item was left.
 */
final class TransactionCheck {
    private final Leases leases;
    private final Records records;
    private final Map<Integer, WorkEvent> removed = new HashMap<>();

    private TransactionCheck(Leases leases, Records records) {
        this.leases = leases;
        this.records = records;
    }

    static List<String> violations(WorkHistory history, Leases leases, Records records) {
        TransactionCheck check = new TransactionCheck(leases, records);
        history.events().stream()
                .filter(WorkEvent::isApplied)
                .forEach(event -> event.steps(Acknowledge.class)
                        .forEach(step -> check.removed.put(leases.valueOf(step.lease()), event)));
        history.events().forEach(event -> records.deleted(event).forEach(value -> check.removed.put(value, event)));
        return history.events().stream()
                .filter(event -> event.operation() instanceof Transaction)
                .flatMap(event -> check.look(event).stream())
                .toList();
    }

    private List<String> look(WorkEvent event) {
        List<WorkOperation> seen = new ArrayList<>();
        List<WorkOperation> notSeen = new ArrayList<>();
        event.operation().steps().forEach(step -> {
            if (step instanceof Push push) {
                boolean there = push.values().stream()
                        .anyMatch(value -> !leases.of(value).isEmpty() || records.hasId(value));
                (there ? seen : notSeen).add(step);
            } else if (step instanceof Acknowledge acknowledge && isTelling(event, acknowledge.lease())) {
                (isSeen(event, acknowledge.lease()) ? seen : notSeen).add(step);
            }
        });
        boolean whole = event.isApplied() ? notSeen.isEmpty() : seen.isEmpty();
        if (whole || event.isUnknown() && notSeen.isEmpty()) {
            return List.of();
        }
        return List.of(
                "half a transaction: of " + event + (seen.isEmpty() ? " nothing" : " only " + seen) + " was seen");
    }

    /** Not where another request may have taken the item away, of which nobody knows the outcome. */
    private boolean isTelling(WorkEvent event, Lease lease) {
        return (event.isUnknown() || !leases.isMaybeSettled(lease)) && !records.isMaybeDeleted(leases.valueOf(lease));
    }

    /** Whether the item is gone, and nobody else has acknowledged or deleted it. */
    private boolean isSeen(WorkEvent event, Lease lease) {
        int value = leases.valueOf(lease);
        List<Lease> all = leases.of(value);
        WorkEvent by = removed.get(value);
        return all.get(all.size() - 1).equals(lease) && (by == null || by == event);
    }
}
