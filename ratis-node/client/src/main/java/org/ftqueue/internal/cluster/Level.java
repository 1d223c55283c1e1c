package org.ftqueue.internal.cluster;

import java.util.List;
import java.util.Objects;

/**
 * What the nodes of a cluster can do together: the newest commands and formats that all of them know. A cluster's level is
 * replicated state, and never falls.
 *
 * @param number from 1; stands in logs and snapshots
 * @param since  the first version of FTQueue that can do it, for those that cannot
 */
public record Level(int number, String since) {
    /** Longest name of a version. */
    public static final int MAX_SINCE_BYTES = 64;

    /** Of the first release. */
    public static final Level FIRST = new Level(1, "0.1.0");

    /** Adds work queues and access control. */
    public static final Level SECOND = new Level(2, "0.2.0");

    /** The level of FTQueue 0.3.0; {@code internals/levels.md} lists what it changes. */
    public static final Level THIRD = new Level(3, "0.3.0");

    /** The level of FTQueue 0.4.0; {@code internals/levels.md} lists what it changes. */
    public static final Level FOURTH = new Level(4, "0.4.0");

    /** The level of FTQueue 0.5.0; {@code internals/levels.md} lists what it changes. */
    public static final Level FIFTH = new Level(5, "0.5.0");

    /** The level of FTQueue 0.6.0; {@code internals/levels.md} lists what it changes. */
    public static final Level SIXTH = new Level(6, "0.6.0");

    /** The level of FTQueue 0.7.0; {@code internals/levels.md} lists what it changes. */
    public static final Level SEVENTH = new Level(7, "0.7.0");

    /** The level of FTQueue 0.9.0; {@code internals/levels.md} lists what it changes. */
    public static final Level EIGHTH = new Level(8, "0.9.0");

    /** The level of FTQueue 0.10.0; {@code internals/levels.md} lists what it changes. */
    public static final Level NINTH = new Level(9, "0.10.0");

    /** The level of FTQueue 0.11.0; {@code internals/levels.md} lists what it changes. */
    public static final Level TENTH = new Level(10, "0.11.0");

    /** What this version can do. */
    public static final Level NEWEST = TENTH;

    /** All levels that this version knows, in ascending order. */
    public static final List<Level> KNOWN =
            List.of(FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH, NINTH, TENTH);

    private static final int HIGHEST = 0xFFFF;

    public Level {
        Objects.requireNonNull(since, "since");
        if (number < 1 || number > HIGHEST) {
            throw new IllegalArgumentException("levels count from 1 to " + HIGHEST + ", not " + number);
        }
        if (since.isEmpty()
                || since.length() > MAX_SINCE_BYTES
                || !since.chars().allMatch(c -> c > ' ' && c < 0x7F)) {
            throw new IllegalArgumentException("not the name of a version");
        }
    }

    /** Returns the releases whose highest level this is, for a message about a node that has told only its level. */
    public String versions() {
        return equals(SEVENTH) ? since + " or 0.8.0" : since;
    }

    /** Whether something at this level cannot be done at the other one. */
    public boolean isAbove(Level other) {
        return number > other.number;
    }

    /** Returns whether this level can do all that the other one can. */
    public boolean isAtLeast(Level other) {
        return number >= other.number;
    }

    /** The lower of both. */
    public Level orLower(Level other) {
        return isAbove(other) ? other : this;
    }

    /** {@code 2 (FTQueue 0.2.0)}. */
    @Override
    public String toString() {
        return number + " (FTQueue " + since + ")";
    }
}
