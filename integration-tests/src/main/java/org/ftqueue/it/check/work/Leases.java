package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Position;
import org.ftqueue.it.check.Result;

/**
 * All leases of a history. Deliveries are counted, so the next lease of an item tells that it stayed where it was meanwhile, and
 * that nobody got it of whom nothing is known.
 */
final class Leases {
    private final Map<Lease, Integer> valueOf = new HashMap<>();
    private final Map<Integer, List<Lease>> of = new HashMap<>();
    private final Map<Lease, Position> givenAt = new HashMap<>();
    private final Set<Lease> maybeSettled = new HashSet<>();

    Leases(WorkHistory history) {
        for (WorkEvent event : history.inOrderOfPosition()) {
            for (Result.Delivery delivery : event.given()) {
                valueOf.put(delivery.lease(), delivery.value());
                givenAt.put(delivery.lease(), event.answer().position());
                of.computeIfAbsent(delivery.value(), unused -> new ArrayList<>())
                        .add(delivery.lease());
            }
        }
        history.events().stream()
                .filter(WorkEvent::isUnknown)
                .flatMap(event -> event.steps(WorkOperation.Settlement.class).stream())
                .forEach(step -> maybeSettled.add(step.lease()));
    }

    int valueOf(Lease lease) {
        return valueOf.get(lease);
    }

    /** In the order in which they were given. */
    List<Lease> of(int value) {
        return of.getOrDefault(value, List.of());
    }

    /** Returns the item's first lease after this answered event, unless a take with an unknown outcome got the one before it. */
    Optional<Lease> firstAfter(int value, WorkEvent event) {
        return of(value).stream()
                .filter(lease -> givenAt.get(lease).compareTo(event.answer().position()) > 0)
                .findFirst()
                .filter(lease -> lease.delivery() == 1
                        || valueOf.containsKey(new Lease(lease.queueId(), lease.item(), lease.delivery() - 1)));
    }

    /** Whether somebody wanted to settle this lease and never heard what came of it. */
    boolean isMaybeSettled(Lease lease) {
        return maybeSettled.contains(lease);
    }

    /** The first lease of what was pushed to this queue. */
    Optional<Lease> first(int queue, int value) {
        return of(value).stream()
                .filter(lease -> lease.queueId() == queue && lease.delivery() == 1)
                .findFirst();
    }

    /** The lease of the same item that was given after this one. */
    Optional<Lease> next(Lease lease) {
        return Optional.of(new Lease(lease.queueId(), lease.item(), lease.delivery() + 1))
                .filter(valueOf::containsKey);
    }
}
