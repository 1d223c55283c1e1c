package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Settlement;

/**
 * Once a queue has delivered an item of a group, the earlier items of that group have left it: none is delivered or settled there any
 * more. Earlier is what has a lower number in the queue, and also what was pushed earlier. A dead letter has not left: it keeps its
 * place until it is deleted or consumed. No group stays blocked until the queue is purged at the end.
 */
final class GroupOrderCheck {
    private final Leases leases;
    private final Records records;

    /** When each item joined its group in the queue of its push, if that is known. Lower is earlier. */
    private final Map<Integer, Long> arrivals = new HashMap<>();

    private final Map<Line, Delivered> last = new HashMap<>();

    /** The last delivery of an item with a known arrival. */
    private final Map<Line, Delivered> lastKnown = new HashMap<>();

    private final List<String> violations = new ArrayList<>();
    private long nextArrival;

    private record Line(int queue, String group) {}

    /** @param arrival -1 if it is not known */
    private record Delivered(WorkEvent take, int value, long number, long arrival) {}

    private GroupOrderCheck(Leases leases, Records records) {
        this.leases = leases;
        this.records = records;
    }

    /** Returns one line for each violation. */
    static List<String> violations(WorkHistory history, Leases leases, Records records) {
        GroupOrderCheck check = new GroupOrderCheck(leases, records);
        for (WorkEvent event : history.inOrderOfPosition()) {
            event.given().forEach(delivery -> check.given(event, delivery.value(), delivery.lease()));
            if (event.isApplied()) {
                event.steps(Push.class).forEach(push -> push.values().forEach(check::arrive));
                records.found(event).forEach(row -> check.found(event, row));
                event.steps(Settlement.class).forEach(step -> check.settled(event, step.lease()));
                event.steps(Purge.class).forEach(purge -> check.purged(event, purge.queue()));
            }
        }
        return check.violations;
    }

    private void arrive(int value) {
        if (records.keepsPlace(value)) {
            arrivals.putIfAbsent(value, nextArrival++);
        }
    }

    private void found(WorkEvent event, Result.Row row) {
        if (row.state() == ItemState.DEAD && records.groupsAreHeld()) {
            long arrival = arrivals.getOrDefault(row.value(), Long.MAX_VALUE);
            records.group(row.value())
                    .map(group -> new Line(records.home(row.value()), group))
                    .ifPresent(line -> {
                        Delivered last = lastKnown.get(line);
                        if (last != null && last.arrival() > arrival) {
                            overtaken(line, event + " still found the dead letter " + row.value(), last);
                        }
                    });
        }
    }

    /** The lease of an item that has returned to its place has a later number. */
    private boolean hasNumberOfPlace(Line line, int value) {
        return line.queue() != records.home(value) || !records.mayReturnToGroup(value);
    }

    private Optional<Line> line(int value, Lease lease) {
        return records.group(value).map(group -> new Line(lease.queueId(), group));
    }

    private void given(WorkEvent event, int value, Lease lease) {
        line(value, lease).ifPresent(line -> {
            long arrival = line.queue() == records.home(value) ? arrivals.getOrDefault(value, -1L) : -1;
            Delivered now = new Delivered(event, value, lease.item(), arrival);
            Delivered before = hasNumberOfPlace(line, value) ? last.put(line, now) : null;
            Delivered knownBefore = arrival < 0 ? null : lastKnown.put(line, now);
            if (before != null && before.number() > now.number()) {
                overtaken(line, event + " got item " + value, before);
            } else if (knownBefore != null && knownBefore.arrival() > arrival) {
                overtaken(line, event + " got item " + value, knownBefore);
            }
        });
    }

    private void settled(WorkEvent event, Lease lease) {
        int value = leases.valueOf(lease);
        line(value, lease).ifPresent(line -> {
            Delivered later = last.get(line);
            if (later != null && later.number() > lease.item() && hasNumberOfPlace(line, value)) {
                overtaken(line, event + " still found item " + value, later);
            }
        });
    }

    private void overtaken(Line line, String what, Delivered later) {
        violations.add("group " + line.group() + " out of order: " + what + " after " + later.take()
                + " got the later item " + later.value());
    }

    private void purged(WorkEvent event, int queue) {
        if (event.number() > 0 && last.keySet().stream().anyMatch(line -> line.queue() == queue)) {
            violations.add(
                    "never delivered: " + event + " found items in a queue with groups, which was drained before");
        }
    }
}
