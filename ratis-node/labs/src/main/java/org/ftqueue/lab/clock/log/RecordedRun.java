package org.ftqueue.lab.clock.log;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.analysis.RunAnalysis;
import org.ftqueue.lab.clock.analysis.RunFigures;
import org.ftqueue.lab.clock.plan.RunPlan;

/**
 * A run as its logs tell it, whole or not.
 *
 * @param beganAt       by the wall clock; empty for a virtual run
 * @param durationNanos for which it was observed: as planned, or until it was interrupted
 * @param events        of all machines in the order of time; times count from the beginning
 * @param missing       what the logs leave out, a sentence each, such as a machine that ended early; empty for a whole run
 */
public record RecordedRun(
        RunPlan plan, Optional<Instant> beganAt, long durationNanos, List<Event> events, List<String> missing) {
    /** So that a run has moments enough for its figures however short it is. */
    private static final long FEWEST_MOMENTS = 20;

    public RecordedRun {
        Objects.requireNonNull(plan, "plan");
        Objects.requireNonNull(beganAt, "beganAt");
        events = List.copyOf(events);
        missing = List.copyOf(missing);
        if (durationNanos < 1) {
            throw new IllegalArgumentException("a run of " + durationNanos + " ns");
        }
    }

    public RunSettings settings() {
        return plan.settings();
    }

    /** Looked at once a second, or twenty times in all if that is more often. */
    public RunFigures figures() {
        return figures(Math.max(1, Math.min(RunSettings.SECOND, durationNanos / FEWEST_MOMENTS)));
    }

    /** @param sampleNanos between two moments */
    public RunFigures figures(long sampleNanos) {
        RunAnalysis analysis = new RunAnalysis(settings().rates(), sampleNanos);
        events.forEach(analysis);
        return analysis.finish(durationNanos);
    }
}
