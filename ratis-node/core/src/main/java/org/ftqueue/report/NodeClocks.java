package org.ftqueue.report;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.api.NodeId;

/**
 * The clocks of a cluster's machines, as one node has measured them.
 *
 * @param offsetMillis by how much each clock is ahead of the cluster's time of day; negative if it is behind. Has the node itself, and
 *                     the members that have answered it in the last seconds
 */
public record NodeClocks(Map<NodeId, Long> offsetMillis) {
    /** A clock that is further from the cluster's time of day is wrong, and is not used. */
    public static final long TOLERANCE_MILLIS = 2_000;

    /** Copies the map, in the order of the ids. */
    public NodeClocks {
        offsetMillis = Collections.unmodifiableMap(new TreeMap<>(offsetMillis));
    }

    /** Returns whether a clock with this offset is wrong. */
    public static boolean isWrong(long offsetMillis) {
        return Math.abs(offsetMillis) > TOLERANCE_MILLIS;
    }

    /** Returns an offset in words, such as {@code 2.5 s ahead} or {@code 60.0 days behind}. */
    public static String describe(long offsetMillis) {
        double seconds = Math.abs(offsetMillis / 1e3);
        String direction = offsetMillis < 0 ? "behind" : "ahead";
        if (seconds < 3_600) {
            return String.format(Locale.ROOT, "%.1f s %s", seconds, direction);
        }
        return seconds < 86_400
                ? String.format(Locale.ROOT, "%.1f hours %s", seconds / 3_600, direction)
                : String.format(Locale.ROOT, "%.1f days %s", seconds / 86_400, direction);
    }
}
