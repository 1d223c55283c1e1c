package org.ftqueue.edge.http;

import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.ftqueue.report.Sight;

/**
 * The sources of the pages for {@link Audience#FIGURES}. Any thread calls them, and they may take a moment for each queue.
 *
 * @param caughtUp whether the node has caught up with a leader since its start, and so knows the rules of access
 * @param metrics  in the text format of Prometheus
 * @param console  what the console shows, as JSON
 * @param history  the last hour of the queue with an id, or of all queues in the sight for 0, as JSON
 */
public record Figures(
        BooleanSupplier caughtUp,
        Function<Sight, String> metrics,
        Function<Sight, String> console,
        BiFunction<Sight, Integer, String> history) {}
