package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Delete;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Take;

/**
 * Pushed = acknowledged + popped + deleted + purged, in all queues together: nothing is lost, invented, or stored again under its key.
 *
 * <p>To say so it needs a history in which every queue was purged at the end, which answers how many items were still there.
 */
final class ItemsCheck {
    private final Leases leases;
    private final Records records;
    private final Map<Integer, WorkEvent> pushed = new HashMap<>();
    private final Map<Integer, WorkEvent> maybePushed = new HashMap<>();
    private final Set<Integer> gone = new HashSet<>();
    private final Set<Integer> maybeGone = new HashSet<>();
    private final Map<String, WorkEvent> keys = new HashMap<>();
    private final Set<Integer> notPurged = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private long purged;

    private ItemsCheck(Leases leases, Records records) {
        this.leases = leases;
        this.records = records;
    }

    static Verdict verdict(WorkHistory history, Leases leases, Records records) {
        ItemsCheck check = new ItemsCheck(leases, records);
        history.events().stream()
                .filter(WorkEvent::isUnknown)
                .forEach(event -> event.operation().steps().forEach(step -> check.maybe(event, step)));
        for (WorkEvent event : history.inOrderOfPosition()) {
            event.given().forEach(delivery -> check.given(event, delivery));
            records.found(event).forEach(row -> check.requirePushed(event, row.value()));
            check.gone.addAll(records.deleted(event));
            if (event.isApplied()) {
                event.operation().steps().forEach(step -> check.applied(event, step));
            }
        }
        return check.notPurged.isEmpty()
                ? Verdict.of(check.balance())
                : new Verdict.Undecided("queue " + check.notPurged.iterator().next() + " was not purged at the end");
    }

    private void maybe(WorkEvent event, WorkOperation step) {
        if (step instanceof Push push) {
            push.values().forEach(value -> maybePushed.put(value, event));
        } else if (step instanceof Acknowledge acknowledge) {
            maybeGone.add(leases.valueOf(acknowledge.lease()));
        } else if (step instanceof Delete delete) {
            maybeGone.addAll(records.valuesOf(delete));
        }
    }

    private void given(WorkEvent event, Result.Delivery delivery) {
        notPurged.add(delivery.lease().queueId());
        requirePushed(event, delivery.value());
        if (((Take) event.operation()).leaseMillis() == 0) {
            gone.add(delivery.value());
        }
    }

    private void requirePushed(WorkEvent event, int value) {
        if (!pushed.containsKey(value) && !maybePushed.containsKey(value)) {
            violations.add("invented: " + event + " got " + value + ", which nobody has pushed");
        }
    }

    private void applied(WorkEvent event, WorkOperation step) {
        if (step instanceof Push push && event.number() != QueueCommand.STORED_BEFORE) {
            notPurged.add(push.queue());
            push.values().forEach(value -> pushed.put(value, event));
            push.key().ifPresent(key -> {
                WorkEvent before = keys.put(key, event);
                if (before != null) {
                    violations.add("stored again under its key: by " + before + " and by " + event);
                }
            });
        } else if (step instanceof Acknowledge acknowledge) {
            gone.add(leases.valueOf(acknowledge.lease()));
        } else if (step instanceof Purge purge) {
            notPurged.remove(purge.queue());
            purged += event.number();
        }
    }

    private List<String> balance() {
        List<WorkEvent> missing = pushed.entrySet().stream()
                .filter(entry -> !gone.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        long maybeTaken =
                maybeGone.stream().filter(value -> !gone.contains(value)).count();
        if (missing.size() > purged + maybeTaken) {
            violations.add("lost: of " + missing.size() + " items that nobody has acknowledged, popped or deleted only "
                    + (purged + maybeTaken) + " can have been purged; the first was pushed by " + missing.get(0));
        }
        long maybeThere = maybePushed.keySet().stream()
                .filter(value -> !gone.contains(value))
                .count();
        if (purged > missing.size() + maybeThere) {
            violations.add("invented: " + purged + " items were purged, but at most " + (missing.size() + maybeThere)
                    + " were there");
        }
        return violations;
    }
}
