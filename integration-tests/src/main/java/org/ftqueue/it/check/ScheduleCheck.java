package org.ftqueue.it.check;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Judges the items of one schedule with an interval. All nodes must have had the same clock, and it must not have jumped. */
public final class ScheduleCheck {
    /** The cluster has served throughout an interval if it executed a request within each of so many equal parts of it. */
    private static final int PARTS = 5;

    /** The cluster estimates its time of day from the clocks of a majority. */
    private static final Duration CLOCK_ERROR = Duration.ofMillis(250);

    private ScheduleCheck() {}

    /** A push of a client that the cluster executed between these two times. */
    public record Served(Instant invoked, Instant returned) {}

    /**
     * Returns the due times that no outage excuses, in rising order. A leader may leave one out only if it cannot order it before the
     * next one is due. The interval must be several times the 100 ms between two looks of the leader.
     */
    public static List<Instant> required(List<Served> served, long intervalMillis) {
        long partMillis = intervalMillis / PARTS;
        Set<Long> parts = new TreeSet<>();
        for (Served each : served) {
            long part = each.invoked().toEpochMilli() / partMillis;
            if (part == each.returned().toEpochMilli() / partMillis) {
                parts.add(part);
            }
        }
        return parts.stream()
                .filter(first -> first % PARTS == 0
                        && LongStream.range(first, first + PARTS).allMatch(parts::contains))
                .map(first -> Instant.ofEpochMilli(first * partMillis))
                .toList();
    }

    /** Returns one line for each of the {@link #required} due times that has no item. */
    public static List<String> skipped(List<Pushed> items, List<Instant> required) {
        Set<Instant> fired = items.stream().map(Pushed::due).collect(Collectors.toSet());
        return required.stream()
                .filter(due -> !fired.contains(due))
                .map(due -> "a schedule skipped " + due + ", although the cluster served until the next due time")
                .toList();
    }

    /**
     * A pause of a schedule, from the answer to its pause until the request for its resume.
     *
     * @param listed whether a listing in between, after a replacement of the schedule, showed the pause
     */
    public record Pause(Instant from, Instant until, boolean listed) {}

    /** Returns one line for each pause that was not listed, and for each item that was due during a pause. */
    public static List<String> duringPauses(List<Instant> dueTimes, List<Pause> pauses) {
        List<String> violations = new ArrayList<>();
        for (Pause pause : pauses) {
            String which = "its pause from " + pause.from() + " until " + pause.until();
            if (!pause.listed()) {
                violations.add("a schedule has lost " + which);
            }
            dueTimes.stream()
                    .filter(due -> due.isAfter(pause.from().plus(CLOCK_ERROR))
                            && due.isBefore(pause.until().minus(CLOCK_ERROR)))
                    .forEach(due -> violations.add("a schedule fired for " + due + ", during " + which));
        }
        return violations;
    }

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
