package org.ftqueue.it.check.progress;

import java.util.Locale;

/**
 * One node at one moment.
 *
 * @param healthy its process has finished starting and runs, and its disk works; by what the run did, not by what the node claims
 * @param readyz  the outcome of the latest request for {@code /readyz}
 * @param served  the log index of the latest ordered read that was answered through this node; 0 before the first
 * @param applied the log index that its own replica had at the latest local read; 0 before the first
 */
public record NodeView(boolean healthy, Readyz readyz, long served, long applied) {
    /** The outcome of a request for {@code /readyz}. */
    public enum Readyz {
        OK,
        FAILS,
        SILENT
    }

    /** Returns the log index up to which the node has both served and applied. The node makes progress while this grows. */
    public long reached() {
        return Math.min(served, applied);
    }

    /** Returns text such as {@code healthy,ok,17,16}. */
    @Override
    public String toString() {
        return (healthy ? "healthy," : "faulty,") + readyz.name().toLowerCase(Locale.ROOT) + "," + served + ","
                + applied;
    }

    static NodeView parse(String text) {
        String[] parts = text.split(",", -1);
        return new NodeView(
                parts[0].equals("healthy"),
                Readyz.valueOf(parts[1].toUpperCase(Locale.ROOT)),
                Long.parseLong(parts[2]),
                Long.parseLong(parts[3]));
    }
}
