package org.ftqueue.api;

import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The settings by which the groups of a queue take turns. Only a fair queue can have limits for its groups.
 *
 * @param fair           whether groups take turns; otherwise each group is delivered in order, one item at a time
 * @param groupMaxLeased most leased items of each group; 0 for no limit
 * @param groupRate      most deliveries of each group in a period
 * @param groupMaxItems  a push is rejected if its group would have more items; 0 for no limit
 */
public record Fairness(boolean fair, int groupMaxLeased, Rate groupRate, long groupMaxItems) {
    /** Of a queue that is not fair. */
    public static final Fairness NONE = new Fairness(false, 0, Rate.NONE, 0);

    /** A push to a fair queue is rejected if more groups would have items. */
    public static final int MAX_GROUPS = 1_000_000;

    /** @throws IllegalArgumentException if a limit is out of range */
    public Fairness {
        Objects.requireNonNull(groupRate, "groupRate");
        requireMaxLeased(groupMaxLeased);
        requireMaxItems(groupMaxItems);
    }

    /** Also for {@link QueueSettings}, which this class must not call: its constant needs {@link #NONE}. */
    static void requireMaxLeased(int most) {
        if (most < 0 || most > QueueCommand.MAX_UNREADY) {
            throw new IllegalArgumentException(
                    "the limit on leased items is 1 to " + QueueCommand.MAX_UNREADY + ", or 0 for none");
        }
    }

    private static void requireMaxItems(long most) {
        if (most < 0) {
            throw new IllegalArgumentException("the limit on the items of a group is at least 1, or 0 for none");
        }
    }

    /** Changes the settings that are given. Turning fairness off also removes all limits and {@link GroupOverrides}. */
    public record Change(
            Optional<Boolean> fair, OptionalInt groupMaxLeased, Optional<Rate> groupRate, OptionalLong groupMaxItems) {
        /** Changes nothing. */
        public static final Change NONE =
                new Change(Optional.empty(), OptionalInt.empty(), Optional.empty(), OptionalLong.empty());

        /** @throws IllegalArgumentException if a limit is out of range */
        public Change {
            groupMaxLeased.ifPresent(Fairness::requireMaxLeased);
            groupMaxItems.ifPresent(Fairness::requireMaxItems);
        }

        /** Returns this change with fairness turned on or off. Only an empty queue can turn it off. */
        public Change withFair(boolean on) {
            return new Change(Optional.of(on), groupMaxLeased, groupRate, groupMaxItems);
        }

        /** Returns this change with a limit on the leased items of each group; 0 removes it. */
        public Change withGroupMaxLeased(int most) {
            return new Change(fair, OptionalInt.of(most), groupRate, groupMaxItems);
        }

        /** Returns this change with a rate for each group; {@link Rate#NONE} removes it. */
        public Change withGroupRate(Rate rate) {
            return new Change(fair, groupMaxLeased, Optional.of(rate), groupMaxItems);
        }

        /** Returns this change with a limit on the items of each group; 0 removes it. */
        public Change withGroupMaxItems(long most) {
            return new Change(fair, groupMaxLeased, groupRate, OptionalLong.of(most));
        }

        /** Returns the settings after this change. */
        public Fairness appliedTo(Fairness before) {
            Fairness kept = fair.orElse(true) ? before : Fairness.NONE;
            Fairness after = new Fairness(
                    fair.orElse(kept.fair()),
                    groupMaxLeased.orElse(kept.groupMaxLeased()),
                    groupRate.orElse(kept.groupRate()),
                    groupMaxItems.orElse(kept.groupMaxItems()));
            return after.equals(Fairness.NONE) ? Fairness.NONE : after;
        }
    }
}
