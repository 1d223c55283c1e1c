package org.ftqueue.api;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings that one group of a fair queue has in place of the queue's {@link Fairness}. An empty value is not overridden.
 *
 * @param maxLeased most leased items of the group; 0 for no limit, whatever the other groups have
 * @param rate      most deliveries in a period; {@link Rate#NONE} for no limit, likewise
 * @param priority  {@link #FIRST_PRIORITY} to {@link #LAST_PRIORITY}. A group delivers only while none with a lower number can
 */
public record GroupOverrides(OptionalInt maxLeased, Optional<Rate> rate, OptionalInt priority) {
    /** The priority that is served first. */
    public static final int FIRST_PRIORITY = 1;

    /** The priority of a group without an override. */
    public static final int DEFAULT_PRIORITY = 3;

    /** The priority that is served last. */
    public static final int LAST_PRIORITY = 5;

    /** Most groups of one queue that have overrides. */
    public static final int MAX_OVERRIDDEN = 10_000;

    /** Overrides nothing. */
    public static final GroupOverrides NONE =
            new GroupOverrides(OptionalInt.empty(), Optional.empty(), OptionalInt.empty());

    /** @throws IllegalArgumentException if the limit or the priority is out of range */
    public GroupOverrides {
        maxLeased.ifPresent(Fairness::requireMaxLeased);
        int given = priority.orElse(DEFAULT_PRIORITY);
        if (given < FIRST_PRIORITY || given > LAST_PRIORITY) {
            throw new IllegalArgumentException(
                    "a priority is " + FIRST_PRIORITY + " (first) to " + LAST_PRIORITY + " (last), not " + given);
        }
    }

    /** Returns these overrides with a limit on leased items; 0 for no limit. */
    public GroupOverrides withMaxLeased(int most) {
        return new GroupOverrides(OptionalInt.of(most), rate, priority);
    }

    /** Returns these overrides with a rate; {@link Rate#NONE} for no limit. */
    public GroupOverrides withRate(Rate own) {
        return new GroupOverrides(maxLeased, Optional.of(own), priority);
    }

    /** Returns these overrides with a priority. */
    public GroupOverrides withPriority(int own) {
        return new GroupOverrides(maxLeased, rate, OptionalInt.of(own));
    }

    /** Returns these overrides, and the earlier ones where these have no value. */
    public GroupOverrides over(GroupOverrides earlier) {
        return new GroupOverrides(
                maxLeased.isPresent() ? maxLeased : earlier.maxLeased,
                rate.or(earlier::rate),
                priority.isPresent() ? priority : earlier.priority);
    }
}
