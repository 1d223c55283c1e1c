package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Settlement;

/** At most one lease of an item is good: that of its last delivery, whose number is higher than any before. */
final class OneLeaseCheck {
    private OneLeaseCheck() {}

    private record Item(int queue, long number) {
        static Item of(Lease lease) {
            return new Item(lease.queueId(), lease.item());
        }
    }

    /** The last lease of an item, and who got it. */
    private record Holder(Lease lease, WorkEvent take) {}

    static List<String> violations(WorkHistory history) {
        List<String> violations = new ArrayList<>();
        Map<Item, Holder> holders = new HashMap<>();
        for (WorkEvent event : history.inOrderOfPosition()) {
            for (Result.Delivery delivery : event.given()) {
                Lease lease = delivery.lease();
                Holder before = holders.put(Item.of(lease), new Holder(lease, event));
                if (before != null && before.lease().delivery() >= lease.delivery()) {
                    violations.add("two good leases: " + before.take() + " and " + event + " got item "
                            + delivery.value() + " as delivery "
                            + before.lease().delivery() + " and "
                            + lease.delivery());
                }
            }
            if (event.isApplied()) {
                for (Settlement step : event.steps(Settlement.class)) {
                    Lease lease = step.lease();
                    Holder holder = holders.get(Item.of(lease));
                    if (holder != null && holder.lease().delivery() > lease.delivery()) {
                        violations.add("two good leases: " + event + " was applied, but the item was given to "
                                + holder.take());
                    }
                }
            }
        }
        return violations;
    }
}
