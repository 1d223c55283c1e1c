package org.ftqueue.api;

import java.util.List;
import java.util.Optional;

/**
 * One group of a fair queue.
 *
 * @param group     its name; empty for the items that have no group
 * @param maxLeased the limit on its leased items, from the queue or an override; 0 for none
 * @param rate      its rate, likewise
 * @param heldBy    the limit that keeps it from delivering its ready items; empty if none does, or if it has no ready item
 * @param paused    whether it delivers nothing until it is resumed
 */
public record GroupInfo(
        Optional<Label> group,
        long ready,
        long leased,
        long delayed,
        int maxLeased,
        Rate rate,
        GroupOverrides overrides,
        Optional<Limit> heldBy,
        boolean paused) {

    /** A limit of a group. A group that has reached both is held by {@link #MAX_LEASED}. The order is that of their codes. */
    public enum Limit {
        /** The limit on leased items. */
        MAX_LEASED("maxLeased"),
        /** The rate. */
        RATE("rate"),
        /** A limit of a newer node that this version does not know. */
        UNKNOWN("unknown");

        private final String word;

        Limit(String word) {
            this.word = word;
        }

        /** Returns its name in JSON and tables. */
        public String word() {
            return word;
        }
    }

    /** Returns {@code heldBy} as JSON and tables show it: {@code paused}, or else the word of its limit; empty if nothing holds it. */
    public Optional<String> heldByWord() {
        return paused ? Optional.of("paused") : heldBy.map(Limit::word);
    }

    /** Returns its priority; 1 is first. */
    public int priority() {
        return overrides.priority().orElse(GroupOverrides.DEFAULT_PRIORITY);
    }

    /** Returns the number of its items in any state. */
    public long items() {
        return ready + leased + delayed;
    }

    /**
     * The largest groups of a queue: those with the most {@link #items} first, and then by name. A paused group, or one with overrides, is listed
     * also while it has no item.
     *
     * @param more whether further groups were left out
     */
    public record Page(List<GroupInfo> groups, boolean more) {
        public Page {
            groups = List.copyOf(groups);
        }
    }
}
