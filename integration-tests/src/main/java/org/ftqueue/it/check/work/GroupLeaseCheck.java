package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.it.check.Result;

/** A queue delivers no item of a group while another item of that group is leased there. */
final class GroupLeaseCheck {
    private GroupLeaseCheck() {}

    /** Returns one line for each violation. */
    static List<String> violations(WorkHistory history, Leases leases, Records records) {
        List<String> violations = new ArrayList<>();
        RunningLeases running = new RunningLeases(leases, records);
        for (WorkEvent event : history.inOrderOfPosition()) {
            for (Result.Delivery delivery : event.given()) {
                Optional<String> group = records.group(delivery.value());
                if (group.isPresent()) {
                    running.in(delivery.lease().queueId(), event).stream()
                            .filter(other -> other.value() != delivery.value()
                                    && records.group(other.value()).equals(group))
                            .forEach(other -> violations.add("two of group " + group.get() + " at once: " + event
                                    + " got item " + delivery.value() + " while item " + other.value()
                                    + " was leased by " + other.since()));
                }
                running.given(event, delivery);
            }
            running.applied(event);
        }
        return violations;
    }
}
