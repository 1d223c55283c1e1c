package org.ftqueue.it.check;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Judges the items of one schedule with an interval. All nodes must have had the same clock, and it must not have jumped. */
public final class ScheduleCheck {
    private ScheduleCheck() {}

    /** One item that the schedule has pushed. */
    public record Pushed(String id, Instant due, Instant pushedAt) {}

    /**
     * Returns one line for each violation.
     *
     * @param items   all of them, in the order of their queue
     * @param counted the pushes that a listing showed, with {@code lastDue} as the last due time
     */
    public static List<String> violations(List<Pushed> items, long intervalMillis, long counted, Instant lastDue) {
        List<String> violations = new ArrayList<>();
        Map<Instant, String> ids = new HashMap<>();
        Instant previous = Instant.MIN;
        for (Pushed item : items) {
            String first = ids.putIfAbsent(item.due(), item.id());
            if (first != null) {
                violations.add("a schedule fired twice for " + item.due() + ": items " + first + " and " + item.id());
            } else if (item.due().isBefore(previous)) {
                violations.add("a schedule fired for " + item.due() + " after it had fired for " + previous);
            } else if (item.due().toEpochMilli() % intervalMillis != 0) {
                violations.add("a schedule fired for " + item.due() + ", which is no due time");
            } else if (item.pushedAt().plusSeconds(1).isBefore(item.due())) {
                // The record of an item may have a time that is up to a second early.
                violations.add("a schedule fired for " + item.due() + " too early, at " + item.pushedAt());
            }
            previous = item.due();
        }
        long found = items.stream().filter(item -> !item.due().isAfter(lastDue)).count();
        if (found != counted) {
            violations.add(
                    "a schedule counted " + counted + " pushes up to " + lastDue + ", and its queue had " + found);
        }
        return violations;
    }
}
